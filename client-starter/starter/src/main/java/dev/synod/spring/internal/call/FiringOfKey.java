package dev.synod.spring.internal.call;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * The firing for which a partitioned method is called, as the call's inner annotations see it.
 *
 * @param name of the key and the method together
 * @param isResumed whether an earlier call for this firing may have committed
 * @param onConfirmed takes an action for the moment when no owner can call this firing any more
 */
public record FiringOfKey(String name, Instant firing, boolean isResumed, Consumer<Runnable> onConfirmed) {

    private static final String ATTRIBUTE = FiringOfKey.class.getName();

    /** Marks the failure of a call that an earlier owner has kept from beginning. Its firing stays due. */
    public interface HeldUp {}

    /** Empty if the call is for no stored firing of a key. */
    public static Optional<FiringOfKey> of(MethodInvocation call) {
        return Optional.ofNullable((FiringOfKey) ((ProxyMethodInvocation) call).getUserAttribute(ATTRIBUTE));
    }

    public void attachTo(MethodInvocation call) {
        ((ProxyMethodInvocation) call).setUserAttribute(ATTRIBUTE, this);
    }
}
