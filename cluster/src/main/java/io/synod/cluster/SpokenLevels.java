package io.synod.cluster;

import io.synod.protocol.Levels;

/** The protocol levels that this process speaks. */
public final class SpokenLevels {

    private SpokenLevels() {}

    /**
     * Returns the protocol levels (versions) that this build speaks. Tests override them with system properties, to mix
     * nodes of different levels in one cluster.
     */
    public static Levels ofThisProcess() {
        return new Levels(Integer.getInteger("synod.level-lowest", Levels.OWN.lowest()),
                Integer.getInteger("synod.level-highest", Levels.OWN.highest()));
    }
}
