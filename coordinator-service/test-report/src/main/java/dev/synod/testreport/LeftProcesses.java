package dev.synod.testreport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds the processes that the tests of a build have left behind, also those whose parents have ended. They inherit a
 * variable that names the build. Only Linux shows it.
 */
final class LeftProcesses {

    static final String VARIABLE = "BUILD_OF_SYNOD_TESTS";

    private LeftProcesses() {}

    static List<ProcessHandle> of(String build) {
        return ProcessHandle.allProcesses().filter(process -> has(process, VARIABLE + "=" + build)).toList();
    }

    private static boolean has(ProcessHandle process, String variable) {
        try {
            var environment = Files.readString(Path.of("/proc", Long.toString(process.pid()), "environ"), ISO_8859_1);
            return List.of(environment.split("\0", -1)).contains(variable);
        } catch (IOException goneOrForeign) {
            return false;
        }
    }
}
