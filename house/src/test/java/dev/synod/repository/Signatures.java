package dev.synod.repository;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/** What a source file offers to applications: its public declarations, but not those whose Javadoc hides them. */
final class Signatures {

    private static final Set<Modifier> SHOWN = Set.of(
            Modifier.PROTECTED, Modifier.ABSTRACT, Modifier.DEFAULT, Modifier.STATIC, Modifier.FINAL, Modifier.SEALED);

    /** Applications have the values of such constants in their own classes. */
    private static final Set<String> INLINED = Set.of("int", "long", "double", "boolean", "String");

    private final Source source;
    private final List<String> lines = new ArrayList<>();

    private Signatures(Source source) {
        this.source = source;
    }

    /** A line for each type, and an indented one for each of its members. */
    static List<String> of(Source source) {
        var signatures = new Signatures(source);
        for (var declared : source.tree().getTypeDecls()) {
            if (declared instanceof ClassTree type && signatures.isOffered(type, type.getModifiers(), false)) {
                signatures.add(source.packageName() + "." + type.getSimpleName(), type);
            }
        }
        return signatures.lines;
    }

    private boolean isOffered(Tree declaration, ModifiersTree modifiers, boolean isInInterface) {
        var flags = modifiers.getFlags();
        return (flags.contains(Modifier.PUBLIC)
                        || flags.contains(Modifier.PROTECTED)
                        || (isInInterface && !flags.contains(Modifier.PRIVATE)))
                && !Javadoc.isHidden(source, declaration);
    }

    private void add(String name, ClassTree type) {
        var parents = new ArrayList<Tree>(type.getImplementsClause());
        if (type.getExtendsClause() != null) {
            parents.addFirst(type.getExtendsClause());
        }
        lines.add(modifiers(type.getModifiers()) + type.getKind().name().toLowerCase(Locale.ROOT) + " " + name
                + list("<", type.getTypeParameters(), ">") + list(" : ", parents, ""));
        boolean isInterface = type.getKind() == Tree.Kind.INTERFACE || type.getKind() == Tree.Kind.ANNOTATION_TYPE;
        type.getModifiers().getAnnotations().stream()
                .filter(meta -> meta.getAnnotationType().toString().matches("Target|Retention|Inherited"))
                .forEach(meta -> lines.add("  " + meta));
        var nested = new ArrayList<ClassTree>();
        for (var member : type.getMembers()) {
            if (member instanceof ClassTree inner && isOffered(inner, inner.getModifiers(), isInterface)) {
                nested.add(inner);
            } else if (member instanceof MethodTree method && isOffered(method, method.getModifiers(), isInterface)) {
                lines.add("  " + signature(method));
            } else if (member instanceof VariableTree field
                    && (isComponent(type, field) || isOffered(field, field.getModifiers(), isInterface))) {
                lines.add("  " + (isComponent(type, field) ? "" : modifiers(field.getModifiers())) + signature(field));
            }
        }
        nested.forEach(inner -> add(name + "." + inner.getSimpleName(), inner));
    }

    private static boolean isComponent(ClassTree type, VariableTree field) {
        return type.getKind() == Tree.Kind.RECORD && !field.getModifiers().getFlags().contains(Modifier.STATIC);
    }

    private static String signature(VariableTree field) {
        boolean isInlined = field.getInitializer() != null && INLINED.contains(field.getType().toString());
        return field.getType() + " " + field.getName() + (isInlined ? " = " + field.getInitializer() : "");
    }

    private static String signature(MethodTree method) {
        var parameters = method.getParameters().stream().map(VariableTree::getType).toList();
        return modifiers(method.getModifiers())
                + list("<", method.getTypeParameters(), "> ")
                + (method.getReturnType() == null ? "new" : method.getReturnType() + " " + method.getName())
                + "(" + list("", parameters, "") + ")"
                + list(" throws ", method.getThrows(), "")
                + (method.getDefaultValue() == null ? "" : " default " + method.getDefaultValue());
    }

    private static String modifiers(ModifiersTree modifiers) {
        return modifiers.getFlags().stream()
                .filter(SHOWN::contains)
                .map(flag -> flag + " ")
                .collect(Collectors.joining());
    }

    private static String list(String before, List<? extends Tree> trees, String after) {
        return trees.isEmpty()
                ? ""
                : trees.stream().map(Tree::toString).collect(Collectors.joining(", ", before, after));
    }
}
