package dev.synod.api.event;

/**
 * What a request has done with dead letters.
 *
 * @param letters how many no longer wait because of it; 0 if somebody else was first
 */
public record SettledLetters(int letters) {}
