package dev.synod.coordination.state;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds the session that a command is about. The session learns the causal context that came with the command. */
record NamedSessions(SessionTable sessions, LockTable locks, ElectionTable elections, RunTable runs) {

    /** Returns the open session that a command names, itself or by a hold, candidate or run; empty if there is none. */
    Optional<SessionEntry> by(Command command) {
        return switch (command) {
            case Command.CloseSession(SessionId session) -> sessions.find(session);
            case Command.Publish publish -> sessions.find(publish.session());
            case Command.PublishOnce once -> sessions.find(once.publish().session());
            case Command.Acquire(var lock, var hold, var owner, var mode, var delay, var waiting, var attempt) ->
                named(owner, heldBy(lock, hold).filter(session -> session.isOwnOf(new HoldKey(lock, hold))));
            case Command.Release release -> heldBy(release.lock(), release.hold());
            case Command.AcquireTimed acquire -> locks.timed().asker(acquire);
            case Command.ShortenHold shorten -> heldBy(shorten.lock(), shorten.hold());
            case Command.ExpireHolds expire -> Optional.empty();
            case Command.EnterElection(var election, var candidate, var owner, var value, int priority) ->
                named(owner, elections.sessionOf(election, candidate)
                        .filter(session -> session.isOwnOf(new CandidateKey(election, candidate))));
            case Command.Withdraw withdraw -> elections.sessionOf(withdraw.election(), withdraw.candidate());
            case Command.AcquireMany acquire -> named(acquire.owner(), locks.many().find(acquire.hold())
                    .filter(MultiHoldEntry::ownsSession)
                    .map(MultiHoldEntry::session));
            case Command.ReleaseMany release -> locks.many().find(release.hold()).map(MultiHoldEntry::session);
            case Command.ClaimRun claim -> sessions.find(claim.session());
            case Command.UseNames use -> sessions.find(use.session());
            case Command.ReportKeys report -> sessions.find(report.session());
            case Command.WithSession opening -> Optional.empty(); // apply() finds it
            case Command.LeaveMany leave -> Optional.empty();
            case Command.FinishRun finish -> runs.sessionOf(finish.job(), finish.firing(), finish.token());
            case Command.AbandonRun abandon -> runs.sessionOf(abandon.job(), abandon.firing(), abandon.token());
            case Command.ClaimAgain again -> by(again.claim());
            case Command.FailRun fail -> by(fail.finish());
            case Command.OfRequest request -> Optional.empty();
            case Command.OpenSession open -> Optional.empty();
            case Command.ExpireSession expire -> Optional.empty();
            case Command.LeaveQueue leave -> Optional.empty();
            case Command.BreakLock breaking -> Optional.empty();
            case Command.LiftDelay lift -> Optional.empty();
            case Command.TransferLead transfer -> Optional.empty();
            case Command.PutCursor put -> Optional.empty();
            case Command.SetCursor set -> Optional.empty();
            case Command.ForgetCursor forget -> Optional.empty();
            case Command.ArchiveReached reached -> Optional.empty();
            case Command.KeepEvents keep -> Optional.empty();
            case Command.SetMemoryLimit set -> Optional.empty();
            case Command.DeleteTopic delete -> Optional.empty();
            case Command.DeleteJob delete -> Optional.empty();
            case Command.PauseJob pause -> Optional.empty();
            case Command.ResumeJob resume -> Optional.empty();
            case Command.WithContext knowing -> Optional.empty();
            case Command.NoteAdminRequest note -> Optional.empty();
            case Command.Forced forced -> Optional.empty();
            case Command.ByCaller asked -> by(asked.command());
        };
    }

    /**
     * Opens the session of a command, or finds it if the request is repeated, and applies the command in it.
     *
     * @param decide applies a command
     */
    Supplier<Outcome> apply(
            Command.WithSession asked, Transition transition, Function<Command, Supplier<Outcome>> decide) {
        Supplier<Outcome> opened = sessions.open(asked.open(), transition, new SessionViews(locks));
        if (transition.concerned().isEmpty()) {
            return opened; // refused
        }
        SessionEntry session = transition.concerned().get();
        sessions.hear(session, transition.told());
        Supplier<Outcome> outcome = decide.apply(in(session.id(), asked.command()));
        boolean isUnused = session.holds().isEmpty()
                && session.candidacies().isEmpty()
                && runs.claims(session.id()) == 0;
        if (isUnused && session.id().opened().equals(transition.position())) {
            sessions.remove(session);
            transition.forgetOpening();
        } else if (isUnused && !isUse(asked.command()) && !wasUsed(session)) {
            transition.end(session, EndReason.CLOSED);
        }
        return outcome;
    }

