package io.synod.node.policy.exchange;

import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import java.util.List;
import java.util.Map;

/**
 * What a learner has at one moment, as far as its {@link CheckpointExchange} needs to know.
 *
 * @param log the learner's log; {@link LogId#UNKNOWN} until acceptors have named it
 * @param membership the number of the newest membership that the learner knows
 * @param first the first instance that the learner retains on its disk
 * @param newest the instance of the newest checkpoint of each name
 * @param copies for each name whose newest checkpoint is the copy of an application's, when the original was stored
 * @param lost the names whose newest checkpoint is lost. Only a list of skipped commands is still among the newest then
 */
public record CheckpointHoldings(LogId log, int membership, long first, Map<String, Long> newest,
        Map<String, Long> copies, List<String> lost) {

    /**
     * Returns whether an application's checkpoint is later than what the learner has of its name (rule O6). At the same
     * instance, the time decides, and only a copy gives way.
     */
    boolean isOutdatedBy(CheckpointExchange.Offer offer) {
        Long timeMillis = copies.get(offer.name());
        long instance = instanceOf(offer.name());
        if (timeMillis == null) {
            return !ObjectLayout.isCheckpointOfObject(offer.name()) && instance < offer.instance()
                    && follows(offer.instance());
        }
        return instance < offer.instance() || (instance == offer.instance() && timeMillis < offer.timeMillis());
    }

    /** Returns the instance of the newest checkpoint of a name; 0 if there is none. */
    long instanceOf(String name) {
        return newest.getOrDefault(name, 0L);
    }

    /** Returns whether the learner retains the log after an instance. */
    boolean follows(long instance) {
        return instance + 1 >= first;
    }

    /** Returns whether the learner has a checkpoint of a name, together with the log that the checkpoint needs. */
    boolean hasUsable(String name) {
        return newest.containsKey(name) && (name.startsWith(ObjectLayout.SKIPS) || follows(instanceOf(name)));
    }

    /** Returns whether an offer makes up for a lost checkpoint. An earlier list of skipped commands does not. */
    boolean isRepairedBy(CheckpointExchange.Offer offer) {
        long own = instanceOf(offer.name());
        return lost.contains(offer.name()) && (offer.name().startsWith(ObjectLayout.SKIPS) ? offer.instance() >= own
                : offer.instance() > own && follows(offer.instance()));
    }
}
