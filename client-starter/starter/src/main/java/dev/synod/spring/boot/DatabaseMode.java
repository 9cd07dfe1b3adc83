package dev.synod.spring.boot;

import dev.synod.client.SessionKeeper;
import dev.synod.client.SynodClient;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** What synod-spring-boot-starter-database gives the starter, which does not depend on it. Not for applications. */
public interface DatabaseMode {

    /** Whether the database runs inside this process, so that an instance on another machine has another one. */
    boolean isInProcess();

    /**
     * Joins the log in the database.
     *
     * @param cluster makes the client for the cluster that continues a sealed log
     * @throws InvalidSettingException if the database cannot keep the log
     */
    SynodClient connect(Supplier<SynodClient> cluster);

    /** Names the session that must end if the database loses commits, and whose running work delays the close. */
    void serve(SessionKeeper keeper);

    /**
     * Returns why the log lacks the newest feature level, and the remedy. Empty if it has that level, or has not been
     * read. If a setting asks for the level, this waits at most so long for the raise.
     */
    Optional<String> levelObstacle(Duration wait);
}
