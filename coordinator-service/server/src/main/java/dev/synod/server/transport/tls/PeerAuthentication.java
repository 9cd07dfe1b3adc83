package dev.synod.server.transport.tls;

import dev.synod.paxos.NodeId;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Checks that a caller's certificate fits the id and the role that it claims.
 *
 * <p>A member needs a certificate for the host in its address. A node that is not a member needs the DNS name that all
 * observers' certificates have, or a member's certificate. The latter is for a member that only observes because of a
 * damaged journal, or that joins under a new id.
 */
public final class PeerAuthentication {

    /** How often the certificates of open connections are checked again. */
    public static final Duration CHECKED_EVERY = Duration.ofSeconds(5);

    /** The role that a caller claims to have. */
    public enum Claim {
        MEMBER,
        OBSERVER
    }

    private final Certificates certificates;
    private final String observer;
    private volatile Map<NodeId, String> hosts;
    private volatile boolean knows;

    /**
     * Creates the check of a node's callers.
     *
     * @param observer the DNS name in the certificates of observers
     * @param hosts the hosts of the nodes in the settings
     */
    public PeerAuthentication(Certificates certificates, String observer, Map<NodeId, String> hosts) {
        this.certificates = certificates;
        this.observer = observer;
        this.hosts = Map.copyOf(hosts);
    }

    /** Sets the present members. */
    public void admit(Map<NodeId, String> members) {
        hosts = Map.copyOf(members);
        knows = true;
    }

    /** Whether this node knows the cluster's members. Before that, it may refuse a member by mistake. */
    public boolean knowsMembers() {
        return knows;
    }

    /** Why the caller's certificate does not fit its claim, or no longer does; empty if it fits. */
    public Optional<String> refusal(NodeId from, Claim claim, SSLSession session) {
        var chain = chain(session);
        var names = CertificateHosts.of(chain[0]);
        return certificates
                .refusalOfCaller(chain)
                .map(sentence -> "node " + from + sentence)
                .or(() -> Optional.ofNullable(hosts.get(from))
                        .map(host -> ofMember(from, host, names))
                        .orElseGet(() -> ofAnother(from, claim, names)));
    }

    /** Whether the caller has the certificate of a present member. All others may only ask, whatever they claim. */
    public boolean isOfMember(SSLSession session) {
        return isOfMember(CertificateHosts.of(chain(session)[0]));
    }

    private boolean isOfMember(CertificateHosts names) {
        return hosts.values().stream().anyMatch(names::include);
    }

    /** Why the certificate of a node that this one has called is no longer valid; empty if it still is. */
    public Optional<String> refusalOfCalled(SSLSession session) {
        return certificates.refusalOfCalled(chain(session)).map(sentence -> "it" + sentence);
    }

    private static X509Certificate[] chain(SSLSession session) {
        try {
            return Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toArray(X509Certificate[]::new);
        } catch (SSLPeerUnverifiedException e) {
            throw new IllegalStateException("every connection must have a certificate of the caller", e);
        }
    }

    private static Optional<String> ofMember(NodeId from, String host, CertificateHosts names) {
        return names.include(host)
                ? Optional.empty()
                : Optional.of("node " + from + " is a member at " + host + ", but its certificate is"
                        + " for " + names + ". Give that node a certificate for " + host + ", or correct its address in"
                        + " synod.cluster.members");
    }

    private Optional<String> ofAnother(NodeId from, Claim claim, CertificateHosts names) {
        if (isOfMember(names)) {
            return Optional.empty();
        }
        if (!names.include(observer)) {
            return Optional.of("node " + from + " is not a member, and its certificate is for " + names
                    + ". Add it by POST /v1/cluster/members; or, if it is an observer, give it a certificate for "
                    + observer);
        }
        return claim == Claim.OBSERVER || names.hosts().size() > 1
                ? Optional.empty()
                : Optional.of("node " + from + " wants to be a member, but its certificate is for observers. Set"
                        + " synod.node.role=observer, or give it a certificate for its own host");
    }
}
