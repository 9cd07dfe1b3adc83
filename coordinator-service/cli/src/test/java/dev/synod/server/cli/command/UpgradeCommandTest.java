package dev.synod.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Cluster;
import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code synod upgrade} says, from the levels of three members in a cluster of level 1. */
class UpgradeCommandTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1    | 1    | 1 | No member supports a higher level. To upgrade, start the new release
            2    | 1    | 1 | Next, start the new release on node 2, 3, one after the other.
            2    | 2    | 2 | All members support level 2. Finish the upgrade with: synod upgrade --finish
            2    | null | 2 | This instance does not know the release of node 2.
            """)
    void saysWhatToDoNext(String first, String second, String third, String next) throws IOException {
        var cluster = new HttpReply(200, """
                {"clusterId": "synod", "level": 1, "members": [
                  {"id": 1, "role": "voter", "state": "presiding", "release": "a", "level": %s},
                  {"id": 2, "role": "voter", "state": "following", "release": "b", "level": %s},
                  {"id": 3, "role": "voter", "state": "following", "release": "c", "level": %s}]}"""
                .formatted(first, second, third)).as(Cluster.class);

        assertThat(UpgradeCommand.page(cluster)).contains("cluster synod, feature level 1").contains(next);
    }
}
