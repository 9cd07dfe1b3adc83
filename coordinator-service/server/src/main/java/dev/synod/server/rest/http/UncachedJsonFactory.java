package dev.synod.server.rest.http;

import java.io.InputStream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.ByteSourceJsonBootstrapper;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;
import tools.jackson.core.sym.CharsToNameCanonicalizer;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * Makes parsers that forget the field names which they have read. Jackson would keep thousands of them, of any length,
 * and clients choose them. Its own switch for that also selects a parser that accepts invalid UTF-8.
 *
 * <p>Only small bodies share a few names, because a new table takes longer than to read such a body.
 */
public final class UncachedJsonFactory extends JsonFactory {

    private static final int SMALL_BYTES = 2 << 10;
    private static final int MOST_NAMES = 128;
    private static final int MOST_POOLED = 32;

    private transient volatile Names shared = newNames();

    /** @param chars for other encodings than UTF-8 */
    private record Names(ByteQuadsCanonicalizer bytes, CharsToNameCanonicalizer chars) {}

    /** Jackson's own pool would keep buffers for as many bodies as were ever open at once, up to 150 KB for each. */
    public UncachedJsonFactory() {
        super(JsonFactory.builder().recyclerPool(JsonRecyclerPools.newBoundedPool(MOST_POOLED)));
    }

    private Names newNames() {
        return new Names(ByteQuadsCanonicalizer.createRoot(), CharsToNameCanonicalizer.createRoot(this));
    }

    private Names sharedNames() {
        var names = shared;
        if (names.bytes().size() + names.chars().size() > MOST_NAMES) {
            names = newNames();
            shared = names;
        }
        return names;
    }

    @Override
    protected JsonParser _createParser(ObjectReadContext read, IOContext io, InputStream in) {
        return parser(read, new ByteSourceJsonBootstrapper(io, Utf8Check.of(in)), newNames());
    }

    @Override
    protected JsonParser _createParser(ObjectReadContext read, IOContext io, byte[] bytes, int from, int length) {
        // This also refuses 0xFF. Jackson fills names with it, so it would not see it in a name that it knows.
        new Utf8Check().next(bytes, from, length);
        var names = length <= SMALL_BYTES ? sharedNames() : newNames();
        return parser(read, new ByteSourceJsonBootstrapper(io, bytes, from, length), names);
    }

    private JsonParser parser(ObjectReadContext read, ByteSourceJsonBootstrapper source, Names names) {
        return source.constructParser(
                read,
                read.getStreamReadFeatures(_streamReadFeatures),
                read.getFormatReadFeatures(_formatReadFeatures),
                names.bytes(),
                names.chars(),
                _factoryFeatures);
    }
}
