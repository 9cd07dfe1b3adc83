package dev.synod.server.processes;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** A client's handshake with TLS_AES_128_GCM_SHA256, to send what no library sends. Source: RFC 8446, section 7. */
record RawHandshake(Socket socket) {

    /** The base point of X25519. With it, the shared secret is the server's own share. */
    static final String KEY_SHARE = "09" + "00".repeat(31);

    private static final HexFormat HEX = HexFormat.of();
    private static final int HEADER = 5;
    private static final int TAG = 16;
    private static final byte[] NOTHING = {};

    /** @param more messages in hex, which go into the same record as Finished */
    void run(byte[] hello, String more, int paddingBytes) throws IOException, GeneralSecurityException {
        socket.getOutputStream().write(hello);
        var answer = HEX.formatHex(read());
        var transcript = HEX.formatHex(hello, HEADER, hello.length) + answer;
        int share = answer.lastIndexOf("001d0020") + 8;
        byte[] salt = expand(mac(new byte[32], new byte[32]), "derived", hash(""), 32);
        byte[] secret = mac(salt, HEX.parseHex(answer, share, share + 64));
        byte[] own = expand(secret, "c hs traffic", hash(transcript), 32);
        byte[] servers = expand(secret, "s hs traffic", hash(transcript), 32);

        byte[] rest = read(); // the JDK sends all other messages in one record
        transcript += HEX.formatHex(cipher(Cipher.DECRYPT_MODE, servers, rest.length).doFinal(rest))
                .replaceFirst("16(00)*$", "");
        var proof = HEX.formatHex(mac(expand(own, "finished", NOTHING, 32), hash(transcript)));
        byte[] last = HEX.parseHex("14000020" + proof + more + "16" + "00".repeat(paddingBytes));
        socket.getOutputStream().write(header(last.length + TAG));
        socket.getOutputStream().write(cipher(Cipher.ENCRYPT_MODE, own, last.length + TAG).doFinal(last));
    }

    private byte[] read() throws IOException {
        var header = ByteBuffer.wrap(socket.getInputStream().readNBytes(HEADER));
        return socket.getInputStream().readNBytes(header.getShort(3));
    }

    private static byte[] header(int length) {
        return HEX.parseHex("170303%04x".formatted(length));
    }

    /** For the first record with this secret. */
    private static Cipher cipher(int mode, byte[] secret, int length) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        var key = new SecretKeySpec(expand(secret, "key", NOTHING, 16), "AES");
        cipher.init(mode, key, new GCMParameterSpec(TAG * Byte.SIZE, expand(secret, "iv", NOTHING, 12)));
        cipher.updateAAD(header(length));
        return cipher;
    }

    private static byte[] expand(byte[] key, String label, byte[] context, int size) throws GeneralSecurityException {
        byte[] name = ("tls13 " + label).getBytes(StandardCharsets.US_ASCII);
        var info = "%04x%02x%s%02x%s01"
                .formatted(size, name.length, HEX.formatHex(name), context.length, HEX.formatHex(context));
        return Arrays.copyOf(mac(key, HEX.parseHex(info)), size);
    }

    private static byte[] mac(byte[] key, byte[] data) throws GeneralSecurityException {
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(data);
    }

    private static byte[] hash(String hex) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-256").digest(HEX.parseHex(hex));
    }
}
