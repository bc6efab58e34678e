package io.synod.node.learner.peer;

import io.synod.learner.output.Delivered;
import io.synod.node.learner.record.LogPart;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.InstanceRanges.Range;
import io.synod.protocol.LogId;
import io.synod.runtime.thread.Scheduler;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Fetches consecutive ranges of one peer's log. Two ranges are under way while a third is handed over, so that the
 * peer, the network and the learner work at the same time. One thread uses an object, once.
 */
final class LogDownload {

    /** Takes a part of the log. */
    @FunctionalInterface
    interface LogConsumer {
        /** Takes the batches of consecutive instances, and waits for room if there is none. */
        void accept(LogId logId, long first, List<Bytes> batches) throws IOException, InterruptedException;
    }

    private record Request(Range range, CompletableFuture<LogPart> response) {}

    private static final int PIECE_INSTANCES = 256;
    private static final int PIECE_BYTES = 1 << 20;
    private static final int FIRST_RANGE_INSTANCES = 32;
    private static final int RANGE_INSTANCES_MAX = 8_192;
    private static final int RANGE_GROWTH = 4;
    /** A peer serves four transfers at once, and other learners need some of them. */
    private static final int REQUESTS_MAX = 2;
    /** After so many bytes the caller decides again whether it needs more, and from whom. */
    private static final long TURN_BYTES = 64L << 20;

    private final PeerSource source;
    private final Scheduler scheduler;
    private final HeldLog held;
    private final long from;
    private final long last;
    private final Deque<Request> requests = new ArrayDeque<>();
    private long requestedThrough;
    private long rangeInstances = FIRST_RANGE_INSTANCES;

    LogDownload(PeerSource source, HeldLog held, long from) {
        this.source = source;
        this.scheduler = source.peers().scheduler();
        this.held = held;
        this.from = from;
        InstanceRanges readable = held.holding().readable();
        // A holding names only what is stored, and the peer may have the instance in its memory all the same.
        this.last = readable.contains(from) ? readable.around(from).last() : from;
        this.requestedThrough = from - 1;
    }

    /** Does the work of {@link PeerSource#fetchFrom}. */
    long into(LogConsumer consumer) throws IOException, InterruptedException {
        long next = from;
        long bytes = 0;
        request(1);
        while (!requests.isEmpty()) {
            Request oldest = requests.removeFirst();
            LogPart part = await(oldest.response);
            int given = part.instances().size();
            if (given == oldest.range.count()) {
                bytes += part.bytes();
                // The next range aims at half of a response's bytes, so that larger instances usually fit too.
                rangeInstances = Math.clamp(given * (LogPart.BYTES_MAX / 2) / part.bytes(), 1,
                        Math.min(RANGE_GROWTH * rangeInstances, RANGE_INSTANCES_MAX));
                request(bytes < TURN_BYTES ? REQUESTS_MAX : 0);
                handOver(part.instances(), consumer);
                next += given;
            } else {
                // The response has only the end of the range, for its size or for a hole, and the beginning is due.
                while (!requests.isEmpty()) {
                    var unused = await(requests.removeFirst().response);
                }
                requestedThrough = next - 1;
                rangeInstances = Math.max(1, given / 2);
                request(oldest.range.count() > 1 ? 1 : 0);
            }
        }
        if (next == from && from <= held.holding().last()) {
            throw new PeerSource.GoneException(source.peer() + " does not have instance " + from);
        }
        return next - from;
    }

    /** Asks for the next ranges until a number of requests is under way. */
    private void request(int underWay) {
        while (requests.size() < underWay && requestedThrough < last) {
            Range range = new Range(requestedThrough + 1, Math.min(last, requestedThrough + rangeInstances));
            CompletableFuture<LogPart> response = new CompletableFuture<>();
            var unused = scheduler.start("paxos-download", () -> {
                try {
                    response.complete(source.fetch(held.log(), range, LogPart.BYTES_MAX));
                } catch (IOException | RuntimeException | Error e) {
                    response.completeExceptionally(e);
                }
            });
            requests.addLast(new Request(range, response));
            requestedThrough = range.last();
        }
    }

    /** The wait needs no limit, since a request ends by itself if the peer is silent. */
    private LogPart await(CompletableFuture<LogPart> response) throws IOException, InterruptedException {
        try {
            return scheduler.await(response, Long.MAX_VALUE);
        } catch (ExecutionException | TimeoutException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException("a range could not be fetched from " + source.peer(), e);
        }
    }

    /** The learner's loop takes each piece in one round, so the pieces are small. */
    private void handOver(List<Delivered> instances, LogConsumer consumer) throws IOException, InterruptedException {
        for (int at = 0; at < instances.size();) {
            long first = instances.get(at).instance();
            List<Bytes> piece = new ArrayList<>();
            for (long bytes = 0; at < instances.size() && piece.size() < PIECE_INSTANCES && bytes < PIECE_BYTES; at++) {
                piece.add(instances.get(at).batch());
                bytes += piece.getLast().length();
            }
            consumer.accept(held.log(), first, piece);
        }
    }
}
