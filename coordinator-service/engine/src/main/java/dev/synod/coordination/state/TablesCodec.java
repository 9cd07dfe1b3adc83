package dev.synod.coordination.state;

import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.Creators;
import java.time.Instant;
import java.util.List;

/**
 * Writes and reads the tables of a state, in the order in which they need each other.
 *
 * @param sections those of feature level 12
 * @param ofLevel13 they stay empty below that level, so that release 0.2.0 can read the state
 */
record TablesCodec(
        SessionTable sessions,
        LockTable locks,
        ElectionTable elections,
        RunTable runs,
        EventPublisher publishing,
        List<StateSection> sections,
        List<StateSection> ofLevel13) {

    /** The version of a state that has had no command. The bytes after it are those of {@link #PLAIN}. */
    static final int BEFORE_COMMANDS = 1;

    /** The version of a state with only the tables. */
    private static final int PLAIN = 2;

    /** The version of a state that ends with {@link HolderContexts}. */
    private static final int WITH_CONTEXTS = 3;

    /** The version of a state that has {@link Creators} before that, and says whether those contexts follow. */
    private static final int WITH_CREATORS = 4;

    /** The version of a state that has each {@link StateSection} after all that. It may be without creators. */
    private static final int WITH_SECTIONS = 5;

    /** The version of a state that ends with the sections of level 13. Those of level 12 may be empty. */
    private static final int WITH_LEVEL_13 = 6;

    /** Returns the lowest version that can hold these tables, so that earlier releases write the same bytes. */
    int version(boolean hasHadCommand) {
        if (isAnyFilled(ofLevel13)) {
            return WITH_LEVEL_13;
        }
        if (hasSections()) {
            return WITH_SECTIONS;
        }
        if (hasCreators()) {
            return WITH_CREATORS;
        }
        if (!locks.contexts().isEmpty()) {
            return WITH_CONTEXTS;
        }
        return hasHadCommand ? PLAIN : BEFORE_COMMANDS;
    }

    private boolean hasSections() {
        return isAnyFilled(sections) || isAnyFilled(ofLevel13);
    }

    private static boolean isAnyFilled(List<StateSection> some) {
        return !some.stream().allMatch(StateSection::isEmpty);
    }

    private boolean hasCreators() {
        return !publishing.topics().creators().isEmpty() || !runs.creators().isEmpty();
    }

    /**
     * Reads the first byte of a written state.
     *
     * @throws IllegalArgumentException if no written state begins with it
     */
    static int readVersion(Reader in) {
        int version = in.tag();
        if (version < BEFORE_COMMANDS || version > WITH_LEVEL_13) {
            throw new IllegalArgumentException("a state of version " + version + "; known are 1 to " + WITH_LEVEL_13);
        }
        return version;
    }

    void write(Writer out, Instant wall) {
        sessions.write(out);
        locks.write(out);
        elections.write(out);
        locks.many().write(out);
        runs.write(out);
        publishing.write(out.instant(wall));
        locks.writeLeft(out);
        elections.writeLeft(out);
        if (hasCreators() || hasSections()) {
            publishing.topics().creators().write(publishing.topics().names(), out);
            runs.creators().write(runs.names(), out);
            out.tag(locks.contexts().isEmpty() ? 0 : 1);
        }
        locks.contexts().write(locks.all(), out);
        if (hasSections()) {
            sections.forEach(section -> section.write(out));
        }
        if (isAnyFilled(ofLevel13)) {
            ofLevel13.forEach(section -> section.write(out));
        }
    }

    /** Reads into empty tables. Returns the wall-clock time that was written with them. */
    Instant read(Reader in, int version) {
        sessions.read(in);
        locks.read(in);
        elections.read(in);
        locks.many().read(in, sessions, locks);
        runs.read(in);
        Instant wall = in.instant();
        publishing.read(in);
        locks.readLeft(in);
        elections.readLeft(in);
        boolean hasContexts = version == WITH_CONTEXTS;
        if (version >= WITH_CREATORS) {
            readCreators(in, version);
            hasContexts = in.flag("the holders' contexts");
        }
        if (hasContexts) {
            locks.contexts().read(locks.all(), in);
        }
        if (version >= WITH_SECTIONS) {
            readSections(in, version);
        }
        return wall;
    }

    private void readSections(Reader in, int version) {
        sections.forEach(section -> section.read(in));
        if (version == WITH_LEVEL_13) {
            ofLevel13.forEach(section -> section.read(in));
            if (!isAnyFilled(ofLevel13)) {
                throw Reader.malformed("nothing of feature level 13 in a state of version " + version);
            }
        } else if (!hasSections()) {
            throw Reader.malformed("nothing of feature level 12 in a state of version " + version);
        }
    }

    private void readCreators(Reader in, int version) {
        publishing.topics().creators().read(publishing.topics().names(), in);
        runs.creators().read(runs.names(), in);
        if (version == WITH_CREATORS && !hasCreators()) {
            throw Reader.malformed("no topic or job with a creator");
        }
    }
}
