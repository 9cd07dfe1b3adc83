package dev.synod.spring.aop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * A name with SpEL over a method's parameters, such as {@code payout-#{#account}}. Parameters are available by name, or
 * as {@code #p0}, {@code #p1}. Expressions without parameters are evaluated once. What is written in the name must be
 * valid; what an expression gives may be any text: see {@link KeyNames}.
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

    private NameTemplate(Method method, Form form, List<Expression> written, AnnotationTexts texts) {
        this.method = method;
        this.form = form;
        this.texts = texts;
        parameters = parameters(method);
        parts = written.stream().map(this::evaluatedNow).toList();
        constant = parts.stream().allMatch(LiteralExpression.class::isInstance)
                ? Optional.of(written.equals(parts) ? joined(this::literal) : named(joined(this::literal)))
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
        return constant.orElseGet(() -> in(context(arguments)));
    }

    /** The text for these arguments and this result. */
    public String of(@Nullable Object[] arguments, Object result) {
        return constant.orElseGet(() -> {
            var context = context(arguments);
            context.setVariable(RESULT, result);
            return in(context);
        });
    }

    /** Whether the name is the same for each call. */
    public boolean isConstant() {
        return constant.isPresent();
    }

    private String in(EvaluationContext context) {
        return named(joined(part -> part instanceof LiteralExpression ? literal(part) : value(part, context)));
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

    /** Evaluates a part that does not depend on the call, and checks the variables of the others. */
    private Expression evaluatedNow(Expression part) {
        if (part instanceof LiteralExpression) {
            return part;
        }
        var variables = variables(part);
        variables.forEach(variable -> requireKnown(variable, part));
        if (!variables.isEmpty()) {
            return part;
        }
        try {
            return new LiteralExpression(value(part, texts.context()));
        } catch (IllegalArgumentException | EvaluationException | BeansException e) {
            throw new MisusedAnnotationException(
                    method,
                    "has #{" + part.getExpressionString() + "} in a name, which has no value: " + e.getMessage(),
                    "Correct the expression, or the bean or setting that it reads.");
        }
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

    private static Set<String> variables(Expression part) {
        var names = new HashSet<String>();
        var unread = new ArrayList<SpelNode>();
        if (part instanceof SpelExpression spel) {
            unread.add(spel.getAST());
        }
        while (!unread.isEmpty()) {
            var node = unread.remove(unread.size() - 1);
            if (node instanceof VariableReference variable && !List.of("#this", "#root").contains(node.toStringAST())) {
                names.add(variable.toStringAST().substring(1));
            }
            for (int child = 0; child < node.getChildCount(); child++) {
                unread.add(node.getChild(child));
            }
        }
        return names;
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

    /** The name as written, with the values that are the same for each call. */
    @Override
    public String toString() {
        return joined(part -> part instanceof LiteralExpression ? literal(part)
                : "#{" + part.getExpressionString() + "}");
    }
}
