package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Do the documents say what the sources say: of packages, of annotations, of settings? */
class GeneratedDocumentsTest {

    private static final String REFERENCE = "docs/reference.md";
    private static final String STARTER = "client-starter/starter/src/main/";
    private static final String CLIENT = "client-starter/client/src/main/java/";
    private static final List<String> ANNOTATIONS = List.of(
            "LeaderOnly",
            "Partitioned",
            "DistributedLock",
            "ClusterConcurrencyLimit",
            "OncePerCluster",
            "Fenced",
            "CausalEvent",
            "CausalListener");

    private final Repository repository = Repository.here();
    private final List<String> java;

    GeneratedDocumentsTest() throws IOException {
        java = repository.java().map(Path::toString).toList();
    }

    @Test
    void theMapHasEachPackage() throws IOException {
        var packages = new TreeMap<String, String>();
        for (var source : sources("/src/main/java/", "package-info.java")) {
            packages.put(source.packageName(), Javadoc.firstParagraph(source, source.tree().getPackage()));
        }
        assertThat(packages).hasSizeGreaterThan(40);

        new GeneratedPart("docs/architecture.md", "packages").mustBe(table("Package", "Content") + rows(packages));
    }

    @Test
    void theReferenceHasEachAttributeOfEachAnnotation() throws IOException {
        var text = new StringBuilder();
        for (var name : ANNOTATIONS) {
            var source = sources(STARTER + "java/dev/synod/spring/", "/" + name + ".java").getFirst();
            var type = types(source).getFirst();
            text.append("### @%s%n%n%s%n%n".formatted(name, Javadoc.firstParagraph(source, type)));
            text.append("| Attribute | Default | Meaning |\n|---|---|---|\n");
            for (var member : type.getMembers()) {
                if (member instanceof MethodTree attribute) {
                    text.append("| `%s` | %s | %s |%n".formatted(
                            attribute.getName(),
                            code(attribute.getDefaultValue()),
                            Javadoc.firstParagraph(source, attribute)));
                }
            }
            text.append('\n');
        }
        for (var name : List.of("Otherwise", "WhenLost")) {
            var source = sources(STARTER + "java/dev/synod/spring/", "/" + name + ".java").getFirst();
            text.append("### ").append(name).append("\n\n").append(table("Value", "Meaning"));
            constants(source, types(source).getFirst())
                    .forEach((value, meaning) -> text.append("| `%s` | %s |%n".formatted(value, meaning)));
            text.append('\n');
        }

        new GeneratedPart(REFERENCE, "annotations").mustBe(text.toString());
    }

    @Test
    void theReferenceHasEachPublicException() throws IOException {
        var names = Stream.concat(
                        sources(STARTER + "java/", "Exception.java").stream(),
                        sources(CLIENT, "Exception.java").stream())
                .map(source -> types(source).getFirst())
                .filter(type -> type.getModifiers().getFlags().contains(Modifier.PUBLIC))
                .map(type -> "`" + type.getSimpleName())
                .toList();

        assertThat(repository.text(Path.of(REFERENCE)).orElseThrow()).contains(names);
    }

    @Test
    void eachAnnotationHasAnExampleAndSaysWhatItDoesNotProtect() throws IOException {
        for (var name : ANNOTATIONS) {
            var source = sources(STARTER + "java/dev/synod/spring/", "/" + name + ".java").getFirst();
            assertThat(Javadoc.of(source, types(source).getFirst())).as(name).contains("<pre>", "It does not protect ");
        }
    }

    @Test
    void theReferenceHasEachSettingOfAnApplication() throws IOException {
        var settings = new TreeMap<String, String>();
        for (var source : sources(STARTER + "java/", "Properties.java")) {
            var type = types(source).getFirst();
            addSettings(source, type, prefix(type), settings);
        }
        var more = Path.of(STARTER, "resources", "META-INF", "additional-spring-configuration-metadata.json");
        var properties = JsonMapper.builder().build().readTree(repository.text(more).orElseThrow()).path("properties");
        for (var setting : properties) {
            settings.put(
                    setting.path("name").asString(),
                    "`" + setting.path("defaultValue").asString() + "` | " + setting.path("description").asString());
        }
        assertThat(settings).hasSizeGreaterThan(20);

        new GeneratedPart(REFERENCE, "settings of an application")
                .mustBe(table("Setting", "Default", "Meaning") + rows(settings));
    }

    @Test
    void theReferenceHasEachSettingOfANode() throws IOException {
        var settings = new TreeMap<String, String>();
        var source = sources("coordinator-service/server/src/main/java/", "SynodServerProperties.java").getFirst();
        var type = types(source).getFirst();
        addSettings(source, type, prefix(type), settings);
        assertThat(settings).hasSizeGreaterThan(20);

        new GeneratedPart(REFERENCE, "settings of a node")
                .mustBe(table("Setting", "Default", "Meaning") + rows(settings));
    }

