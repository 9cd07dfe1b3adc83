package dev.synod.testreport;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The commands that start the packaged server from {@code target/application}, where the build has made it quick. */
public final class Packaged {

    /** The script {@code ./synod}. */
    public static final String LAUNCHER = Repository.here().root().resolve("synod").toString();

    /** The file with the options of a node's JVM. */
    public static final Path OPTIONS =
            Repository.here().root().resolve("coordinator-service/server/target/application/options");

    /** The server of this checkout, as an option of a JVM. */
    public static final String APPLICATION = "@" + OPTIONS;

    /** Options for a quick start. The runs of scripts/endure have those that ./synod server gives. */
    private static final String QUICK = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    /** The test's own Java may be too old for the server. */
    private static final List<String> JVM = join(
            List.of(Path.of(ChildProcess.run(LAUNCHER, "java-home"), "bin", "java").toString()),
            List.of(System.getProperty("synod.test.jvm", QUICK).split(" ", -1)),
            List.of("-Xmx" + System.getProperty("synod.test.heap", "256m"), "-XX:+ExitOnOutOfMemoryError"));

    private Packaged() {}

    /** The command that starts a node of this checkout. */
    public static List<String> node(List<String> settings) {
        return command(APPLICATION, List.of(), settings);
    }

    /** The command that starts a node of this program, with these options of its JVM after the usual ones. */
    public static List<String> command(String application, List<String> options, List<String> settings) {
        return join(join(JVM, options, List.of(application)), List.of("server"), settings);
    }

    /** The command that runs any verb. */
    public static List<String> verb(List<String> arguments) {
        return join(JVM, List.of(APPLICATION), arguments);
    }

    private static List<String> join(List<String> first, List<String> second, List<String> third) {
        return Stream.of(first, second, third).flatMap(List::stream).toList();
    }
}
