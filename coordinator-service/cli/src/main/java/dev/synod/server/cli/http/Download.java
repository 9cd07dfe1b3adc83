package dev.synod.server.cli.http;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;

/**
 * A file that an instance sent.
 *
 * @param bytes not copied; nobody may change them
 * @param digest the value of the header {@code Repr-Digest} (RFC 9530)
 */
@SuppressWarnings("ArrayRecordComponent") // nobody compares these records
public record Download(int status, byte[] bytes, Optional<String> digest) {

    public boolean ok() {
        return status == 200;
    }

    /** The reply as text, for a download that failed. */
    public HttpReply reply() {
        return new HttpReply(status, new String(bytes, StandardCharsets.UTF_8));
    }

    /** The digest of the received bytes, in the form of the header. */
    public String ownDigest() {
        try {
            byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(bytes);
            return "sha-256=:" + Base64.getEncoder().encodeToString(sha256) + ":";
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
