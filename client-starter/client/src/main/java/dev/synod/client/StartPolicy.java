package dev.synod.client;

/** What an application does at start-up if it has no session yet. */
public enum StartPolicy {
    /** It waits, and fails if there is no session in time. */
    REQUIRED,
    /** It waits, and then continues without a session. The session is opened as soon as Synod answers. */
    WAIT,
    /** It does not wait. The session is opened in the background. */
    LAZY
}
