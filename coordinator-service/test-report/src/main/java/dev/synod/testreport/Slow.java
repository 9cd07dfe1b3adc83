package dev.synod.testreport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Gives the reason why a test class that takes more than 60 s is in the default build. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Slow {

    /** Returns the reason in one line: what only this class tests. */
    String value();
}
