package dev.synod.client.internal;

import dev.synod.api.PartitionNames;
import dev.synod.api.ProblemType;
import dev.synod.api.UseNamesRequest;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a process out of a group of numbered keys while another count is in use: the row 17 is the key 1 of 16, but the
 * key 17 of 32. The count is the value of a name until the session ends. Spec: {@code Names.tla}.
 *
 * @param group its name in the cluster
 */
record KeyCount(SynodClient client, String group, int count) {

    /** Declares the count, and returns why the session must not join yet. */
    Optional<String> obstacle(String session) {
        var use = new UseNamesRequest.Use(
                Optional.of("election"), Optional.of(PartitionNames.ofCount(group)), Optional.of("count = " + count));
        try {
            client.useNames(session, new UseNamesRequest(Optional.of(List.of(use))));
        } catch (SynodException.Refused refused) {
            if (refused.type() != ProblemType.NAME_IN_USE) {
                throw refused;
            }
            return Optional.of(refused.problem().detail());
        }
        // An instance of release 0.2.0 declares no count, and neither does one with a list of keys.
        return client.partitions(group, "0", Duration.ZERO).instances().stream()
                .filter(other -> other.offer().filter(offer -> offer.keys() != count).isPresent())
                .findFirst()
                .map(other -> "Instances with count = " + count + " take no keys of " + group + " while session "
                        + other.session() + " has " + other.offer().orElseThrow().keys() + " keys.");
    }
}
