package io.synod.node;

import io.synod.logging.Logger;
import io.synod.protocol.codec.RejectReason;
import io.synod.runtime.Node;
import io.synod.runtime.thread.PeriodicTask;
import io.synod.udp.UdpCounters.Traffic;
import io.synod.udp.UdpEndpoint;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Logs how many datagrams were rejected for each reason, how many the system dropped or refused to send, and that a
 * flood began, each at most once a minute.
 *
 * <p>The counters are read on a thread of this class, so logging a flood costs the loop nothing.
 */
final class DropLog implements AutoCloseable {

    static final long LINE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger log = Logger.of(DropLog.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

    private record Told(long count, long nanos) {}

    private final Node node;
    private final UdpEndpoint endpoint;
    private final Map<String, Told> told = new TreeMap<>();
    private final PeriodicTask looks = new PeriodicTask("paxos-drop-log");

    DropLog(Node node, UdpEndpoint endpoint) {
        this.node = node;
        this.endpoint = endpoint;
    }

    void start() {
        looks.start(() -> look(System.nanoTime()), BETWEEN_LOOKS, BETWEEN_LOOKS);
    }

    @Override
    public void close() {
        looks.close();
    }

    /** Writes a line for each counter that has grown since its last line, if that line is at least a minute old. */
    synchronized void look(long nowNanos) {
        for (RejectReason reason : RejectReason.values()) {
            tell(reason.tag(), node.counters().rejected(reason), nowNanos, more -> rejected(reason, more));
        }
        tell("flood", endpoint.counters().get(Traffic.FLOODS), nowNanos, more -> log.warn(
                "{} floods of refused datagrams began since the last such line. During "
                        + "a flood, the node reads from unknown senders for only a fiftieth of "
                        + "the time, and gives known senders sockets of their own",
                more));
        tell("sockets", endpoint.counters().get(Traffic.SOURCE_SOCKET_FAILURES), nowNanos, more -> log.warn(
                "During a flood, known senders could not have sockets of their "
                        + "own ({} times since the last such line): their datagrams"
                        + " may be lost in the flood ({})",
                more, endpoint.lastError()));
        tell("send", endpoint.counters().get(Traffic.SEND_ERRORS), nowNanos, more -> log.warn(
                "{} datagrams could not be sent since the last such line ({})", more, endpoint.lastError()));
        tell("system", endpoint.kernelDrops().orElse(0), nowNanos, more -> log.warn(
                "The system dropped {} datagrams since the last such line: its receive buffer was full", more));
    }

    private static void rejected(RejectReason reason, long more) {
        switch (reason) {
            // These rejections occur whenever a node starts: a sender that is not admitted is asked for a token, and
            // its answer may arrive late or twice.
            case NOT_ADMITTED, LEFT_INCARNATION, TOKEN -> log.debug("Rejected {} datagrams: {}", more, reason.tag());
            case CLUSTER -> log.warn(
                    "Rejected {} datagrams since the last such line: cluster. Their senders have another"
                            + " cluster name, or they are replicas and this node is not",
                    more);
            case VERSION ->
                    log.warn("Rejected {} datagrams since the last such line: version. Their senders speak another"
                            + " protocol level: all nodes must run versions of Synod that know each other"
                            + " (docs/operate/upgrading.md)", more);
            case OLD_MEMBERSHIP, UNNAMED_LOG -> log.debug("Rejected {} datagrams: {}", more, reason.tag());
            case ENDED_LOG ->
                    log.warn("Rejected {} datagrams since the last such line: ended_log. Their senders are of a"
                            + " former log (paxos.cluster.continues). Proposers and clients leave it by"
                            + " themselves; stop"
                            + " acceptors that stay in it", more);
            case OTHER_LOG ->
                    log.warn("Rejected {} datagrams since the last such line: other_log. Their senders are of another"
                            + " log than this node. If this goes on, one side runs on a wrong data directory", more);
            case KEY_ID -> log.warn("Rejected {} datagrams since the last such line: key_id. They are sealed with a key"
                    + " that is not in this node's ring, or their sender used such a key earlier: compare the key files"
                    + " (paxos.security.key-file)", more);
            case SEAL ->
                    log.warn("Rejected {} datagrams since the last such line: seal. They are forged, or sealed with"
                            + " another key of the same id", more);
            case UNSEALED -> log.warn("Rejected {} datagrams since the last such line: unsealed. Their senders have no"
                    + " cluster key, and this node has one", more);
            case SEALED ->
                    log.warn("Rejected {} datagrams since the last such line: sealed. Their senders have a cluster"
                            + " key, and this node has none (paxos.security.key-file)", more);
            default -> log.warn("Rejected {} datagrams since the last such line: {}", more, reason.tag());
        }
    }

    private void tell(String kind, long count, long nowNanos, LongConsumer line) {
        Told last = told.get(kind);
        long more = last == null ? count : count - last.count;
        if (more > 0 && (last == null || nowNanos - last.nanos >= LINE_NANOS)) {
            line.accept(more);
            told.put(kind, new Told(count, nowNanos));
        }
    }
}
