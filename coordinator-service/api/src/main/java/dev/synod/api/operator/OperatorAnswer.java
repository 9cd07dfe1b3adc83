package dev.synod.api.operator;

import java.util.Optional;

/**
 * The success of an {@link OperatorRequest}.
 *
 * @param json its body as maps, lists, texts, numbers and booleans; empty if it has none
 * @param position of the state on which it is based
 */
public record OperatorAnswer(Optional<Object> json, long position) {}