    @Test
    void theReferenceHasTheTablesOfAnApplication() throws IOException {
        var text = new StringBuilder("```sql\n");
        for (var script : repository.files()) {
            if (script.startsWith(STARTER + "resources") && script.toString().endsWith("postgresql.sql")) {
                text.append(repository.text(script).orElseThrow());
            }
        }

        new GeneratedPart(REFERENCE, "tables").mustBe(text.append("```\n").toString());
    }

    private List<Source> sources(String folder, String ending) throws IOException {
        var texts = new TreeMap<String, String>();
        for (var path : java) {
            if (path.contains(folder) && path.endsWith(ending)) {
                texts.put(path, repository.text(Path.of(path)).orElseThrow());
            }
        }
        return texts.isEmpty() ? List.of() : Source.parseAll(texts);
    }

    private static List<ClassTree> types(Source source) {
        return source.tree().getTypeDecls().stream()
                .filter(ClassTree.class::isInstance)
                .map(ClassTree.class::cast)
                .toList();
    }

    /** Adds the components of a record, and those of the records that it consists of. */
    private void addSettings(Source source, ClassTree type, String prefix, Map<String, String> settings)
            throws IOException {
        for (var component : fields(type)) {
            var field = component.getName().toString();
            var name = prefix + "." + field.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            var nested = nested(type, String.valueOf(component.getType()));
            if (nested.filter(inner -> inner.getKind() == Tree.Kind.RECORD).isPresent()) {
                addSettings(source, nested.get(), name, settings);
                continue;
            }
            var meaning = Javadoc.ofParameter(source, type, field).orElseThrow();
            var values = nested.isPresent() ? constants(source, nested.get()) : constants(component.getType());
            settings.put(name, defaultOf(component) + " | " + meaning + values.entrySet().stream()
                    .map(value -> " `" + value.getKey().toLowerCase(Locale.ROOT) + "`: " + value.getValue())
                    .collect(Collectors.joining()));
        }
    }

    /** The constants of an enum that the client has in a file of its own; none for other types. */
    private Map<String, String> constants(Tree type) throws IOException {
        for (var source : sources(CLIENT, "/" + type + ".java")) {
            return constants(source, types(source).getFirst());
        }
        return new TreeMap<>();
    }

    private static List<VariableTree> fields(ClassTree type) {
        return type.getMembers().stream()
                .filter(VariableTree.class::isInstance)
                .map(VariableTree.class::cast)
                .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC))
                .toList();
    }

    private static Optional<ClassTree> nested(ClassTree type, String name) {
        return type.getMembers().stream()
                .filter(ClassTree.class::isInstance)
                .map(ClassTree.class::cast)
                .filter(inner -> inner.getSimpleName().contentEquals(name))
                .findFirst();
    }

    private static Map<String, String> constants(Source source, ClassTree type) {
        var constants = new TreeMap<String, String>();
        for (var member : type.getMembers()) {
            if (member instanceof VariableTree constant) {
                constants.put(constant.getName().toString(), Javadoc.firstParagraph(source, constant));
            }
        }
        return constants;
    }

    private static String prefix(ClassTree type) {
        return annotation(type.getModifiers().getAnnotations(), "ConfigurationProperties").orElseThrow();
    }

    private static String defaultOf(VariableTree component) {
        return annotation(component.getModifiers().getAnnotations(), "DefaultValue")
                .filter(value -> !value.isEmpty())
                .map(value -> "`" + value + "`")
                .orElse("");
    }

    /** The text of an annotation's only argument. */
    private static Optional<String> annotation(List<? extends AnnotationTree> annotations, String name) {
        var texts = new ArrayList<String>();
        annotations.stream()
                .filter(annotation -> annotation.getAnnotationType().toString().equals(name))
                .forEach(annotation -> new TreeScanner<@Nullable Void, @Nullable Void>() {
                    @Override
                    public @Nullable Void visitLiteral(LiteralTree literal, @Nullable Void none) {
                        texts.add(String.valueOf(literal.getValue()));
                        return null;
                    }
                }.scan(annotation.getArguments(), null));
        return texts.stream().findFirst();
    }

    private static String code(@Nullable Tree value) {
        return value == null ? "required" : "`" + value + "`";
    }

    private static String table(String... columns) {
        return "| " + String.join(" | ", columns) + " |\n|" + "---|".repeat(columns.length) + "\n";
    }

    private static String rows(Map<String, String> cells) {
        return cells.entrySet().stream()
                .map(row -> "| `" + row.getKey() + "` | " + row.getValue() + " |\n")
                .collect(Collectors.joining());
    }
}
