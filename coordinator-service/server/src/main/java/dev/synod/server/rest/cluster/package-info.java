/**
 * The endpoints for the cluster itself: status, members, presidency, and the state as a file.
 *
 * <p>Door: {@code ClusterSettings}, and the endpoints. Imports: what {@code dev.synod.server.rest} does.
 *
 * <p>Read first: {@link MemberController}, then {@code ClusterMapper}.
 */
@NullMarked
package dev.synod.server.rest.cluster;

import org.jspecify.annotations.NullMarked;
