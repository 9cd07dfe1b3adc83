package dev.synod.server.wiring;

import dev.synod.node.Node;
import dev.synod.node.NodeLoop;
import dev.synod.node.port.Journal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeRelease;
import dev.synod.node.port.RandomSource;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.TraceListener;
import dev.synod.server.archive.CircuitBreakerArchive;
import dev.synod.server.journal.FileJournal;
import dev.synod.server.journal.storage.DamagedJournalException;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.ops.ClusterHealth;
import dev.synod.server.ops.CounterMetrics;
import dev.synod.server.ops.DuplicateProblems;
import dev.synod.server.ops.GrownClusterProblems;
import dev.synod.server.ops.LoopHealth;
import dev.synod.server.ops.LostJournalProblems;
import dev.synod.server.ops.MemberProblems;
import dev.synod.server.ops.RefusalProblems;
import dev.synod.server.ops.StatusMetrics;
import dev.synod.server.ops.StatusReporter;
import dev.synod.server.ops.StorageHealth;
import dev.synod.server.ops.UnreachedMemberProblems;
import dev.synod.server.ops.UnstablePeerProblems;
import dev.synod.server.ops.VotingHealth;
import dev.synod.server.security.ApiSecurityConfiguration;
import dev.synod.server.transport.PeerAddress;
import dev.synod.service.ClusterSettings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The beans of a node, in the order of their dependencies. Component scans skip this class, because tests of the
 * REST API replace the node.
 */
@Conditional(SharedLogBeans.WithoutDatabase.class)
@Import(ArchiveBeans.class)
class NodeBeans {

    /**
     * Opens the journal. The settings may name another node than the one that really starts here: see {@link
     * OpenedJournal}.
     */
    @Bean
    OpenedJournal storage(@Qualifier("plan") NodeConfiguration settled) {
        return OpenedJournal.open(settled);
    }

    @Bean(destroyMethod = "") // NodeLifecycle closes it, after the loop that uses it
    Journal journal(OpenedJournal opened) {
        return opened.journal();
    }

    @Bean(destroyMethod = "")
    PeerTransport peers(OpenedJournal opened, Environment environment, SslBundles bundles) {
        ApiAddress.refuseAnyAuthority(environment, bundles); // here, since no port is open yet
        var peer = Binder.get(environment).bindOrCreate("synod.peer", SynodServerProperties.Peer.class);
        var release = InstanceBeans.release(environment);
        var peers = new PeerTransport(opened.plan(), PeerCertificates.of(peer, bundles), release);
        if (environment.containsProperty(ApiSecurityConfiguration.FILE)) {
            peers.requireCallers();
        }
        return peers;
    }

    @Bean
    InstanceBeans.Identity identity(OpenedJournal opened) {
        var plan = opened.plan();
        var directory = Optional.of(plan.directory()).filter(any -> hasDirectory(plan));
        return new InstanceBeans.Identity(plan.self(), plan.clusterId(), directory);
    }

    @Bean
    NodeClock clock() {
        return NodeClock.MACHINE;
    }

    /** Seeded by the machine, so that nodes do not start elections at the same time. */
    private static RandomSource randomSource() {
        var random = RandomGenerator.of("L64X128MixRandom");
        return random::nextLong;
    }

    @Bean
    NodePorts ports(
            OpenedJournal opened,
            PeerTransport peers,
            NodeClock clock,
            BackgroundExecutor background,
            Environment environment) {
        var directory = environment.getProperty("synod.trace.directory");
        var trace = directory == null ? TraceListener.NONE : TraceFile.in(Path.of(directory), opened.plan().settings());
        return new NodePorts(opened.journal(), peers, clock, randomSource(), background, trace);
    }

    @Bean
    BackgroundExecutor background() {
        return new BackgroundExecutor();
    }

    @Bean
    Node node(OpenedJournal opened, NodePorts ports) {
        return new Node(opened.plan().settings(), ports);
    }

    @Bean(destroyMethod = "")
    NodeLoop loop(Node node, OpenedJournal opened, Shutdown shutdown) {
        return new NodeLoop(node, new FatalErrorHandler(opened.plan().self(), shutdown));
    }

    /** Starts as soon as it is created: the node connects to its peers while Spring creates the web server. */
    @Bean(initMethod = "start")
    NodeLifecycle nodeLifecycle(Node node, NodeLoop loop, PeerTransport peers, Journal journal) {
        peers.executor().ifPresent(loop::shareTurnsWith);
        return new NodeLifecycle(node, loop, peers, journal);
    }

    /** Not on a voter, whose pauses would delay the whole cluster. */
    @Bean
    EarlyCollections earlyCollections(OpenedJournal opened) {
        var collections = new EarlyCollections();
        if (opened.plan().role() == NodeConfiguration.Role.OBSERVER) {
            collections.start();
        }
        return collections;
    }

    /** With an archive, the {@link ArchiveWriter} reports how far it has come instead. */
    @Bean
    @ConditionalOnMissingBean(CircuitBreakerArchive.class)
    ArchiveAbsence noArchive(Node node) {
        return new ArchiveAbsence(new LocalLedger(node));
    }

    @Bean
    PresidencyHandOver handOver(Node node) {
        return new PresidencyHandOver(node);
    }

    @Bean
    ClusterSettings clusterFacts(OpenedJournal opened, PeerTransport peers, Environment environment) {
        var plan = opened.plan();
        var addresses = plan.members().texts();
        plan.settings().address().ifPresent(address -> addresses.put(plan.self(), address));
        var door = plan.hasPeers() ? ClusterSettings.Door.OPEN : ClusterSettings.Door.NONE;
        var own = new NodeRelease(InstanceBeans.release(environment), plan.settings().level());
        return new ClusterSettings(plan.clusterId(), addresses, door, PeerAddress::parse, () -> {
            var releases = peers.releases();
            releases.put(plan.self(), own);
            return releases;
        });
    }

