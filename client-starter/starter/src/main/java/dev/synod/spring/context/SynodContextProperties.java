package dev.synod.spring.context;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for the causal context that applications send each other.
 *
 * @param enabled Whether the causal context may be sent and received at all. See hosts and kafka.
 * @param hosts Hosts to exchange the header Synod-Context with; no others. A name, such as shop.internal, includes the
 *     names below it, but matches only requests sent to it. An address or a network, such as 10.0.0.0/8, also matches
 *     requests received from it. With any host, the RestClients and RestTemplates that Spring Boot builds keep each
 *     request's body in memory: use RestClient.create() for large uploads.
 * @param kafka Whether Kafka records carry the causal context. It has the names of processes, and so of their hosts.
 */
@ConfigurationProperties("synod.client.context")
public record SynodContextProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue List<String> hosts,
        @DefaultValue("false") boolean kafka) {}
