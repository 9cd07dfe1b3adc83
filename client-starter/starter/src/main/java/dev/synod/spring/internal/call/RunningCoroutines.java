package dev.synod.spring.internal.call;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import org.jspecify.annotations.Nullable;

/**
 * Counts the coroutines of a suspending function as {@link RunningCode} until their jobs have completed. Spring starts
 * them without a parent, and shows their jobs to nobody. But it gives them the caller's context, whose elements see
 * each coroutine before it runs. Loaded only for suspending functions.
 */
final class RunningCoroutines extends AbstractCoroutineContextElement implements ThreadContextElement<Unit> {

    private final RunningCode code;
    private final Set<Job> jobs = ConcurrentHashMap.newKeySet();

    private RunningCoroutines(RunningCode code) {
        super(new Key<RunningCoroutines>() {}); // with a shared key, an inner call would replace this element
        this.code = code;
    }

    /** Changes the last argument of a call, which is the caller's continuation. */
    static void count(@Nullable Object[] arguments, RunningCode code) {
        int last = arguments.length - 1;
        if (arguments[last] instanceof Continuation<?> caller) {
            arguments[last] = new InContext(caller, caller.getContext().plus(new RunningCoroutines(code)));
        }
    }

    @Override
    public Unit updateThreadContext(CoroutineContext context) {
        var job = context.get(Job.Key);
        if (job != null && jobs.add(job)) {
            code.begin();
            job.invokeOnCompletion(cause -> {
                jobs.remove(job);
                code.end();
                return Unit.INSTANCE;
            });
        }
        return Unit.INSTANCE;
    }

    @Override
    public void restoreThreadContext(CoroutineContext context, Unit before) {
        // The thread was not changed.
    }

    private record InContext(Continuation<?> caller, CoroutineContext getContext) implements Continuation<Object> {

        @Override
        public void resumeWith(Object result) {
            caller.resumeWith(result);
        }
    }
}
