package dev.synod.client.rest;

import dev.synod.api.CommandAnswers;
import dev.synod.api.CommandsRequest;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.client.internal.json.PlainJson;
import dev.synod.client.rest.Endpoint.Origin;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.util.RawValue;

/** Writes a {@link CommandsRequest}, and reads its {@link CommandAnswers}. */
final class CommandsJson {

    private CommandsJson() {}

    static String command(ApiRequest request, Origin origin) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("method", request.method().name());
        fields.put("path", request.target());
        origin.context().ifPresent(context -> fields.put("context", context));
        request.idempotencyKey().ifPresent(key -> fields.put("idempotencyKey", key));
        origin.trace().ifPresent(parent -> fields.put("traceparent", parent));
        request.body().ifPresent(body -> fields.put("body", new RawValue(body)));
        return PlainJson.write(fields);
    }

    /** @param commands results of {@link #command} */
    static ApiRequest request(List<String> commands, Duration timeout) {
        return new ApiRequest(
                ApiRequest.Method.POST,
                CommandsRequest.PATH,
                List.of(),
                Optional.of("{\"commands\":[" + String.join(",", commands) + "]}"),
                Optional.empty(),
                Duration.ZERO,
                timeout,
                Duration.ZERO);
    }

    /** Returns the answer to such a request with the answers in it; without any if it is not Synod's success. */
    static HttpAnswer withCommands(HttpAnswer whole) {
        if (!whole.isSuccess()) {
            return whole;
        }
        try {
            var read = ApiRecords.read(PlainJson.read(whole.body()), CommandAnswers.class).answers();
            return read == null || read.contains(null)
                    ? whole
                    : whole.with(read.stream().map(one -> answer(one, whole)).toList());
        } catch (JacksonException | IllegalArgumentException foreign) {
            return whole;
        }
    }

    private static HttpAnswer answer(CommandAnswers.Item item, HttpAnswer whole) {
        return new HttpAnswer(
                item.status(),
                item.status() < 300 ? "" : PlainJson.write(item.body()),
                item.position().map(OptionalLong::of).orElse(OptionalLong.empty()),
                whole.firstPositions(),
                item.context(),
                item.retryAfter().map(String::valueOf),
                Optional.ofNullable(item.body()),
                List.of());
    }
}
