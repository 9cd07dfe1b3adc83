package dev.synod.bench;

import static dev.synod.bench.load.Traffic.MANY;
import static dev.synod.bench.load.Traffic.ONE;
import static dev.synod.bench.work.Deployment.CLUSTER;
import static dev.synod.bench.work.Deployment.DATABASE;
import static dev.synod.bench.work.Deployment.SECURED;
import static dev.synod.bench.work.Deployment.SIDECAR;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Traffic;
import dev.synod.bench.servers.Servers;
import dev.synod.bench.work.AnnotatedCalls;
import dev.synod.bench.work.Applications;
import dev.synod.bench.work.ClientCalls;
import dev.synod.bench.work.CommandCalls;
import dev.synod.bench.work.Deployment;
import dev.synod.bench.work.EventTransactions;
import dev.synod.bench.work.RestCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Synod beside itself: each feature through each interface and in each deployment. A row differs from what it is
 * compared with in one respect, which ends its name: the interface, the size or the deployment. So the smallest ratio
 * names the worst gap.
 */
final class Features {

    private static final int BYTES = 256;
    private static final int LOCKS = 2;
    private static final int PAGE = 10;
    private static final int EVENTS = 2;

    private final List<Row> rows = new ArrayList<>();
    private final Way<AnnotatedCalls> annotation;
    private final Way<ClientCalls> client;
    private final Way<RestCalls> rest;
    private final Way<CommandCalls> command;
    private final EventTransactions transactions;

    /** An interface of Synod. It adds the rows of its features, and returns each as it is at the open cluster. */
    private final class Way<T> {

        private final String name;
        private final Function<Deployment, T> calls;
        private final List<Deployment> others;
        private final Traffic traffic;

        Way(String name, Function<Deployment, T> calls, List<Deployment> others, Traffic traffic) {
            this.name = name;
            this.calls = calls;
            this.others = others;
            this.traffic = traffic;
        }

        Contender add(String feature, Function<T, Contender> work, Contender... beside) {
            return deployed(feature + "-" + name, work, beside);
        }

        /** Adds the usual size, and ten times as much beside it. */
        Contender add(String feature, int size, BiFunction<T, Integer, Contender> work, Contender... beside) {
            var usual = add(feature, each -> work.apply(each, size), beside);
            deployed(feature + "-" + name + "-10x", each -> work.apply(each, 10 * size), usual);
            return usual;
        }

        private Contender deployed(String id, Function<T, Contender> work, Contender... beside) {
            var open = work.apply(calls.apply(CLUSTER));
            if (beside.length > 0) {
                rows.add(Row.of(id, traffic, open, beside));
            }
            for (var other : others) {
                rows.add(Row.of(id + "-" + other.name().toLowerCase(Locale.ROOT), traffic,
                        work.apply(calls.apply(other)), open));
            }
            return open;
        }
    }

    private Features(Servers servers, Applications applications) {
        var all = List.of(SIDECAR, SECURED, DATABASE);
        var withNodes = List.of(SIDECAR, SECURED);
        annotation = new Way<>("annotation", at -> new AnnotatedCalls(applications, at), all, MANY);
        client = new Way<>("client", at -> new ClientCalls(applications, at), all, MANY);
        rest = new Way<>("rest", at -> new RestCalls(servers, at), withNodes, MANY);
        command = new Way<>("command", at -> new CommandCalls(servers, at), withNodes, ONE);
        transactions = new EventTransactions(applications);
    }

    static List<Row> rows(Servers servers, Applications applications) {
        var features = new Features(servers, applications);
        features.addLeases();
        features.addEvents();
        return features.rows;
    }

    private void addLeases() {
        var lock = client.add("lock", ClientCalls::locks);
        var lockByRest = rest.add("lock", RestCalls::locks, lock);
        annotation.add("permit", AnnotatedCalls::permits, annotation.add("lock", AnnotatedCalls::locks, lock));
        command.add("lock", CommandCalls::locks, lockByRest);
        rest.add("locks", LOCKS, RestCalls::severalLocks, client.add("locks", LOCKS, ClientCalls::severalLocks, lock));
        var lead = rest.add("lead", RestCalls::leads, lockByRest);
        client.add("lead", ClientCalls::leads, lead);
        command.add("lead", CommandCalls::leads, lead);
        rest.add("run", RestCalls::runs, client.add("run", ClientCalls::runs, lock));
    }

    private void addEvents() {
        var event = client.add("event", BYTES, ClientCalls::writes);
        annotation.add("event", BYTES, AnnotatedCalls::writes, event);
        command.add("event", BYTES, CommandCalls::writes, rest.add("event", BYTES, RestCalls::writes, event));
        var page = rest.add("page", PAGE, RestCalls::pages, client.add("page", PAGE, ClientCalls::pages));
        command.add("page", PAGE, CommandCalls::pages, page);
        new Way<Deployment>(annotation.name, at -> at, annotation.others, MANY)
                .add("listener", EVENTS, (at, events) -> transactions.synodListener(at, events, "cluster"));
    }
}
