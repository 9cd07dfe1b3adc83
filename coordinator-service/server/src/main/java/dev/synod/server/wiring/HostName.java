package dev.synod.server.wiring;

import dev.synod.api.internal.host.LocalHost;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the name of the machine, or of the pod, that an instance runs on. */
final class HostName {

    /** At most nine digits, so that the number is an int. */
    private static final Pattern ORDINAL = Pattern.compile(".*-([0-9]{1,9})");

    private HostName() {}

    /** The name that the environment or the system gives; {@code localhost} if there is none. */
    static String ofThisMachine() {
        var told = System.getenv("HOSTNAME");
        return told != null && !told.isBlank() ? told : LocalHost.name().orElse("localhost");
    }

    /** The number at the end of a StatefulSet pod's name: 0 for {@code synod-0}, also if a domain follows. */
    static Optional<Integer> ordinal(String hostName) {
        var matcher = ORDINAL.matcher(hostName.split("\\.", 2)[0]);
        return matcher.matches() ? Optional.of(Integer.valueOf(matcher.group(1))) : Optional.empty();
    }
}
