package dev.synod.server.security;

/** A caller that has proved who it is, and how a request that lasts finds out that this no longer holds. */
public record Authenticated(Caller caller, Permission permission) {}
