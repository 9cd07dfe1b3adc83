package dev.synod.api.event;

import java.util.List;

/**
 * The cursors of a topic.
 *
 * @param consumers all of them, by name
 */
public record CursorList(List<Cursor> consumers) {}
