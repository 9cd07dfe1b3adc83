package dev.synod.bench.work;

import dev.synod.bench.servers.Servers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

/** The Spring Boot applications of a run, all in this JVM. Each has a database of its own in the same PostgreSQL. */
public final class Applications {

    private final Servers servers;
    private final Map<List<Object>, ApplicationContext> started = new HashMap<>();

    /** What every application has. */
    @EnableAutoConfiguration
    @Import(Balances.class)
    static class Common {}

    public Applications(Servers servers) {
        this.servers = servers;
    }

    Servers servers() {
        return servers;
    }

    ApplicationContext withoutSynod(Class<?> beans) {
        return with(beans, List.of("synod.client.enabled=false"));
    }

    ApplicationContext withSynod(Class<?> beans, Deployment deployment, String... more) {
        var settings = new ArrayList<>(deployment.settings(servers));
        settings.addAll(List.of("synod.client.start=required", "synod.client.fence.initialize=always",
                "synod.client.cursor.initialize=always"));
        settings.addAll(List.of(more));
        return with(beans, settings);
    }

    /** Each has its number in the names of its topics and elections, since several use one cluster. */
    private ApplicationContext with(Class<?> beans, List<String> settings) {
        int number = started.size();
        return started.computeIfAbsent(List.of(beans, settings), key -> {
            var all = new ArrayList<>(settings);
            all.addAll(List.of("spring.application.name=bench-" + number, "synod.client.process=bench-" + number,
                    "spring.datasource.url=" + servers.newDatabase()));
            var arguments = all.stream().map(setting -> "--" + setting).toArray(String[]::new);
            return servers.site().keep(SpringApplication.run(new Class<?>[] {Common.class, beans}, arguments));
        });
    }
}
