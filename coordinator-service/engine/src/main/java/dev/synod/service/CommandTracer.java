package dev.synod.service;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.node.port.Answer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Sees each command that a request submits, and its answer. Called in the request's thread. */
public interface CommandTracer {

    CommandTracer NONE = command -> answer -> {};

    /** Notes that a command will now be submitted. The result gets the answer when it is there. */
    Consumer<CompletableFuture<Answer<Outcome>>> begin(Command command);
}