    @Bean("turning")
    LoopHealth loopHealth(Node node, NodeLoop loop, NodeClock clock) {
        return new LoopHealth(node::status, loop::isAlive, clock);
    }

    @Bean("standing")
    ClusterHealth standingHealth(Node node) {
        return new ClusterHealth(node::status);
    }

    @Bean("keeping")
    StorageHealth keepingHealth(Node node, OpenedJournal opened) {
        return new StorageHealth(node::status, opened.damage());
    }

    @Bean("vote")
    VotingHealth votingHealth(Node node, PeerTransport peers, NodeClock clock) {
        return new VotingHealth(node::status, peers::isConnected, clock);
    }

    @Bean
    RefusalProblems refusalProblems(PeerTransport peers) {
        return new RefusalProblems(peers::refusals);
    }

    @Bean
    UnstablePeerProblems unstablePeerProblems(PeerTransport peers) {
        return new UnstablePeerProblems(peers::unstablePeers);
    }

    @Bean
    MemberProblems memberProblems(Node node, OpenedJournal opened) {
        var plan = opened.plan();
        boolean isVoter = plan.role() == NodeConfiguration.Role.VOTER;
        return new MemberProblems(isVoter ? plan.members().addresses().keySet() : Set.of(), node::status);
    }

    @Bean
    GrownClusterProblems grownClusterProblems(Node node, OpenedJournal opened) {
        return new GrownClusterProblems(opened.plan().isAlone() && opened.plan().mayFoundAlone(), node::status);
    }

    @Bean
    UnreachedMemberProblems unreachedMemberProblems(Node node, PeerTransport peers) {
        return new UnreachedMemberProblems(node::status, peers::unreached, peers::reachedBy);
    }

    @Bean
    DuplicateProblems duplicateProblems(PeerTransport peers) {
        return new DuplicateProblems(peers::duplicates);
    }

    @Bean
    LostJournalProblems lostJournalProblems(OpenedJournal opened, BackgroundExecutor background) {
        var plan = opened.plan();
        return new LostJournalProblems(() -> hasDirectory(plan) && FileJournal.isMissing(plan.directory()), background);
    }

    private static boolean hasDirectory(NodeConfiguration plan) {
        return plan.role() == NodeConfiguration.Role.VOTER && plan.database().isEmpty();
    }

    @Bean
    StatusMetrics standingMeters(Node node) {
        return new StatusMetrics(node::status, () -> node.firstPositions().first());
    }

    @Bean
    MeterBinder loopMeters(NodeLoop loop) {
        return registry -> Gauge.builder("synod.loop.turn.cpu", loop, l -> l.mostCpuOfTurn().toNanos() / 1e9)
                .description("most CPU time of a turn of the loop in the last 10 to 20 seconds")
                .baseUnit("seconds")
                .register(registry);
    }

    @Bean
    CounterMetrics tallyMeters(Node node) {
        return new CounterMetrics(node.counters());
    }

    @Bean
    StatusReporter standingWatch(
            Node node, StatusMetrics meters, OpenedJournal opened, Shutdown shutdown, LostJournalProblems journal) {
        var window = new EventRetention(node, opened.plan().window());
        var members = memberProblems(node, opened);
        var removal = new RemovedNodeCheck(opened.plan(), node::status, () -> shutdown.because(ExitStatus.WISHED));
        return new StatusReporter(node::status, meters, () -> {
            node.checkForStall();
            window.look();
            removal.look();
            members.look();
            journal.look();
        });
    }

    @Bean
    StartupLogger opening(OpenedJournal opened, Node node) {
        return new StartupLogger(opened.plan(), node::status);
    }

    /** Logs the error that stopped the node, and ends the process. */
    static final class FatalErrorHandler implements Consumer<Throwable> {

        private static final Logger LOG = LoggerFactory.getLogger(FatalErrorHandler.class);

        private final NodeId self;
        private final Shutdown shutdown;

        FatalErrorHandler(NodeId self, Shutdown shutdown) {
            this.self = self;
            this.shutdown = shutdown;
        }

        @Override
        public void accept(Throwable failure) {
            if (failure instanceof JournalFailedException || failure instanceof DamagedJournalException) {
                LOG.error(
                        "node={} has stopped. Its next start reads the stored journal: {}",
                        self,
                        failure.getMessage());
            } else {
                LOG.error(
                        "node={} has stopped because of an internal error: {}", self, failure.toString(), failure);
            }
            // In another thread: closing the instance waits for this one to end.
            Thread.ofPlatform().name("synod-last-words").start(() -> shutdown.because(ExitStatus.BROKEN));
        }
    }

    /**
     * Runs long work for the node's loop, such as snapshots, in daemon threads. A disk may take seconds to store one;
     * meanwhile the loop may need another task done before it goes on.
     */
    static final class BackgroundExecutor implements Executor, AutoCloseable {

        private final ExecutorService threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().name("synod-background").daemon().factory());

        @Override
        public void execute(Runnable work) {
            try {
                threads.execute(work);
            } catch (RejectedExecutionException leaving) {
                // The process ends; the next start takes the snapshot.
            }
        }

        @Override
        public void close() {
            threads.shutdown(); // an unfinished snapshot is a temporary file, so nothing waits for it
        }
    }
}
