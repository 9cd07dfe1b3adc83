package dev.synod.spring.internal.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.spring.aop.MisusedAnnotationException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.EvaluationException;
import org.springframework.expression.Expression;
import org.springframework.expression.ParseException;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.common.LiteralExpression;
import org.springframework.expression.common.TemplateParserContext;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.BeanReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * A name with SpEL over a method's parameters, such as {@code payout-#{#account}}. Parameters are available by name, or
 * as {@code #p0}, {@code #p1}. What is written in the name must be valid; what an expression gives may be any text: see
 * {@link KeyNames}.
 */
public final class NameTemplate {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,199}");
    private static final Pattern PART = Pattern.compile("[A-Za-z0-9._:-]+");
    private static final int LONGEST_KEY = 500;
    private static final String RESULT = "result";

    private final Method method;
    private final Form form;
    private final List<Expression> parts;
    private final List<String> parameters;
    private final AnnotationTexts texts;
    private final Optional<String> constant;

    /** The expressions that use neither a parameter nor the result. */
    private final Set<Expression> withoutVariables;

    private NameTemplate(Method method, Form form, List<Expression> parts, AnnotationTexts texts) {
        this.method = method;
        this.form = form;
        this.texts = texts;
        this.parts = parts;
        parameters = parameters(method);
        parts.forEach(this::requireKnownNames);
        withoutVariables = parts.stream()
                .filter(part -> !(part instanceof LiteralExpression) && variables(part).isEmpty())
                .collect(Collectors.toSet());
        constant = parts.stream().allMatch(LiteralExpression.class::isInstance)
                ? Optional.of(joined(this::literal))
                : Optional.empty();
    }

    /** What a template gives. */
    private enum Form {
        NAME,
        /** Any text. It may also use the method's result. */
        KEY
    }

    /** Parses a template whose placeholders have been resolved. */
    static NameTemplate of(String template, Method method, AnnotationTexts texts) {
        if (!template.contains("#{") && !isName(template)) {
            throw template.isEmpty()
                    ? new MisusedAnnotationException(method, "has an annotation without a name", "Write the name.")
                    : invalid(template, method);
        }
        var parts = parse(template, method);
        requireValid(template, parts, method);
        return new NameTemplate(method, Form.NAME, parts, texts);
    }

    /** Whether the text has only the characters and the length that a name may have. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    static NameTemplate ofResult(String template, Method method, AnnotationTexts texts) {
        return new NameTemplate(method, Form.KEY, parse(template, method), texts);
    }

    /** Checks what is written between the expressions. The text before the first one must fit in each name. */
    private static void requireValid(String template, List<Expression> parts, Method method) {
        for (int part = 0; part < parts.size(); part++) {
            var text = parts.get(part).getExpressionString();
            if (parts.get(part) instanceof LiteralExpression
                    && (!PART.matcher(text).matches() || (part == 0 && !isName(text)))) {
                throw invalid(template, method);
            }
            if (part == 0 && parts.size() > 1 && parts.get(0) instanceof LiteralExpression
                    && text.length() > KeyNames.BEGINNING) {
                throw new MisusedAnnotationException(
                        method,
                        "has a name that begins with " + text.length() + " characters before its first expression",
                        "Use at most " + KeyNames.BEGINNING + ".");
            }
        }
    }

    private static MisusedAnnotationException invalid(String template, Method method) {
        var names = parameters(method);
        return new MisusedAnnotationException(
                method,
                "has the invalid name '" + template + "'",
                "A name has 1 to 200 of the characters A-Z a-z 0-9 . _ : - and begins with a letter or a digit."
                        + (method.getParameterCount() > 0 && template.matches(".*[#{].*")
                                ? " Write a parameter as #{#" + (names.isEmpty() ? "p0" : names.get(0)) + "}."
                                : ""));
    }

    /**
     * The name for these arguments.
     *
     * @throws IllegalArgumentException if an expression is null, or has no text that is the same in each process
     */
    public String of(@Nullable Object[] arguments) {
        return constant.orElseGet(() -> {
            var context = context(arguments);
            return named(joined(part -> text(part, context)));
        });
    }

    /**
     * Gives the text for each result of a call that begins. A result may come in a thread that does not know the
     * caller's tenant, so the expressions without variables are evaluated now.
     *
     * @throws IllegalArgumentException as {@link #of(Object[])}, and so does the function
     */
    public Function<Object, String> ofResults(@Nullable Object[] arguments) {
        var known = withoutVariables.stream()
                .collect(Collectors.toMap(part -> part, part -> value(part, texts.context())));
        return result -> constant.orElseGet(() -> {
            var context = context(arguments);
            context.setVariable(RESULT, result);
            return named(joined(part -> known.containsKey(part) ? known.get(part) : text(part, context)));
        });
    }

    /**
     * The name of what exists before any call, such as an election.
     *
     * @throws MisusedAnnotationException if it uses a parameter, or has no value
     */
    String atStart() {
        if (parts.stream().anyMatch(part -> !variables(part).isEmpty())) {
            throw new MisusedAnnotationException(
                    method,
                    "has the name '" + this + "', which uses a parameter, but the name is needed before any call",
                    "Use settings and beans in the name, such as ${region} or #{@region.name}, but no parameters.");
        }
        try {
            return of(new Object[0]);
        } catch (IllegalArgumentException | EvaluationException | BeansException e) {
            throw withoutValue(String.valueOf(e.getMessage()));
        }
    }

    private MisusedAnnotationException withoutValue(String reason) {
        return new MisusedAnnotationException(
                method,
                "has the name '" + this + "', which has no value: " + reason,
                "Correct the expression, or the bean or setting that it reads.");
    }

    /** Whether the name has no expression. */
    public boolean isConstant() {
        return constant.isPresent();
    }

    private String text(Expression part, EvaluationContext context) {
        return part instanceof LiteralExpression ? literal(part) : value(part, context);
    }

    /** In a key, half of a surrogate pair becomes a question mark. An embedded cluster would refuse the event. */
    private String named(String text) {
        return form == Form.KEY
                ? KeyNames.shortened(new String(text.getBytes(UTF_8), UTF_8), LONGEST_KEY)
                : KeyNames.of(text);
    }

    private String joined(Function<Expression, String> text) {
        return parts.stream().map(text).collect(Collectors.joining());
    }

    private String literal(Expression part) {
        return part.getExpressionString();
    }

    private String value(Expression part, EvaluationContext context) {
        try {
            return KeyText.of(part.getValue(context));
        } catch (KeyText.MissingTextException none) {
            throw new IllegalArgumentException("#{" + part.getExpressionString() + "} " + none.getMessage() + " for "
                    + MisusedAnnotationException.named(method));
        }
    }

    /** Evaluates nothing: a bean may have a value only during a call. */
    private void requireKnownNames(Expression part) {
        variables(part).forEach(variable -> requireKnown(variable, part));
        nodes(part).forEach(node -> {
            if (node instanceof BeanReference bean && !texts.hasBean(bean.getName())) {
                throw withoutValue("no bean is named '" + bean.getName() + "'");
            }
        });
    }

    private void requireKnown(String variable, Expression part) {
        if (parameters.contains(variable)
                || isPosition(variable, method)
                || (form == Form.KEY && variable.equals(RESULT))) {
            return;
        }
        throw new MisusedAnnotationException(
                method,
                "uses #" + variable + " in '#{" + part.getExpressionString() + "}', but has no parameter of that name",
                parameters.isEmpty() && method.getParameterCount() > 0
                        ? "Compile with -parameters, or write #p0 for the first parameter."
                        : "Use one of its parameters: " + parameters + ".");
    }

    private EvaluationContext context(@Nullable Object[] arguments) {
        var context = texts.context();
        for (int argument = 0; argument < arguments.length; argument++) {
            context.setVariable("p" + argument, arguments[argument]);
            context.setVariable("a" + argument, arguments[argument]);
            if (argument < parameters.size()) {
                context.setVariable(parameters.get(argument), arguments[argument]);
            }
        }
        return context;
    }

    private static List<Expression> parse(String template, Method method) {
        try {
            var read = new SpelExpressionParser().parseExpression(template, new TemplateParserContext());
            return read instanceof CompositeStringExpression several
                    ? List.of(several.getExpressions())
                    : List.of(read);
        } catch (ParseException e) {
            throw new MisusedAnnotationException(
                    method,
                    "has the name '" + template + "', which is not valid SpEL: " + e.getSimpleMessage(),
                    "Correct the expression between #{ and }.");
        }
    }

    private static List<String> variables(Expression part) {
        return nodes(part)
                .filter(VariableReference.class::isInstance)
                .map(variable -> variable.toStringAST().substring(1))
                .filter(name -> !name.equals("this") && !name.equals("root"))
                .toList();
    }

    private static Stream<SpelNode> nodes(Expression part) {
        return part instanceof SpelExpression spel ? withDescendants(spel.getAST()) : Stream.empty();
    }

    private static Stream<SpelNode> withDescendants(SpelNode node) {
        var children = IntStream.range(0, node.getChildCount()).mapToObj(node::getChild);
        return Stream.concat(Stream.of(node), children.flatMap(NameTemplate::withDescendants));
    }

    private static boolean isPosition(String variable, Method method) {
        for (int position = 0; position < method.getParameterCount(); position++) {
            if (variable.equals("p" + position) || variable.equals("a" + position)) {
                return true;
            }
        }
        return false;
    }

    private static List<String> parameters(Method method) {
        var names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        return names == null ? List.of() : Stream.of(names).map(String::valueOf).toList();
    }

    /** The name as written, with the values of its placeholders. */
    @Override
    public String toString() {
        return joined(part -> part instanceof LiteralExpression ? literal(part)
                : "#{" + part.getExpressionString() + "}");
    }
}
