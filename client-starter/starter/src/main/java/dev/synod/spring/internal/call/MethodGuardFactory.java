package dev.synod.spring.internal.call;

import java.lang.reflect.Method;

/** Creates the guard of a method from its annotation, and checks the annotation. */
public interface MethodGuardFactory {

    /**
     * Creates the guard of a method in its target class.
     *
     * @throws dev.synod.spring.aop.MisusedAnnotationException if the annotation cannot work on this method
     */
    MethodGuard of(Method method, Class<?> target);
}
