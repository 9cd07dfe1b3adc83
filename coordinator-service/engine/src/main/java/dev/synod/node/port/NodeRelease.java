package dev.synod.node.port;

import dev.synod.paxos.FeatureLevel;

/**
 * The release that a node runs.
 *
 * @param name its version, for people only; empty if it is unknown
 * @param level the highest feature level that it supports
 */
public record NodeRelease(String name, int level) {

    /** This program, without its name. */
    public static final NodeRelease THIS = new NodeRelease("", FeatureLevel.NEWEST);
}
