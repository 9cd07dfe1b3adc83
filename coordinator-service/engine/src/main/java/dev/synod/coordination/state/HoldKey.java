package dev.synod.coordination.state;

import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;

/** Identifies a hold of one lock in the whole state. */
record HoldKey(LockName lock, HoldName hold) implements Comparable<HoldKey> {

    void write(Writer out) {
        out.text(lock.text()).text(hold.text());
    }

    static HoldKey read(Reader in) {
        return new HoldKey(Parts.lock(in), Parts.hold(in));
    }

    @Override
    public int compareTo(HoldKey other) {
        int byLock = lock.compareTo(other.lock);
        return byLock != 0 ? byLock : hold.compareTo(other.hold);
    }

    @Override
    public String toString() {
        return "hold " + hold + " of lock " + lock;
    }
}
