package dev.synod.server.rest.http;

import dev.synod.api.ProblemType;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Documents an endpoint's answers in the OpenAPI document, and sets its success status. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ApiOperation {

    /** What the request does, in whole sentences. */
    String description();

    /** HTTP status of success. */
    int status() default 200;

    /** Type of the body on success; {@code Void} if there is none. */
    Class<?> body() default Void.class;

    /** Whether it may be one of many commands in a request. The endpoint must return a {@code Deferred}. */
    boolean isCommand() default false;

    /** In bytes. */
    int largestBody() default HttpProblems.LARGEST_BODY;

    /** What the cluster must have for an answer. */
    Requirement requires() default Requirement.QUORUM;

    /** What an endpoint needs to answer. */
    enum Requirement {
        QUORUM,
        NOTHING
    }

    /** The problems of this endpoint, besides those that every endpoint can return. */
    ProblemType[] problems() default {};
}
