package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The init container runs at each start of its pod, so its script decides by the volume whether to restore. */
class RestoreScriptTest {

    private static final String SCRIPT = Manifests.read(
                    Chart.rendered("three-voters", Chart.values("clusterId=b restore.claim=a restore.file=a")))
            .voter()
            .getInitContainers()
            .getFirst()
            .getCommand()
            .get(2);

    @TempDir
    private Path volume;

    @ParameterizedTest
    @CsvSource({
        "0, lost+found/none, '', true",
        "3, lost+found/none, '', false",
        "0, in-use, '', true",
        "0, identity, stage=restoring, true",
        "0, identity, stage=founded, false",
        "0, damaged-1/identity, stage=founded, false"
    })
    void onlyAFoundersEmptyOrHalfRestoredVolumeIsFilled(int pod, String file, String text, boolean restores)
            throws Exception {
        Chart.write(volume.resolve(file), text + "\n");
        var script = SCRIPT.replace("$$", "$") // as Kubernetes does
                .replace("/var/lib/synod", "'" + volume + "'")
                .replace("exec synod", "exec echo");

        var said = new Program("sh").run("-ec", "POD_NAME=synod-" + pod + "\n" + script);

        assertThat(said.startsWith("restore")).as(said).isEqualTo(restores);
    }
}
