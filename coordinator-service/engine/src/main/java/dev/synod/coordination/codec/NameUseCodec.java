package dev.synod.coordination.codec;

import dev.synod.coordination.Command.UseNames;
import dev.synod.coordination.NameUse;
import java.util.ArrayList;
import java.util.List;

/** Writes and reads the uses of names, in commands and in the state. */
public final class NameUseCodec {

    /** The tag of a kind is its index. */
    private static final List<NameUse.Kind> KINDS = List.of(
            NameUse.Kind.JOB,
            NameUse.Kind.ELECTION,
            NameUse.Kind.LOCK,
            NameUse.Kind.SCHEDULE,
            NameUse.Kind.UNSCHEDULED,
            NameUse.Kind.CUMULATIVE);

    private NameUseCodec() {}

    public static Writer write(NameUse use, Writer out) {
        return out.tag(KINDS.indexOf(use.kind())).text(use.name()).text(use.value());
    }

    public static NameUse read(Reader in) {
        int kind = in.tag();
        if (kind < 0 || kind >= KINDS.size()) {
            throw Reader.malformed("no kind of name has the number " + kind);
        }
        return new NameUse(KINDS.get(kind), in.text(), in.text());
    }

    static void write(UseNames command, Writer out) {
        Parts.write(command.session(), out);
        out.number(command.uses().size());
        command.uses().forEach(use -> write(use, out));
    }

    static List<NameUse> readAll(Reader in) {
        int count = in.count();
        var uses = new ArrayList<NameUse>();
        for (int i = 0; i < count; i++) {
            uses.add(read(in));
        }
        return uses;
    }
}
