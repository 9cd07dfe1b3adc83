package dev.synod.coordination.codec;

import dev.synod.coordination.Command.ReportKeys;
import dev.synod.coordination.KeyReport;
import dev.synod.coordination.name.FencingToken;
import java.util.ArrayList;
import java.util.List;

/** Writes and reads the command with the reports of a key's owner. */
final class KeyReportCodec {

    /** The tag of a stage is its index. */
    private static final List<KeyReport.Stage> STAGES =
            List.of(KeyReport.Stage.TAKEN, KeyReport.Stage.DUE, KeyReport.Stage.DONE);

    private KeyReportCodec() {}

    static void write(ReportKeys command, Writer out) {
        Parts.write(command.session(), out);
        out.text(command.group()).text(command.method().text()).text(command.schedule());
        out.number(command.reports().size());
        for (KeyReport report : command.reports()) {
            out.text(report.key()).number(report.token().number()).instant(report.firing());
            out.tag(STAGES.indexOf(report.stage()));
            out.optional(report.missed(), Writer::text).optional(report.failure(), Writer::text);
        }
    }

    static ReportKeys read(Reader in) {
        var session = Parts.session(in);
        String group = in.text();
        var method = Parts.job(in);
        String schedule = in.text();
        var reports = new ArrayList<KeyReport>();
        for (int left = in.count(); left > 0; left--) {
            reports.add(new KeyReport(
                    in.text(),
                    new FencingToken(in.number()),
                    in.instant(),
                    stage(in.tag()),
                    in.optional(Reader::text),
                    in.optional(Reader::text)));
        }
        return new ReportKeys(session, group, method, schedule, reports);
    }

    private static KeyReport.Stage stage(int tag) {
        if (tag < 0 || tag >= STAGES.size()) {
            throw Reader.malformed("no stage of a firing has the number " + tag);
        }
        return STAGES.get(tag);
    }
}
