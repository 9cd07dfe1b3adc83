package dev.synod.server.rest.http;

import java.io.InputStream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.ByteSourceJsonBootstrapper;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;
import tools.jackson.core.sym.CharsToNameCanonicalizer;

/**
 * Makes parsers that forget the field names which they have read. Jackson would keep thousands of them, of any length,
 * and clients choose them. Its own switch for that also selects a parser that accepts invalid UTF-8.
 */
public final class UncachedJsonFactory extends JsonFactory {

    @Override
    protected JsonParser _createParser(ObjectReadContext read, IOContext io, InputStream in) {
        return parser(read, new ByteSourceJsonBootstrapper(io, in));
    }

    @Override
    protected JsonParser _createParser(ObjectReadContext read, IOContext io, byte[] bytes, int from, int length) {
        return parser(read, new ByteSourceJsonBootstrapper(io, bytes, from, length));
    }

    private JsonParser parser(ObjectReadContext read, ByteSourceJsonBootstrapper source) {
        return source.constructParser(
                read,
                read.getStreamReadFeatures(_streamReadFeatures),
                read.getFormatReadFeatures(_formatReadFeatures),
                ByteQuadsCanonicalizer.createRoot(),
                CharsToNameCanonicalizer.createRoot(this),
                _factoryFeatures);
    }
}