    /** A session that has released a hold may be known to its client, from another request with the same key. */
    private static boolean wasUsed(SessionEntry session) {
        return session.usedUp().size() > 0;
    }

    /** Returns the same command for this session. */
    static Command in(SessionId session, Command command) {
        var owner = new Owner.InSession(session);
        return switch (command) {
            case Command.Acquire(var lock, var hold, var other, var mode, var delay, var waiting, var attempt) ->
                new Command.Acquire(lock, hold, owner, mode, delay, waiting, attempt);
            case Command.AcquireMany(var hold, var other, var locks, var delay, var waiting, var attempt) ->
                new Command.AcquireMany(hold, owner, locks, delay, waiting, attempt);
            case Command.EnterElection(var election, var candidate, var other, var value, int priority) ->
                new Command.EnterElection(election, candidate, owner, value, priority);
            case Command.ClaimRun(var job, var firing, var other, var runner, int maxAttempts, var overlap) ->
                new Command.ClaimRun(job, firing, session, runner, maxAttempts, overlap);
            case Command leaving -> leaving;
        };
    }

    /**
     * Returns the outcome of a command in a session of the backup, which changes nothing; empty for any other command.
     * The old cluster may have given that session's locks to others, who still count on their time to live. So only
     * its expiry or an operator frees them.
     */
    Optional<Outcome> ofBackup(Command command, Transition transition) {
        // A hold with an end time is asked for again in the name of its session, also when that has ended.
        boolean mayBeOfBackup = sessions.hasAnyOfBackup() || command instanceof Command.AcquireTimed;
        if (!mayBeOfBackup || command instanceof Command.ByCaller || transition.isForced()) {
            return Optional.empty();
        }
        if (command instanceof Command.ShortenHold
                || (command instanceof Command.Release release
                        && locks.timed().has(new HoldKey(release.lock(), release.hold())))) {
            return Optional.empty(); // no session's end frees a hold with an end time, so its holder must be able to
        }
        return by(command).map(SessionEntry::id).filter(sessions::isOfBackup).map(session -> {
            if (command instanceof Command.FinishRun
                    || command instanceof Command.AbandonRun
                    || command instanceof Command.FailRun) {
                return new Outcome.StaleToken(Optional.empty());
            }
            boolean ends = command instanceof Command.CloseSession
                    || command instanceof Command.Release
                    || command instanceof Command.ReleaseMany
                    || command instanceof Command.Withdraw;
            return ends ? new Outcome.Done() : new Outcome.SessionOfBackup(session);
        });
    }

    /** Returns why a caller may not send a command; empty if it may. */
    Optional<Outcome> refusal(Command.ByCaller asked) {
        Optional<SessionEntry> others = ofAnother(asked);
        if (asked.command() instanceof Command.Creates creates && creates.owner() instanceof Owner.OwnSession) {
            // A repeated request returns the first one's fencing token, which no other caller may get.
            return others.map(session -> new Outcome.Conflict("another caller uses this name. Choose another name"));
        }
        // If nobody is known to have opened a session, the right to its process is enough to use it. The server has
        // checked that right already, because the command names the session.
        return others.filter(session -> session.caller().isPresent() || !isUse(asked.command()))
                .filter(session -> !isForced(asked))
                .map(session -> new Outcome.NotOwner(session.id(), session.caller()));
    }

    /** Returns whether a command names a session to add something to it. */
    private static boolean isUse(Command command) {
        return command instanceof Command.Creates
                || command instanceof Command.AcquireTimed
                || command instanceof Command.ClaimRun
                || command instanceof Command.ClaimAgain
                || command instanceof Command.UseNames
                || command instanceof Command.ReportKeys
                || command instanceof Command.Publish
                || command instanceof Command.PublishOnce;
    }

    /** Returns whether a command changes something in the session of another caller, and may do that. */
    boolean isForced(Command.ByCaller asked) {
        return asked.permitted().isPresent() && ofAnother(asked).map(SessionEntry::id).equals(asked.permitted());
    }

    private Optional<SessionEntry> ofAnother(Command.ByCaller asked) {
        return by(asked.command()).filter(session -> !session.caller().equals(Optional.of(asked.caller())));
    }

    private Optional<SessionEntry> named(Owner owner, Optional<SessionEntry> own) {
        return switch (owner) {
            case Owner.InSession(SessionId session) -> sessions.find(session);
            case Owner.OwnSession alone -> own;
        };
    }

    private Optional<SessionEntry> heldBy(LockName lock, HoldName hold) {
        return locks.findSingle(new HoldKey(lock, hold)).map(place -> locks.timed().sessionOf(place.entry()));
    }
}
