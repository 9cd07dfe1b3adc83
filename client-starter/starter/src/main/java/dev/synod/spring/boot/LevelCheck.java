package dev.synod.spring.boot;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stops the start if the application uses something that needs feature level 13 while a lower one is in force. It asks
 * right after the session is opened. If nobody answers then, the requests that need the level are refused later. Not
 * for applications.
 */
public final class LevelCheck extends PhasedLifecycle {

    static final int NEEDED = 13;

    private final Supplier<Optional<String>> obstacle;
    private volatile Optional<String> needy = Optional.empty();

    /** @param obstacle why the level is not in force, and the remedy; empty if it is, or if nobody tells */
    LevelCheck(Supplier<Optional<String>> obstacle) {
        super(SessionLifecycle.PHASE + 1);
        this.obstacle = obstacle;
    }

    /**
     * Notes that something needs the level. After the start, it asks at once.
     *
     * @param what such as {@code timeout of @OncePerCluster on Billing.settle}
     * @throws InvalidSettingException if the level is not in force
     */
    public void require(String what) {
        needy = Optional.of(what);
        if (isRunning()) {
            check(what);
        }
    }

    @Override
    protected void begin() {
        needy.ifPresent(this::check);
    }

    private void check(String what) {
        obstacle.get().ifPresent(why -> {
            throw new InvalidSettingException(what + " needs feature level " + NEEDED, why);
        });
    }

    @Override
    protected void end() {
        // It holds nothing.
    }
}
