package dev.synod.spring.internal.call;

import dev.synod.spring.DistributedLock;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.Pointcut;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.annotation.AnnotationMethodMatcher;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.MergedAnnotations;

/** Searches the methods of a bean's class. */
public final class BeanMethods {

    private static final Logger LOG = LoggerFactory.getLogger(BeanMethods.class);

    /** Whether an annotation is one of Synod's, or is composed of one. */
    private static final ClassValue<Boolean> IS_OF_SYNOD = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> annotation) {
            return isOwn(annotation)
                    || MergedAnnotations.from(annotation).stream().anyMatch(meta -> isOwn(meta.getType()));
        }
    };

    /**
     * Whether a class or a supertype has a method with such an annotation. Most beans have none, and this one look
     * saves Spring's slower search of each method for each annotation.
     */
    private static final ClassValue<Boolean> MAY_BE_ANNOTATED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            if (type.getName().startsWith("java.")) {
                return false;
            }
            for (var implemented : type.getInterfaces()) {
                if (get(implemented)) {
                    return true;
                }
            }
            return (type.getSuperclass() != null && get(type.getSuperclass())) || mayDeclareAnnotated(type);
        }
    };

    /** One object, since Spring reuses the class of a proxy only for equal pointcuts. */
    private static final ClassFilter CANDIDATES = MAY_BE_ANNOTATED::get;

    private BeanMethods() {}

    private static boolean isOwn(Class<?> annotation) {
        return annotation.getPackageName().equals(DistributedLock.class.getPackageName());
    }

    private static boolean mayDeclareAnnotated(Class<?> type) {
        try {
            for (var method : type.getDeclaredMethods()) {
                for (var annotation : method.getDeclaredAnnotations()) {
                    if (IS_OF_SYNOD.get(annotation.annotationType())) {
                        return true;
                    }
                }
            }
            return false;
        } catch (LinkageError | RuntimeException unreadable) {
            return true; // Spring's search says what is wrong
        }
    }

    /** The methods that have or inherit this annotation of Synod. */
    public static Pointcut with(Class<? extends Annotation> annotation) {
        return new ComposablePointcut(CANDIDATES, new AnnotationMethodMatcher(annotation, true));
    }

    /**
     * The methods for which the lookup of Synod's annotations has a result. None if the class needs an absent library,
     * as a lazy bean may.
     */
    public static <T> Map<Method, T> select(Class<?> type, MethodIntrospector.MetadataLookup<T> lookup) {
        try {
            return MAY_BE_ANNOTATED.get(type) ? MethodIntrospector.selectMethods(type, lookup) : Map.of();
        } catch (IllegalStateException unreadable) {
            if (!(unreadable.getCause() instanceof NoClassDefFoundError absent)) {
                throw unreadable;
            }
            LOG.warn("{} needs the absent class {}, so Synod's annotations would have no effect in it",
                    type.getName(), absent.getMessage());
            return Map.of();
        }
    }
}
