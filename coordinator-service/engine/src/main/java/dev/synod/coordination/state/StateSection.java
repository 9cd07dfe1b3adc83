package dev.synod.coordination.state;

import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;

/** A part of the state that only a feature level from 12 on fills. While all of a level are empty, none is written. */
interface StateSection {

    boolean isEmpty();

    /** Returns about how many bytes of memory its entries take. This visits each of them. */
    long bytes();

    void write(Writer out);

    /** Reads into an empty section. All tables have been read. */
    void read(Reader in);
}
