package dev.synod.server.wiring;

import dev.synod.server.wiring.AotContext.Shape;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.javapoet.ClassName;

/** Prepares the contexts that {@link AotContext} uses at a start. Only the build runs it. */
final class AotProcessor extends SpringApplicationAotProcessor {

    private final Shape shape;
    private final ClassNameGenerator names;

    private AotProcessor(Class<?> mainClass, Shape shape, Path directory, ClassNameGenerator names) {
        super(
                mainClass,
                Settings.builder()
                        .sourceOutput(directory.resolve("sources"))
                        .resourceOutput(directory.resolve("resources"))
                        .classOutput(directory.resolve("classes"))
                        .groupId("dev.synod")
                        .artifactId("synod-server")
                        .build(),
                Stream.concat(Stream.of("server"), settings(shape).stream()).toArray(String[]::new));
        this.shape = shape;
        this.names = names;
    }

    private static List<String> settings(Shape shape) {
        return switch (shape) {
            case PLAIN -> List.of();
            case SIDECAR ->
                List.of(
                        "--synod.node.role=observer",
                        "--synod.cluster.members=1=localhost:7172",
                        "--management.server.port=7173");
            case SECURED -> List.of("--synod.security.callers=callers.yaml", "--management.server.port=7173");
        };
    }

    /** Arguments: the application class, and the directory for the output; each shape gets a subdirectory. */
    public static void main(String[] args) throws ClassNotFoundException {
        var mainClass = Class.forName(args[0]);
        var names = new ClassNameGenerator(ClassName.get(mainClass));
        for (var shape : Shape.values()) {
            new AotProcessor(mainClass, shape, Path.of(args[1], shape.prefix.toLowerCase(Locale.ROOT)), names)
                    .process();
        }
    }

    /**
     * The shapes define the same beans, so a prefix keeps their classes apart. Those for the port of health and metrics
     * get Spring's own prefix instead. So all shapes share one generator, which numbers equal names.
     */
    @Override
    protected ClassName performAotProcessing(GenericApplicationContext context) {
        var generation = new DefaultGenerationContext(names, createFileSystemGeneratedFiles());
        var initializer =
                new ApplicationContextAotGenerator().processAheadOfTime(context, generation.withName(shape.prefix));
        generation.writeGeneratedContent();
        return initializer;
    }
}
