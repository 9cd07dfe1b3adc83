package dev.synod.server.tls;

/** Turns off the features of TLS with which a stranger could exhaust a server. */
public final class TlsFeatures {

    private TlsFeatures() {}

    /** Applies to the whole JVM. Call it before the first use of TLS. */
    public static void restrict() {
        // With TLS 1.2, a client could otherwise make a request's thread do the work of a handshake.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
        // A hello can name 8,000 authorities, for which the JDK keeps 1 MB until the handshake is over.
        System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "certificate_authorities");
    }
}
