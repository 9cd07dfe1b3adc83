package dev.synod.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests get the last places. */
class RequestPriorityTest {

    @ParameterizedTest
    @CsvSource({
        "GET, /actuator/health/liveness, '', OPERATING",
        "GET, /actuator/health, '', OPERATING",
        "GET, /actuator/prometheus, '', OPERATING",
        "GET, /actuator/info, '', OPERATING",
        "GET, /actuator/nothing, '', ORDINARY",
        "GET, /%761/openapi.json, '', ORDINARY",
        "GET, /dashboard/lib/d3.js, '', ORDINARY",
        "GET, /swagger-ui/explanation, '', ORDINARY",
        "DELETE, /nothing, '', ORDINARY",
        "GET, '', '', ORDINARY",
        "GET, /v1/clusters, '', ORDINARY",
        "PUT, /v1/locks/a/holds/transfer, '', ORDINARY",
        "GET, /v1/cluster, '', OPERATING",
        "POST, /v1/cluster/members, '', OPERATING",
        "POST, /v1/elections/e/transfer, '', OPERATING",
        "GET, /v1/problems, '', OPERATING",
        "GET, /v1/locks/a/explanation, '', OPERATING",
        "PUT, /v1/locks/a/holds/explanation, '', ORDINARY",
        "POST, /v1/sessions/a@1/keep-alive, '', KEEPING",
        "POST, /v1/locks/a/holds/b/renew, '', KEEPING",
        "POST, /v1/jobs/a/runs/b/outcome, '', KEEPING",
        "DELETE, /v1/locks/a/holds/b, '', KEEPING",
        "PUT, /v1/locks/a/holds/b, '', ORDINARY",
        "PUT, /v1/locks/a/holds/renew, '', ORDINARY",
        "GET, /v1/topics/a/events, after=1, ORDINARY",
        "GET, /v1/topics/a/events, after=1&wait=60s, WAITING",
        "GET, /v1/elections/a/stream, '', WAITING"
    })
    void followsFromTheFirstLine(String method, String path, String query, RequestPriority priority) {
        assertThat(RequestPriority.of(method, path, query)).isEqualTo(priority);
    }

    @Test
    void leavesPlacesToTheMoreImportantOnes() {
        int before = 0;
        for (var each : RequestPriority.values()) {
            assertThat(each.share(32)).isGreaterThan(before);
            before = each.share(32);
        }
        assertThat(before).isEqualTo(32);
    }
}
