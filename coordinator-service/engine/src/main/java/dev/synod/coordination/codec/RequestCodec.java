package dev.synod.coordination.codec;

import dev.synod.coordination.RequestView;
import dev.synod.coordination.RequestView.Asked;
import dev.synod.coordination.RequestView.Force;
import dev.synod.coordination.RequestView.Retry;

/** Writes and reads the requests for runs: in commands, in the state and in events. */
public final class RequestCodec {

    private RequestCodec() {}

    public static void write(RequestView request, Writer out) {
        out.text(request.job().text()).instant(request.firing());
        out.number(request.position().number()).instant(request.at());
        switch (request.origin()) {
            case Asked asked -> write(asked, out.tag(0));
            case Retry(int number, var pause) -> out.tag(1).number(number).duration(pause);
        }
    }

    public static RequestView read(Reader in) {
        return new RequestView(
                Parts.job(in),
                in.instant(),
                Parts.position(in),
                in.instant(),
                in.flag("a retry") ? new Retry(in.count(), in.duration()) : asked(in));
    }

    static void write(Asked asked, Writer out) {
        out.text(asked.by()).optional(asked.reason(), Writer::text).optional(asked.key(), Writer::text);
        write(asked.force(), out);
    }

    static Asked asked(Reader in) {
        return new Asked(in.text(), in.optional(Reader::text), in.optional(Reader::text), force(in));
    }

    static void write(Force force, Writer out) {
        out.tag(force == Force.YES ? 1 : 0);
    }

    static Force force(Reader in) {
        return in.flag("force") ? Force.YES : Force.NO;
    }
}
