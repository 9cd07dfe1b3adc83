package dev.synod.server.rest.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an endpoint whose answer can take megabytes, or milliseconds of the node's loop. An instance serves only a few
 * such requests at once. The others wait for up to 2 s, and then get 503 {@code overloaded}.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface LargeRead {

    /** How many requests of this endpoint are served at once. A slow client must leave, unless it is only one. */
    int atOnce() default 4;
}
