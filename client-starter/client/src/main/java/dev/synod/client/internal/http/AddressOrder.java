package dev.synod.client.internal.http;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The order in which new connections try the addresses of one host name. Each address may be another node. */
public final class AddressOrder {

    private final Set<InetAddress> avoided = new LinkedHashSet<>();

    /** Makes this address the last one. */
    public synchronized void avoid(InetAddress address) {
        avoided.remove(address);
        avoided.add(address);
    }

    synchronized List<InetAddress> sorted(List<InetAddress> addresses) {
        avoided.retainAll(addresses);
        var sorted = new ArrayList<>(addresses);
        sorted.removeAll(avoided);
        sorted.addAll(avoided);
        return sorted;
    }
}
