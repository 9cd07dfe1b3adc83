package dev.synod.spring.internal.wiring;

import dev.synod.client.SynodClient;
import dev.synod.client.internal.SessionKeeper;
import java.util.function.Supplier;

/** What synod-spring-boot-starter-database gives the starter, which does not depend on it. Not for applications. */
public interface DatabaseMode {

    /** Which instances can share a database. */
    enum Reach {
        /** It is in memory: no other. */
        PROCESS,
        /** It is a file: those on this machine. */
        MACHINE,
        /** All. */
        NETWORK
    }

    Reach reach();

    /**
     * Joins the log in the database.
     *
     * @param cluster makes the client for the cluster that continues a sealed log
     * @throws dev.synod.spring.boot.InvalidSettingException if the database cannot keep the log
     */
    SynodClient connect(Supplier<SynodClient> cluster);

    /** Names the session that must end if the database loses commits, and whose running work delays the close. */
    void serve(SessionKeeper keeper);
}
