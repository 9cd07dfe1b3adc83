package dev.synod.spring.aop;

import java.lang.reflect.Method;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.MethodIntrospector;

/** Searches the methods of a bean's class. */
public final class BeanMethods {

    private static final Logger LOG = LoggerFactory.getLogger(BeanMethods.class);

    private BeanMethods() {}

    /** The methods for which the lookup has a result. None if the class needs an absent library, as a lazy bean may. */
    public static <T> Map<Method, T> select(Class<?> type, MethodIntrospector.MetadataLookup<T> lookup) {
        try {
            return MethodIntrospector.selectMethods(type, lookup);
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
