package dev.synod.spring.boot;

import dev.synod.spring.internal.schedule.Runner;
import dev.synod.spring.internal.schedule.SpringScheduling;
import dev.synod.spring.internal.wiring.ReadyLifecycle;

/** Starts the runner after the elections and groups that its calls need, and stops it before them. */
final class RunnerLifecycle extends ReadyLifecycle {

    private final Runner runner;
    private final SpringScheduling spring;
    private final SynodSchedulingProperties settings;

    RunnerLifecycle(Runner runner, SpringScheduling spring, SynodSchedulingProperties settings) {
        super(LeadershipLifecycle.PHASE + 2);
        this.runner = runner;
        this.spring = spring;
        this.settings = settings;
    }

    @Override
    protected void prepare() {
        runner.start(settings.concurrency());
    }

    @Override
    protected void join() {
        spring.requireInPlace();
        runner.watch();
    }

    @Override
    protected void leave() {
        runner.stop();
    }
}
