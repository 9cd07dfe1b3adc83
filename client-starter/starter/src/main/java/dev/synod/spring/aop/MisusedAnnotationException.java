package dev.synod.spring.aop;

import java.lang.reflect.Method;

/** Thrown at start-up if an annotation cannot work on its method. Says what is wrong and what to change. */
public final class MisusedAnnotationException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final String problem;
    private final String remedy;

    public MisusedAnnotationException(Method method, String problem, String remedy) {
        this(named(method), problem, remedy);
    }

    public MisusedAnnotationException(String annotated, String problem, String remedy) {
        super(annotated + " " + problem + ". " + remedy);
        this.problem = annotated + " " + problem + ".";
        this.remedy = remedy;
    }

    public static String named(Method method) {
        return method.getDeclaringClass().getName() + "." + method.getName() + "()";
    }

    /** What is wrong, as a sentence. */
    public String problem() {
        return problem;
    }

    /** What to change, as a sentence. */
    public String remedy() {
        return remedy;
    }
}
