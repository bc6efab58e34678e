package io.synod.spring.container;

import io.synod.Position;
import io.synod.StreamEntry;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Puts the erasures between the values of one reader. An erasure comes before the values of its own instance. */
final class ErasureOrder {

    private final ErasureFeed feed;
    private final BiConsumer<String, Position> method;
    private final Cursor cursor;

    ErasureOrder(Projection projection, BiConsumer<String, Position> method, Cursor cursor) {
        this.feed = new ErasureFeed(projection, cursor.erasuresFrom());
        this.method = method;
        this.cursor = cursor;
    }

    /**
     * Returns the work for the next erasures that lie before a reader's position; null if there are none.
     *
     * @param hasValue whether a value is at that position. Otherwise its instance may not exist yet
     */
    @Nullable
    Runnable dueAt(Position reached, boolean hasValue) {
        List<ErasureFeed.Erased> due = feed.peek(reached.instance() - (hasValue ? 0 : 1));
        if (due.isEmpty()) {
            return null;
        }
        Position after = new Position(reached.log(), due.getFirst().instance() + 1, 0);
        return () -> cursor.erase(Positions.isBefore(after, reached) ? after : reached, feed.pass(due),
                () -> due.forEach(one -> method.accept(one.stream(), one.before())));
    }

    /** Returns how many of a batch's values come before the next erasure. */
    int countBeforeNext(List<StreamEntry<byte[]>> batch) {
        List<ErasureFeed.Erased> next = batch.isEmpty() ? List.of() : feed.peek(batch.getLast().position().instance());
        return next.isEmpty() ? batch.size()
                : (int) batch.stream().filter(one -> one.position().instance() < next.getFirst().instance()).count();
    }
}
