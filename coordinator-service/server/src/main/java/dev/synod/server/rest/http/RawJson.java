package dev.synod.server.rest.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;

/** JSON text in UTF-8. It is written in pieces, so that none of its many readers needs a copy. */
public final class RawJson extends JacksonSerializable.Base {

    private static final int PIECE = 4 << 10;

    private final byte[] bytes;

    /** @param bytes not copied; nobody may change them */
    public RawJson(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public void serialize(JsonGenerator out, SerializationContext context) {
        if (bytes.length <= PIECE) {
            out.writeRawValue(new String(bytes, StandardCharsets.UTF_8));
            return;
        }
        out.writeRawValue(""); // only the separator before it
        var piece = new char[PIECE];
        try (var text = new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8)) {
            for (int read = text.read(piece); read > 0; read = text.read(piece)) {
                out.writeRaw(piece, 0, read);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Override
    public void serializeWithType(JsonGenerator out, SerializationContext context, TypeSerializer type) {
        serialize(out, context);
    }
}
