package dev.synod.spring.context;

import dev.synod.spring.boot.InvalidSettingException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The hosts in {@code synod.client.context.hosts}. An entry is a host name, which includes the names below it, an
 * address, or a network. Without entries, no host is trusted.
 *
 * <p>Names are only compared with the host to which a request is sent. They are never resolved, so the sender of a
 * received request can only be matched by its address.
 */
final class TrustedHosts {

    private static final String SETTING = "synod.client.context.hosts";
    private static final Pattern IPV4 =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F:]*:[0-9a-fA-F:.]*");

    /** The last part must not be a number: that would be an incomplete address. */
    private static final Pattern NAME = Pattern.compile("([a-z0-9_-]+\\.)*[a-z0-9_-]*[a-z_-][a-z0-9_-]*");

    private final Set<String> names = new HashSet<>();
    private final List<Network> networks = new ArrayList<>();

    /** All addresses that share the first {@code bits} with this one. */
    private record Network(InetAddress address, int bits) {

        boolean has(InetAddress other) {
            byte[] ours = address.getAddress();
            byte[] theirs = other.getAddress();
            if (ours.length != theirs.length) {
                return false;
            }
            for (int bit = 0; bit < bits; bit++) {
                if (((ours[bit / 8] ^ theirs[bit / 8]) & (0x80 >> bit % 8)) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * Parses the entries.
     *
     * @throws InvalidSettingException if an entry is neither a name nor an address nor a network
     */
    TrustedHosts(List<String> entries) {
        for (var entry : entries) {
            var host = entry.strip().toLowerCase(Locale.ROOT);
            var network = network(host);
            if (network.isPresent()) {
                networks.add(network.get());
            } else if (NAME.matcher(host).matches()) {
                names.add(host);
            } else {
                throw new InvalidSettingException(
                        SETTING + " contains '" + entry + "', which is not a host name, an address or a network",
                        "Write a name without scheme and port, such as shop.internal, which includes the names below"
                                + " it; an address, such as 10.1.2.3 or ::1; or a network, such as 10.0.0.0/8.");
            }
        }
    }

    boolean isEmpty() {
        return names.isEmpty() && networks.isEmpty();
    }

    /** Whether a request to this host, as written in its URI, goes to a trusted host. */
    boolean include(@Nullable String host) {
        if (host == null) {
            return false;
        }
        var name = host.toLowerCase(Locale.ROOT);
        return names.stream().anyMatch(known -> name.equals(known) || name.endsWith("." + known))
                || includeAddress(name.startsWith("[") ? name.substring(1, name.length() - 1) : name);
    }

    /** Whether this address is trusted. */
    boolean includeAddress(@Nullable String text) {
        return text != null
                && address(text).filter(address -> networks.stream().anyMatch(known -> known.has(address))).isPresent();
    }

    private static Optional<Network> network(String text) {
        int slash = text.indexOf('/');
        var address = address(slash < 0 ? text : text.substring(0, slash));
        if (address.isEmpty()) {
            return Optional.empty();
        }
        int all = address.get().getAddress().length * 8;
        if (slash < 0) {
            return Optional.of(new Network(address.get(), all));
        }
        var bits = text.substring(slash + 1);
        return bits.matches("\\d{1,3}") && Integer.parseInt(bits) <= all
                ? Optional.of(new Network(address.get(), Integer.parseInt(bits)))
                : Optional.empty();
    }

    /** Parses an address without its zone. Empty for anything else, so that no name is looked up. */
    private static Optional<InetAddress> address(String text) {
        var plain = text.split("%", 2)[0];
        if (!IPV4.matcher(plain).matches() && !IPV6.matcher(plain).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(plain));
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
