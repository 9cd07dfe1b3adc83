package dev.synod.server.processes;

import dev.synod.testreport.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The packaged server, started from target/application as ./synod does it: the build has made it quick. */
final class Packaged {

    /** Options for a quick start. The runs of scripts/endure have those that ./synod server gives. */
    private static final String QUICK = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    private static final List<String> JVM = Stream.of(
                    Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()),
                    Arrays.stream(System.getProperty("synod.test.jvm", QUICK).split(" ")),
                    Stream.of("-Xmx" + System.getProperty("synod.test.heap", "256m"), "-XX:+ExitOnOutOfMemoryError"))
            .flatMap(options -> options)
            .toList();

    static final Path OPTIONS = Repository.here().root().resolve("coordinator-service/server/target/application/options");

    static final String APPLICATION = "@" + OPTIONS;

    private Packaged() {}

    /** The command that starts an instance of this program, with these options of its JVM after the usual ones. */
    static List<String> command(String application, List<String> options, List<String> settings) {
        var command = new ArrayList<>(JVM);
        command.addAll(options);
        command.add(application);
        command.add("server");
        command.addAll(settings);
        return command;
    }

    /** The command that runs any verb. */
    static List<String> verb(List<String> arguments) {
        return Stream.of(JVM, List.of(APPLICATION), arguments).flatMap(List::stream).toList();
    }
}
