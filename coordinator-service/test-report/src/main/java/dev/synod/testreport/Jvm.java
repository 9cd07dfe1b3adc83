package dev.synod.testreport;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Java process for a test, with the JDK and the classes of that test. */
public final class Jvm {

    private final List<String> options;

    private Jvm(List<String> options) {
        this.options = options;
    }

    /** A JVM with these options, such as {@code -Xmx64m}. */
    public static Jvm with(String... options) {
        return new Jvm(List.of(options));
    }

    /** The command that runs the main method of {@code program}. The caller starts the process, and ends it. */
    public ProcessBuilder running(Class<?> program, String... arguments) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }
}
