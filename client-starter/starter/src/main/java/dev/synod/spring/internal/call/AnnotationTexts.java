package dev.synod.spring.internal.call;

import dev.synod.api.internal.setting.SettingValues;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.expression.BeanExpressionContextAccessor;
import org.springframework.context.expression.BeanFactoryAccessor;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.context.expression.EnvironmentAccessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.expression.AccessException;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.PropertyAccessor;
import org.springframework.expression.TypedValue;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.expression.spel.support.StandardTypeLocator;

/**
 * The texts in annotations. Placeholders and expressions are resolved as Spring resolves them in its own annotations:
 * <code>${setting}</code> and <code>#{&#64;bean.property}</code>.
 */
public final class AnnotationTexts {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:{}]+)(:[^{}]*)?}");

    private final ConfigurableBeanFactory beans;

    /** Its accessors remember what they have found by reflection, so all calls use the same ones. */
    private final StandardEvaluationContext shared;

    public AnnotationTexts(ConfigurableBeanFactory beans) {
        this.beans = beans;
        shared = ofSpring(beans);
    }

    /** Resolves a text that does not depend on a call. Null becomes an empty text. */
    public String constant(String text) {
        var resolver = beans.getBeanExpressionResolver();
        var resolved = placeholders(text);
        var value = resolver == null ? resolved : resolver.evaluate(resolved, new BeanExpressionContext(beans, null));
        return value == null ? "" : value.toString();
    }

    /**
     * Resolves a text of this method's annotation that does not depend on a call.
     *
     * @throws MisusedAnnotationException if a setting or a bean in it does not exist
     */
    public String constant(String text, Method method) {
        return constant(text, MisusedAnnotationException.named(method));
    }

    /** The same for what has no method, such as a job in code. */
    public String constant(String text, String annotated) {
        return resolved(text, annotated, this::constant);
    }

    /**
     * Resolves one text of an attribute with several values. It may have commas between them, or be the placeholder of
     * a list, whose entries stay as they are. Empty values are left out.
     *
     * @throws MisusedAnnotationException as {@link #constant(String, Method)}, and if it is no such list
     */
    public List<String> values(String attribute, String text, Method method) {
        try {
            return listBehind(text.strip()).orElseGet(() -> ListText.entries(constant(text, method))).stream()
                    .filter(value -> !value.isEmpty())
                    .toList();
        } catch (IllegalArgumentException | BindException e) {
            throw new MisusedAnnotationException(
                    method,
                    "has " + attribute + " = '" + text + "', which is no list of texts: " + e.getMessage(),
                    "Write commas between the entries, as in north,south. Or make the setting a list in YAML, whose"
                            + " entries may be any text.");
        }
    }

    /** Spring has a list as {@code name[0]} and so on, which no placeholder finds. The first source with it counts. */
    private Optional<List<String>> listBehind(String text) {
        var placeholder = PLACEHOLDER.matcher(text);
        var settings = beans.getBeanProvider(ConfigurableEnvironment.class).getIfUnique();
        if (settings == null || !placeholder.matches()) {
            return Optional.empty();
        }
        var name = ConfigurationPropertyName.adapt(placeholder.group(1), '.');
        for (var source : ConfigurationPropertySources.get(settings)) {
            if (source.getConfigurationProperty(name) != null) {
                break;
            }
            if (source.getConfigurationProperty(name.append("[0]")) != null) {
                return Optional.of(Binder.get(settings).bind(name, Bindable.listOf(String.class)).get());
            }
        }
        return Optional.empty();
    }

    private static String resolved(String text, String annotated, UnaryOperator<String> resolver) {
        try {
            return resolver.apply(text);
        } catch (IllegalArgumentException | BeansException e) {
            throw new MisusedAnnotationException(
                    annotated,
                    "has '" + text + "' in an annotation, which has no value: " + e.getMessage(),
                    "Correct it, or define the setting or bean. A setting may have a default: ${setting:default}.");
        }
    }

    /**
     * A duration that does not depend on a call.
     *
     * @throws MisusedAnnotationException if it is none, or negative
     */
    public Duration duration(String attribute, String text, Method method) {
        return duration(attribute, text, MisusedAnnotationException.named(method));
    }

    /** The same for what has no method. */
    public Duration duration(String attribute, String text, String annotated) {
        var resolved = constant(text, annotated).strip();
        if (SettingValues.lacksUnit(resolved)) {
            throw new MisusedAnnotationException(
                    annotated,
                    "has " + attribute + " = '" + text + "', a number without a unit",
                    "Write " + resolved + "s for seconds, or " + resolved + "ms for milliseconds.");
        }
        try {
            var duration = DurationStyle.detectAndParse(resolved);
            if (!duration.isNegative()) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // Reported below, with the method's name.
        }
        throw new MisusedAnnotationException(
                annotated, "has " + attribute + " = '" + text + "', which is not a duration", "Write 500ms, 5s or 1m.");
    }

    /**
     * The attribute {@code timeout}; empty if it is not set.
     *
     * @throws MisusedAnnotationException if it is no positive duration
     */
    public Optional<Duration> timeout(String text, String annotated) {
        if (constant(text, annotated).isBlank()) {
            return Optional.empty();
        }
        var timeout = duration("timeout", text, annotated);
        if (timeout.isZero()) {
            throw new MisusedAnnotationException(
                    annotated, "has timeout = 0, which would end each call", "Write a time such as 10m, or none.");
        }
        return Optional.of(timeout);
    }

    /**
     * A name that does not depend on a call.
     *
     * @throws MisusedAnnotationException as {@link #name}, and if it uses a parameter
     */
    public String constantName(String text, Method method) {
        return name(text, method).atStart();
    }

    /**
     * A name that may use the method's parameters.
     *
     * @throws MisusedAnnotationException if it is not valid SpEL, uses an unknown parameter, or can never be a name
     */
    public NameTemplate name(String text, Method method) {
        return NameTemplate.of(placeholders(text, method), method, this);
    }

    /**
     * A text of up to 500 characters that may use the method's parameters and its {@code #result}.
     *
     * @throws MisusedAnnotationException as {@link #name}
     */
    public NameTemplate key(String text, Method method) {
        return NameTemplate.ofResult(placeholders(text, method), method, this);
    }

    /**
     * Checks the name of an election, job or lock, or of a topic to publish to.
     *
     * @throws MisusedAnnotationException if the cluster would refuse each request with this name
     */
    public static void requireNotReserved(String name, Method method) {
        if (name.startsWith("synod.")) {
            throw new MisusedAnnotationException(
                    method,
                    "has the name '" + name + "', but names that begin with 'synod.' are reserved for the cluster",
                    "Write a name with another beginning in the annotation.");
        }
    }

    private String placeholders(String text, Method method) {
        return resolved(text, MisusedAnnotationException.named(method), this::placeholders);
    }

    private String placeholders(String text) {
        var resolved = beans.resolveEmbeddedValue(text);
        return resolved == null ? "" : resolved;
    }

    boolean hasBean(String name) {
        return beans.containsBean(name);
    }

    /** A context with the same beans, settings and types as in Spring's own annotations; variables can be added. */
    StandardEvaluationContext context() {
        var context = new StandardEvaluationContext(shared.getRootObject().getValue());
        shared.applyDelegatesTo(context);
        return context;
    }

    private static StandardEvaluationContext ofSpring(ConfigurableBeanFactory beans) {
        var context = new StandardEvaluationContext(new BeanExpressionContext(beans, null));
        context.addPropertyAccessor(new BeanExpressionContextAccessor());
        context.addPropertyAccessor(new BeanFactoryAccessor());
        context.addPropertyAccessor(new MapEntries());
        context.addPropertyAccessor(new EnvironmentAccessor());
        context.setBeanResolver(new BeanFactoryResolver(beans));
        context.setTypeLocator(new StandardTypeLocator(beans.getBeanClassLoader()));
        return context;
    }

    /** Reads {@code map.key}. Spring's {@code MapAccessor} is in another package in each of its versions. */
    private static final class MapEntries implements PropertyAccessor {

        @Override
        public Class<?>[] getSpecificTargetClasses() {
            return new Class<?>[] {Map.class};
        }

        @Override
        public boolean canRead(EvaluationContext context, @Nullable Object target, String name) {
            return target instanceof Map<?, ?> map && map.containsKey(name);
        }

        @Override
        public TypedValue read(EvaluationContext context, @Nullable Object target, String name) throws AccessException {
            if (target instanceof Map<?, ?> map && map.containsKey(name)) {
                return new TypedValue(map.get(name));
            }
            throw new AccessException("the map has no key '" + name + "'");
        }

        @Override
        public boolean canWrite(EvaluationContext context, @Nullable Object target, String name) {
            return false;
        }

        @Override
        public void write(EvaluationContext context, @Nullable Object target, String name, @Nullable Object value)
                throws AccessException {
            throw new AccessException("a name must not change a map");
        }
    }
}
