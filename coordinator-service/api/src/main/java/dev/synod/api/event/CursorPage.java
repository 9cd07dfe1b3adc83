package dev.synod.api.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * One page of the cursors of all topics, by topic and consumer. It has all cursors of each of its topics.
 *
 * @param next the value of {@code after} for the next page; absent on the last page
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record CursorPage(List<Cursor> consumers, Optional<String> next) {}
