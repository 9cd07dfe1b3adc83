/**
 * The demo: three nodes as three processes, and steps that show what a cluster promises.
 *
 * <p>Door: {@link DemoCommand}. Imports: {@code cli.http}, picocli, {@code java.lang.Process}.
 *
 * <p>Read first: {@link ClusterWalk}, then {@link DemoCluster}; {@link SampleWalk} for the sample.
 */
@NullMarked
package dev.synod.demo;

import org.jspecify.annotations.NullMarked;
