package dev.synod.spring.aop;

import java.lang.reflect.Method;

/** Creates the guard of a method from its annotation, and checks the annotation. */
public interface MethodGuardFactory {

    /**
     * Creates the guard of a method in its target class.
     *
     * @throws MisusedAnnotationException if the annotation cannot work on this method
     */
    MethodGuard of(Method method, Class<?> target);
}
