package dev.synod.spring.internal.wiring;

import java.util.List;

/** A bean that enters elections when the application is ready. The start stops if another application uses one. */
public interface ElectionUser {

    /** The names of its elections. */
    List<String> elections();
}
