package dev.synod.spring.container;

import java.net.URI;
import java.time.Duration;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;

/** A cluster of one node in a container. With {@code @ServiceConnection}, the application connects to it. */
public class SynodContainer extends GenericContainer<SynodContainer> {

    static final String IMAGE = "synod/coordinator";

    private static final int API = 7171;
    /** The port of the health endpoint, if the coordinator listens on more than loopback. */
    private static final int OPERATIONS = 7173;
    /** The start usually takes seconds, but longer on a busy machine. */
    private static final Duration START = Duration.ofMinutes(2);

    public SynodContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /**
     * Creates a container from an image.
     *
     * @param image {@code synod/coordinator}, or one that is declared {@code asCompatibleSubstituteFor} it
     */
    @SuppressWarnings("this-escape") // only Testcontainers' own setters are called
    public SynodContainer(DockerImageName image) {
        super(image);
        image.assertCompatibleWith(DockerImageName.parse(IMAGE));
        withExposedPorts(API, OPERATIONS);
        withCommand("server");
        withEnv("SYNOD_CLUSTER_ALONE", "true");
        // Listen on all interfaces, since loopback is only reachable inside the container. Security is open: every
        // caller of the mapped port may do everything, which is fine for a test.
        withEnv("SERVER_ADDRESS", "0.0.0.0");
        withEnv("SYNOD_SECURITY_OPEN", "true");
        waitingFor(Wait.forHttp("/actuator/health/readiness").forPort(OPERATIONS).withStartupTimeout(START));
    }

    /** The address of the API, as seen from outside the container. */
    public URI endpoint() {
        return URI.create("http://" + getHost() + ":" + getMappedPort(API));
    }
}
