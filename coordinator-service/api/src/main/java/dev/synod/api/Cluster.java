package dev.synod.api;

import java.util.List;
import java.util.Optional;

/**
 * The cluster as one node sees it. The node answers without a quorum too.
 *
 * @param self id of the node that answers
 * @param president id of the node that presides, as far as this node knows; null if it hears no president
 * @param ballot the highest ballot that this node has promised or heard of
 * @param chosenThrough the last slot up to which this node knows all chosen decrees
 * @param appliedThrough the last slot that this node has applied to its state
 * @param firstRetained the oldest slot that this node still stores
 * @param level the feature level in force. {@code synod upgrade} raises it
 * @param memory the memory of the replicated state
 * @param database null, unless the instance serves the log in a database. Then there are no members and no president
 */
public record Cluster(
        String clusterId,
        int self,
        Optional<Integer> president,
        Ballot ballot,
        List<Member> members,
        long chosenThrough,
        long appliedThrough,
        long firstRetained,
        int observers,
        int level,
        Memory memory,
        Optional<Database> database) {

    /**
     * The database that orders the commands in the place of a cluster.
     *
     * @param url without user and parameters
     * @param row the number of the last row of the log that the instance has applied
     * @param obstacle why the instance answers no requests; null if it does
     */
    public record Database(String url, long row, Optional<String> obstacle) {}

    /**
     * The memory of the replicated state, in bytes, as all nodes estimate it in the same way.
     *
     * @param limit beyond this, nothing is added to the state
     */
    public record Memory(long used, long limit) {}

    public record Ballot(long round, int node) {}

    /**
     * A member, as the answering node sees it. Only the president hears from every member. A follower reports another
     * voter as {@code following} while it has a connection from it. A node without a vote always does.
     *
     * @param state {@code presiding}, {@code following}, {@code catching-up} or {@code unreachable}. A member that runs
     *     but does not vote is also {@code catching-up}, or to a follower {@code unreachable}; {@code GET /v1/problems}
     *     on it gives the reason
     * @param chosenThrough as the answering node last heard it; 0 if it never did, as is usual between followers
     * @param appliedThrough null if the answering node does not know it
     * @param release the version that it runs; null if the answering node does not know it
     * @param level the highest feature level that this release supports; null as above
     * @param lastHeardMillis milliseconds since the answering node last heard from it; null if it never did
     */
    public record Member(
            int id,
            String address,
            String role,
            String state,
            long chosenThrough,
            Optional<Long> appliedThrough,
            Optional<Long> lastHeardMillis,
            Optional<String> release,
            Optional<Integer> level) {}
}
