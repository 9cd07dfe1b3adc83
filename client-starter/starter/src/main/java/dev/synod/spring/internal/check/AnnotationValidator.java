package dev.synod.spring.internal.check;

import dev.synod.spring.Fenced;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.BeanMethods;
import dev.synod.spring.internal.call.CallEnd;
import dev.synod.spring.internal.call.FencingAdvice;
import dev.synod.spring.internal.call.FrameworkCalls;
import dev.synod.spring.internal.call.GuardInterceptor;
import dev.synod.spring.internal.partition.PartitionedGuardFactory;
import dev.synod.spring.internal.schedule.ScheduleReader;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Checks the annotated methods of each bean. The application does not start if an annotation would have no effect.
 * Beans of the start-up are checked at its end, because names in annotations may refer to any of them. Of beans that
 * are created later, the annotations are checked then too, and the proxies when they are created.
 */
public final class AnnotationValidator implements BeanPostProcessor, SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(AnnotationValidator.class);

    /** Spring calls these methods of a bean without its proxy. */
    private static final Set<String> LIFECYCLE =
            Set.of("jakarta.annotation.PostConstruct", "jakarta.annotation.PreDestroy");

    private final SynodAdvisors advice;
    private final Supplier<ConfigurableListableBeanFactory> beans;
    private final Map<Class<?>, Map<Method, Set<Class<? extends Annotation>>>> annotated = new ConcurrentHashMap<>();
    private final Queue<Object> created = new ConcurrentLinkedQueue<>();
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private volatile boolean isStarted;

    public AnnotationValidator(SynodAdvisors advice, Supplier<ConfigurableListableBeanFactory> beans) {
        this.advice = advice;
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // A scoped proxy only finds the bean of the request or session, which has a proxy of its own.
        if (!(bean instanceof AopInfrastructureBean) && !annotated(AopProxyUtils.ultimateTargetClass(bean)).isEmpty()) {
            names.add(name);
            var target = AopProxyUtils.ultimateTargetClass(bean);
            if (annotated(target).keySet().stream().anyMatch(ScheduleReader::isScheduled)) {
                advice.runner().named(bean, name);
            }
            if (isStarted) {
                look(bean);
            } else {
                created.add(bean);
            }
        }
        return bean;
    }

    /** Adds the beans that were created before this validator. */
    @Override
    public void afterSingletonsInstantiated() {
        isStarted = true;
        var factory = beans.get();
        checkLaterBeans(factory);
        warnOfInferredEnds(factory);
        for (var name : factory.getBeanDefinitionNames()) {
            var bean = factory.getSingleton(name);
            if (bean != null && !names.contains(name)) {
                postProcessAfterInitialization(bean, name);
            }
        }
        for (var bean = created.poll(); bean != null; bean = created.poll()) {
            look(bean);
        }
    }

    private Map<Method, Set<Class<? extends Annotation>>> annotated(Class<?> target) {
        return !AnnotationUtils.isCandidateClass(target, advice.annotations())
                ? Map.of()
                : annotated.computeIfAbsent(target, type -> {
                    var methods = BeanMethods.select(type, this::annotationsOf);
                    if (!methods.isEmpty()) {
                        methods.keySet().forEach(AnnotationValidator::requireOverridable);
                        methods.keySet().forEach(PartitionedGuardFactory::requireCallable);
                        SelfInvocationCheck.requireNone(type, methods);
                    }
                    return methods;
                });
    }

    /** The class's methods with {@link OncePerCluster}. */
    private List<Method> jobs(Class<?> target) {
        return annotated(target).entrySet().stream()
                .filter(method -> method.getValue().contains(OncePerCluster.class))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Checks what can be known without an instance. */
    private void checkLaterBeans(ConfigurableListableBeanFactory factory) {
        for (var name : factory.getBeanDefinitionNames()) {
            var type = factory.containsSingleton(name) ? null : factory.getType(name, false);
            if (type == null || type.isInterface()) {
                continue;
            }
            var target = ClassUtils.getUserClass(type);
            if (factory.isPrototype(name)) {
                requireNoJobs(name, target);
            }
            annotated(target).forEach((method, annotations) ->
                    annotations.forEach(annotation -> advice.prepare(annotation, method, target)));
        }
    }

    /** Spring calls a method named {@code close} or {@code shutdown} at the end of a bean that a method has created. */
    private void warnOfInferredEnds(ConfigurableListableBeanFactory factory) {
        for (var name : factory.getBeanDefinitionNames()) {
            var end = factory.getMergedBeanDefinition(name).getDestroyMethodName();
            var type = AbstractBeanDefinition.INFER_METHOD.equals(end) ? factory.getType(name, false) : null;
            if (type != null) {
                annotated(ClassUtils.getUserClass(type)).keySet().stream()
                        .filter(method -> method.getParameterCount() == 0)
                        .filter(method -> List.of("close", "shutdown").contains(method.getName()))
                        .forEach(method -> LOG.warn(
                                "Spring calls {} also when the application stops, without its annotation. If it is not"
                                        + " the end of the bean, set @Bean(destroyMethod = \"\")",
                                MisusedAnnotationException.named(method)));
            }
        }
    }

    /** Spring's scheduler would call each instance, and they would take each other's runs. */
    private void requireNoJobs(String prototype, Class<?> target) {
        jobs(target).stream().findFirst().ifPresent(method -> {
            throw new MisusedAnnotationException(
                    method,
                    "is @OncePerCluster, but its bean " + prototype
                            + " is a prototype, which may have many instances",
                    "Move the method to a singleton bean.");
        });
    }

    private void look(Object bean) {
        var target = AopProxyUtils.ultimateTargetClass(bean);
        annotated(target).forEach((method, annotations) -> {
            requireReached(method, bean, annotations);
            if (bean instanceof Advised advised && annotations.contains(Fenced.class)) {
                Stream.of(advised.getAdvisors())
                        .map(Advisor::getAdvice)
                        .filter(FencingAdvice.class::isInstance)
                        .forEach(advice -> ((FencingAdvice) advice).check(method, target));
            }
            for (var annotation : annotations) {
                advice.prepare(annotation, method, target);
            }
            if (annotations.contains(OncePerCluster.class)) {
                requireNotRetried(method, bean, target);
                FrameworkCalls.requireNoScheduledRequest(method);
            }
            advice.calledOn(method, bean, target, annotations);
        });
    }

    private @Nullable Set<Class<? extends Annotation>> annotationsOf(Method method) {
        var found = new LinkedHashSet<Class<? extends Annotation>>();
        for (var annotation : advice.annotations()) {
            if (AnnotatedElementUtils.hasAnnotation(method, annotation)) {
                found.add(annotation);
            }
        }
        return found.isEmpty() ? null : found;
    }

    private static void requireOverridable(Method method) {
        FrameworkCalls.requireNoFactory(method);
        var modifiers = method.getModifiers();
        var unseen = Modifier.isPrivate(modifiers) ? "private"
                : Modifier.isStatic(modifiers) ? "static" : Modifier.isFinal(modifiers) ? "final" : "";
        if (!unseen.isEmpty()) {
            throw new MisusedAnnotationException(
                    method,
                    "is " + unseen + ". A Spring proxy cannot intercept it, so its annotation has no effect",
                    "Make it a public method that is neither static nor final (in Kotlin: open).");
        }
        if (isOfLifecycle(method)) {
            throw new MisusedAnnotationException(
                    method,
                    "is called by Spring on the bean itself and not on its proxy, so its annotation has no effect",
                    "Call it from another bean, or use @EventListener(ApplicationReadyEvent.class).");
        }
    }

    private static boolean isOfLifecycle(Method method) {
        var type = method.getDeclaringClass();
        return LIFECYCLE.stream().anyMatch(MergedAnnotations.from(method)::isPresent)
                || (InitializingBean.class.isAssignableFrom(type) && method.getName().equals("afterPropertiesSet"))
                || (DisposableBean.class.isAssignableFrom(type) && method.getName().equals("destroy"));
    }

    /** After a failure, the run is over. More calls for the same firing would do nothing, and hide the failure. */
    private static void requireNotRetried(Method method, Object bean, Class<?> target) {
        var outside = Stream.of(bean instanceof Advised advised ? advised.getAdvisors() : new Advisor[0])
                .takeWhile(advisor -> !(advisor.getAdvice() instanceof GuardInterceptor))
                .filter(advisor -> advisor.getAdvice().getClass().getSimpleName().contains("Retry"));
        if (outside.anyMatch(advisor -> advisor instanceof PointcutAdvisor retries
                && retries.getPointcut().getMethodMatcher().matches(method, target))) {
            throw new MisusedAnnotationException(
                    method,
                    "is @OncePerCluster, but is retried from outside. Its run is over after the first failure, so the"
                            + " retries would do nothing",
                    "Set retries in @OncePerCluster, or call a @Retryable method of another bean in it.");
        }
    }

    private static void requireReached(
            Method method, Object bean, Set<Class<? extends Annotation>> annotations) {
        if (annotations.contains(Fenced.class)
                && !CallEnd.of(method, AopProxyUtils.ultimateTargetClass(bean)).isOnReturn()) {
            throw new MisusedAnnotationException(
                    method,
                    "is @Fenced, but returns before its work is done, and its transaction ends with the return",
                    "Wait for the work in the method, for example with join() or block(). Write with JDBC or JPA:"
                            + " R2DBC is not fenced.");
        }
        if (annotations.contains(Fenced.class) && !isAdvised(bean, FencingAdvice.class)) {
            throw new MisusedAnnotationException(
                    method,
                    "is @Fenced, but nothing checks its token",
                    "Add spring-boot-starter-jdbc and a DataSource, and do not exclude SynodFenceAutoConfiguration. If"
                            + " they are there, Spring has created the bean too early, before its proxies.");
        }
        if (annotations.stream().anyMatch(one -> one != Fenced.class) && !isAdvised(bean, GuardInterceptor.class)) {
            throw new MisusedAnnotationException(
                    method,
                    "belongs to a bean without a Spring proxy, so its annotation has no effect",
                    "Let Spring create the bean, and not too early: a bean has no proxy if a BeanPostProcessor or a"
                            + " BeanFactoryPostProcessor depends on it.");
        }
        if (Proxy.isProxyClass(bean.getClass())
                && !ClassUtils.hasMethod(bean.getClass(), method.getName(), method.getParameterTypes())) {
            throw new MisusedAnnotationException(
                    method,
                    "is in no interface of its bean, but the bean's proxy has only interface methods",
                    "Declare it in an interface, or set spring.aop.proxy-target-class=true.");
        }
    }

    private static boolean isAdvised(Object bean, Class<?> by) {
        return bean instanceof Advised advised
                && Stream.of(advised.getAdvisors()).anyMatch(advisor -> by.isInstance(advisor.getAdvice()));
    }
}
