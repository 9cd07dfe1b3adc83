package dev.synod.spring.database;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Marks the {@code DataSource} from which Synod takes the connections for its log: one for good, and a second while it
 * stores a snapshot. It needs no pool. Give a further bean {@code defaultCandidate = false}, so that Spring Boot still
 * configures its own.
 */
@Target({ElementType.METHOD, ElementType.PARAMETER, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Qualifier
public @interface SynodDataSource {}
