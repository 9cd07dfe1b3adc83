package dev.synod.server.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/** The proxies whose header {@code X-Forwarded-For} names a request's client. */
public final class TrustedProxies {

    private final List<IpSubnetFilterRule> networks;

    /**
     * @param networks addresses such as {@code 10.0.0.7}, or ranges such as {@code 10.0.0.0/8}
     * @throws IllegalArgumentException if one is neither
     */
    public TrustedProxies(List<String> networks) {
        this.networks = networks.stream().map(TrustedProxies::network).toList();
    }

    private static IpSubnetFilterRule network(String text) {
        var parts = text.strip().split("/", 2);
        var address = InetAddress.ofLiteral(parts[0]);
        int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : Byte.SIZE * address.getAddress().length;
        return new IpSubnetFilterRule(address, bits, IpFilterRuleType.ACCEPT);
    }

    /** Each proxy appends the address that it has seen. What stands before the last stranger may be invented. */
    InetAddress client(InetAddress sender, HttpHeaders headers) {
        if (!isTrusted(sender)) {
            return sender;
        }
        var client = sender;
        for (var hop : List.of(String.join(",", headers.getAll("X-Forwarded-For")).split(",", -1)).reversed()) {
            var named = NetUtil.createInetAddressFromIpAddressString(hop.strip());
            if (named == null || !isTrusted(client)) {
                break;
            }
            client = named;
        }
        return client;
    }

    private boolean isTrusted(InetAddress address) {
        return !networks.isEmpty()
                && networks.stream().anyMatch(network -> network.matches(new InetSocketAddress(address, 0)));
    }
}
