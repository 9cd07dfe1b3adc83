package dev.synod.service.explanation;

import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import java.time.Instant;

/** The commands that explanations and problems recommend. */
final class Remedies {

    private static final String REASON = " --reason '...'";

    private Remedies() {}

    static String breakLock(LockName lock) {
        return "synod locks break " + lock + REASON;
    }

    static String transfer(ElectionName election, String candidate) {
        return "synod elections transfer " + election + " " + candidate + REASON;
    }

    static String run(JobName job, Instant firing) {
        return "synod jobs run " + job + " --firing " + firing;
    }

    static String startOrForget(JobName job) {
        return "Start an instance of its application. If the job was removed on purpose: synod jobs forget " + job;
    }

    static String resume(JobName job) {
        return "synod resume " + job;
    }
}
