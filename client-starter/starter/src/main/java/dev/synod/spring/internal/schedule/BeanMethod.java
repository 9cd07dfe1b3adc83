package dev.synod.spring.internal.schedule;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;

/** A method of one bean. Several beans of a class have separate work. */
record BeanMethod(Target target, Method method) {

    /** The object behind a bean's proxies. Its class may define another equality. */
    record Target(@Nullable Object object) {

        static Target of(@Nullable Object bean) {
            var inner = bean == null ? null : AopProxyUtils.getSingletonTarget(bean);
            return inner == null ? new Target(bean) : of(inner);
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object other) {
            return other instanceof Target target && target.object == object;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(object);
        }
    }
}
