package dev.synod.spring.adapter;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The locks that Spring Integration and ShedLock take through Synod.
 *
 * @param lockRegistryPrefix Prefix for the names of Spring Integration's locks. Applications with the same prefix share
 *     locks that have the same key.
 * @param shedLockPrefix Prefix for the names of ShedLock's locks. It comes after synod.client.namespace.
 * @param shedLockEndsWithSession Whether ShedLock's locks end with the session, before lockAtMostFor and
 *     lockAtLeastFor. A dead instance then blocks no job, but a job without fencing can run twice at once.
 * @param leaderRoles Roles of Spring Integration for which a leader is elected. It gets OnGrantedEvent and
 *     OnRevokedEvent, which start and stop the endpoints with that role.
 */
@ConfigurationProperties("synod.client.bridge")
public record SynodAdapterProperties(
        @DefaultValue("integration.") String lockRegistryPrefix,
        @DefaultValue("shedlock.") String shedLockPrefix,
        @DefaultValue("false") boolean shedLockEndsWithSession,
        @DefaultValue List<String> leaderRoles) {}
