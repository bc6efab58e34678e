package io.synod.spring.container;

import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.response.ErasureList;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Reads a log's erasures in their order. For one thread. */
final class ErasureFeed {

    /** The erasure of a stream's values before a position. */
    record Erased(long instance, String stream, Position before) {}

    private static final Method LIST = Objects.requireNonNull(
            ReflectionUtils.findMethod(Log.class, "erasuresAfter", long.class, List.class),
            "the starter and synod-client must have the same version");

    static {
        ReflectionUtils.makeAccessible(LIST);
    }

    private final Projection projection;
    private final Deque<Erased> waiting = new ArrayDeque<>();
    private @Nullable String log;
    private boolean isLogChecked;
    private long listed;
    private long firstGap = Long.MAX_VALUE;

    /** The feed begins with the instance of {@code from}. For null or a former log, it begins with the first. */
    ErasureFeed(Projection projection, @Nullable Position from) {
        this.projection = projection;
        this.log = from == null ? null : from.log();
        this.listed = from == null ? 0 : from.instance() - 1;
    }

    /** Returns the erasures of the next instance that has any, if that is no later than a delivered instance. */
    List<Erased> peek(long through) {
        boolean hasMore = true;
        while (waiting.isEmpty() && hasMore && (listed < through || !isLogChecked)) {
            hasMore = readPage();
        }
        long next = waiting.isEmpty() ? 0 : waiting.getFirst().instance();
        return next == 0 || next > through ? List.of()
                : waiting.stream().takeWhile(one -> one.instance() == next).toList();
    }

    /** Passes what {@link #peek} has returned, and returns where a later feed must begin so as to miss nothing. */
    Position pass(List<Erased> peeked) {
        peeked.forEach(waiting::removeFirstOccurrence);
        Erased last = peeked.getLast();
        return new Position(last.before().log(), Math.min(firstGap, last.instance() + 1), 0);
    }

    private boolean readPage() {
        ErasureList page = (ErasureList) Objects.requireNonNull(
                ReflectionUtils.invokeMethod(LIST, projection.synod().log(Codec.BYTES), listed, projection.streams()));
        // A restored log uses the numbers of lost instances again.
        boolean isOtherLog = log != null && !log.equals(page.logId());
        log = page.logId();
        isLogChecked = true;
        if (isOtherLog) {
            listed = 0;
            return true;
        }
        page.erasures().forEach(item -> waiting
                .add(new Erased(item.instance(), item.stream(), Position.parse(page.logId() + "/" + item.before()))));
        page.gaps().forEach(gap -> firstGap = Math.min(firstGap, gap.firstInstance()));
        projection.warnings().set("gap", firstGap == Long.MAX_VALUE ? null : "may have missed erasures from instance "
                + firstGap + " on, where 'synod erasures' has a gap. It asks again at its next start");
        listed = page.next();
        return page.more();
    }
}
