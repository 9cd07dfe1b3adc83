package dev.synod.spring.boot;

import dev.synod.spring.internal.transaction.UnsynchronizedTransactions;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/** Stops the start if locks and events could not wait for the end of a transaction. */
final class SynchronizationCheck implements SmartInitializingSingleton {

    private final ConfigurableListableBeanFactory beans;

    SynchronizationCheck(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Creates no manager that is lazy. */
    @Override
    public void afterSingletonsInstantiated() {
        for (var name : beans.getBeanNamesForType(AbstractPlatformTransactionManager.class, false, false)) {
            var bean = beans.getSingleton(name);
            var target = bean == null ? null : AopProxyUtils.getSingletonTarget(bean);
            if ((target == null ? bean : target) instanceof AbstractPlatformTransactionManager manager
                    && UnsynchronizedTransactions.areBegunBy(manager)) {
                throw new InvalidSettingException(
                        "the transaction manager " + name + " has SYNCHRONIZATION_NEVER, so nobody is told when its"
                                + " transactions end, and locks and events cannot wait for that",
                        UnsynchronizedTransactions.REMEDY);
            }
        }
    }
}
