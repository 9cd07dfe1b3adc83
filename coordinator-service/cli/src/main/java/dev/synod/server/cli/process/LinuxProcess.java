package dev.synod.server.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What Linux tells about a process, and Java does not; see proc(5). Other systems tell nothing. */
record LinuxProcess(ProcessHandle process) {

    private static final int STATE = 3;
    private static final int SESSION = 6;
    private static final int THREADS = 20;

    /** Whether it was started with this variable. False for the processes of other users. */
    boolean hasVariable(String name) {
        return read("environ").contains(name + "=");
    }

    String session() {
        return field(SESSION);
    }

    /** Whether it has ended, and nobody has collected its exit code. In a container, nobody may ever do that. */
    boolean isZombie() {
        return field(STATE).equals("Z") && field(THREADS).equals("1");
    }

    /** The field before {@link #STATE} is the program's name in brackets, which may contain blanks. */
    private String field(int number) {
        var stat = read("stat");
        var fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
        return Stream.of(fields).skip(number - STATE).findFirst().orElse("");
    }

    private String read(String file) {
        var path = Path.of("/proc", Long.toString(process.pid()), file);
        try {
            return new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1);
        } catch (IOException endedOrForeign) {
            return "";
        }
    }
}
