package io.synod.node.learner.log;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogRecords;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Leads one read to its instances, and spares a read of one stream their batches where it can. It lives no longer than
 * the read, so that an idle reader holds no value that is erased later. One thread uses it.
 */
final class ExcerptReader {

    private final DeliveredLog log;
    private final Selection selection;
    private final @Nullable Bytes stream;
    private final boolean isBackwards;
    private Excerpts.Page page = Excerpts.Page.NONE;
    /** The mask from before the page was read. A later mask may lack an erasure whose values the page still has. */
    private Erasures mask;

    /** @param stream null to use no excerpts */
    ExcerptReader(DeliveredLog log, Selection selection, @Nullable Bytes stream, boolean isBackwards) {
        this.log = log;
        this.selection = selection;
        this.stream = stream;
        this.isBackwards = isBackwards;
        this.mask = log.erasures().mask();
    }

    /** As {@link Selection#firstFrom}, but passes no instance that is not delivered. */
    long firstFrom(long instance, int valuesLeft) {
        long end = log.last() + 1;
        long from = instance;
        // Memory says sooner than a page that a stream has nothing new.
        if (stream != null && from < end && (page.covers(from) || !selection.isRecent(from))) {
            for (; from < end && turnTo(from, valuesLeft); from = page.last() + 1) {
                Long found = page.instances().ceilingKey(from);
                if (found != null) {
                    return found;
                }
            }
        }
        return from >= end ? from : Math.min(selection.firstFrom(from), end);
    }

    /** As {@link Selection#lastUpTo}. */
    long lastUpTo(long instance, int valuesLeft) {
        long upTo = instance;
        for (; turnTo(upTo, valuesLeft); upTo = page.first() - 1) {
            Long found = page.instances().floorKey(upTo);
            if (found != null) {
                return found;
            }
        }
        return selection.lastUpTo(upTo);
    }

    /**
     * Returns the masked excerpt of an instance; null if the read must take the instance itself. It must if it may end
     * among the values, since only the whole instance says where appends end (rule T2).
     */
    @Nullable
    Delivered excerpt(long instance, int valuesLeft, long bytesLeft) {
        Delivered excerpt = turnTo(instance, valuesLeft) && !log.isOrWasHole(instance)
                ? page.instances().getOrDefault(instance, Optional.empty()).orElse(null)
                : null;
        return excerpt != null && excerpt.values() <= valuesLeft && LogRecords.length(excerpt) <= bytesLeft
                ? mask.mask(excerpt)
                : null;
    }

    /** Returns whether an instance is retained and the page covers it now. */
    private boolean turnTo(long instance, int valuesLeft) {
        if (stream == null || instance < log.first()) {
            return false;
        }
        Erasures present = log.erasures().mask();
        if (!page.covers(instance) || !present.equals(mask)) {
            mask = present;
            page = log.excerpts().page(stream, instance, valuesLeft, isBackwards);
        }
        return page.covers(instance);
    }
}
