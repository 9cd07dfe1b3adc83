package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.CommandsRequest;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** As {@link RequestFuzzTest}, for the body of a request with many commands. Each of them is answered in words. */
final class CommandsFuzzTest extends RequestFuzzTest {

    @Override
    protected Map<String, byte[]> seeds() {
        var locks = CommandsTest.body(
                CommandsTest.put("a", "b", "'session':'mine@3'"),
                CommandsTest.put("a", "c", "'session':'mine@3','queue':true,'wait':'0s'"),
                "{'method':'DELETE','path':'/v1/locks/a/holds/b?fencingToken=4','context':'lamport=1;synod=1'}");
        var events = CommandsTest.body(
                "{'method':'POST','path':'/v1/topics/t/events','idempotencyKey':'k','traceparent':'00-1-2-01',"
                        + "'body':[{'session':'mine@3','type':'a','data':{'x':[1.50,null,'\u00e4']}}]}",
                "{'method':'POST','path':'/v1/topics/t/batches','body':{'session':'mine@3','source':'s','number':1,"
                        + "'mark':'m','events':[{'type':'t'}]}}");
        return Map.of("locks", locks.getBytes(UTF_8), "events", events.getBytes(UTF_8));
    }

    @Override
    protected Verdict read(byte[] input) {
        var body = new String(input, ISO_8859_1);
        return check("POST " + CommandsRequest.PATH, "Content-Type: application/json\r\n", body);
    }

    @Override
    void checkSuccess(String body) {
        assertThat(JsonMapper.shared().readTree(body.getBytes(ISO_8859_1)).path("answers"))
                .isNotEmpty()
                .allSatisfy(one -> {
                    int status = one.path("status").intValue();
                    assertThat(status).isNotEqualTo(500);
                    assertThat(status < 400 ? one.has("position") : one.path("body").has("detail")).isTrue();
                });
    }
}
