package io.synod.node.learner.peer;

import io.synod.checkpoint.Checkpoint;
import io.synod.learner.output.LearnerSnapshot;
import io.synod.learner.state.BufferedValues;
import io.synod.node.learner.checkpoint.CheckpointDeletion;
import io.synod.node.learner.log.StreamOrigins;
import io.synod.node.learner.record.LogPart;
import io.synod.node.learner.storage.ErasureLines;
import io.synod.node.policy.erasure.ErasureRecord;
import io.synod.node.policy.erasure.ErasureSpan;
import io.synod.node.policy.exchange.CheckpointExchange.Offer;
import io.synod.node.policy.retention.ObjectBase;
import io.synod.protocol.Bytes;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.LogId;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks one learner ({@link PeerServer}) for its log and snapshots. */
public record PeerSource(URI peer, PeerCalls peers) {

    /** The peer, or a proxy before it, cannot serve the request now. That says nothing about what the peer has. */
    static final class UnavailableException extends IOException {
        UnavailableException(String message) {
            super(message);
        }
    }

    /** The peer no longer has the requested data, or never had it. */
    public static final class GoneException extends IOException {
        GoneException(String message) {
            super(message);
        }
    }

    /** The peer knows a membership that this learner is about to hear of. */
    public static final class AheadException extends IOException {
        AheadException(String message) {
            super(message);
        }
    }

    private static final String SNAPSHOT_CALL = "/peer/snapshot?instance=";
    private static final String CHECKPOINT_CALL = "/peer/checkpoint?instance=";
    private static final int CONNECT_MILLIS_MAX = 3_000;
    /** The longest time for which a peer may be silent, also in the middle of a response. */
    private static final int SILENT_MILLIS_MAX = 10_000;
    private static final int SNAPSHOT_TRIES = 5;
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int HEX = 16;
    private static final int DECIMAL = 10;

    /**
     * The peer does not know this learner's token, the token allows too little, or the peer's response is not sealed as
     * required or is of a protocol level that this build does not speak.
     */
    static final class RefusedException extends IOException {
        RefusedException(String message) {
            super(message);
        }
    }

    /** A response whose headers have arrived. Reading a sealed body also authenticates the headers. */
    private record Answer(PeerCalls peers, HttpURLConnection response, String path, byte @Nullable [] asked)
            implements AutoCloseable {

        InputStream body() throws IOException {
            peers.membership().require(response);
            return peers.seals().open(response, path, asked);
        }

        /** Disconnects without waiting for the unread part, so the peer need not write the rest. */
        @Override
        public void close() {
            response.disconnect();
        }
    }

    /**
     * Fetches the log from an instance on, range by range, until the peer's next hole, its end, or some 64 MB.
     *
     * @return how many instances came; 0 if the peer's log ends before the instance
     * @throws GoneException if the peer has dropped the instance, or cannot read it
     */
    long fetchFrom(long from, LogDownload.LogConsumer consumer) throws IOException, InterruptedException {
        return new LogDownload(this, held(), from).into(consumer);
    }

    /**
     * Takes a snapshot. It is bare if the peer has only bare checkpoints at that instance.
     *
     * @throws GoneException if the peer has no such snapshot
     */
    LearnerSnapshot snapshot(long instance) throws IOException, InterruptedException {
        byte @Nullable [] state = null;
        int taken = 0;
        IOException last = new IOException("no answer");
        for (int attempt = 0; attempt < SNAPSHOT_TRIES; attempt++) {
            if (attempt > 0) {
                peers.scheduler().sleep(RETRY);
            }
            try (Answer answer = get(SNAPSHOT_CALL + instance + "&offset=" + taken)) {
                HttpURLConnection response = answer.response;
                long length = number(response, PeerServer.LENGTH, DECIMAL);
                if (length < 0 || length > LearnerSnapshot.STATE_BYTES_MAX || state != null && state.length != length) {
                    throw new GoneException(peer + " has a snapshot of " + length + " bytes");
                }
                state = state == null ? new byte[(int) length] : state;
                try (InputStream body = answer.body()) {
                    // Only a read authenticates the headers, so an empty body is read too.
                    if (length == 0 && body.read() >= 0) {
                        throw new IOException(peer + " sent more of a snapshot than it announced");
                    }
                    int read = body.read(state, taken, state.length - taken);
                    while (read > 0) {
                        taken += read;
                        read = body.read(state, taken, state.length - taken);
                    }
                }
                if (taken == state.length) {
                    return whole(response, state);
                }
                last = new IOException(peer + " sent " + taken + " of " + length + " bytes of a snapshot");
            } catch (GoneException | RefusedException e) {
                throw e;
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }

    /**
     * Takes a listed snapshot for this learner to begin at. If the peer has dropped that snapshot meanwhile, it may
     * answer with the state of a checkpoint, which lacks held values that are not erased (rule E3). The peer never
     * lists such a state.
     *
     * @throws GoneException if the peer has no such snapshot
     */
    LearnerSnapshot beginning(long listed) throws IOException, InterruptedException {
        LearnerSnapshot snapshot = snapshot(listed);
        if (snapshot.isBare() || (BufferedValues.areErasedIn(snapshot) && !snapshots().contains(snapshot.instance()))) {
            throw new GoneException(peer + " has dropped its snapshot at instance " + snapshot.instance());
        }
        return snapshot;
    }

    /** Lists the instances of the snapshots after which the peer has the log, the earliest first. */
    List<Long> snapshots() throws IOException {
        try (Answer answer = get("/peer/snapshots")) {
            return lines(answer).stream().map(Long::valueOf).toList();
        } catch (NumberFormatException e) {
            throw new IOException("a list of snapshots has a line that describes no snapshot: " + e.getMessage(), e);
        }
    }

    /**
     * Returns what the peer holds.
     *
     * @throws IOException also if the peer has another log
     */
    public HeldLog held(LogId log) throws IOException {
        HeldLog held = held();
        if (held.log().isKnown()) {
            requireLog(log, held.log());
        }
        return held;
    }

    private HeldLog held() throws IOException {
        try (Answer answer = get("/peer/holding")) {
            return HeldLog.ofLines(logId(answer.response), lines(answer));
        }
    }

    /**
     * Returns the instance up to which the peer's disk has a log.
     *
     * @throws IOException also if the peer has no disk, or another log
     */
    long stored(LogId log) throws IOException {
        try (Answer answer = get("/peer/stored")) {
            List<String> lines = lines(answer);
            if (lines.isEmpty()) {
                throw new IOException("it keeps its log in memory");
            }
            requireLog(log, logId(answer.response));
            return Long.parseLong(lines.getFirst());
        } catch (NumberFormatException e) {
            throw new IOException("its response names no instance: " + e.getMessage(), e);
        }
    }

    /**
     * Gives the spans of the peer's record of erasures that cover any instance of a gap.
     *
     * @throws IOException also if the peer has another log
     */
    public void forEachErasure(LogId log, ErasureRecord.Gap gap, Consumer<ErasureSpan> consumer) throws IOException {
        for (long after = gap.after(); after < gap.through();) {
            List<ErasureSpan> spans = parsed(log, "/peer/erasures?after=" + after + "&through=" + gap.through(),
                    "record of erasures", ErasureLines::span);
            spans.forEach(consumer);
            after = spans.isEmpty() ? gap.through() : Math.max(after + 1, spans.getLast().instance());
        }
    }

    private <T> List<T> parsed(LogId log, String path, String what, Function<String, T> ofLine) throws IOException {
        try (Answer answer = get(path)) {
            List<String> lines = lines(answer);
            requireLog(log, logId(answer.response));
            return lines.stream().map(ofLine).toList();
        } catch (IllegalArgumentException e) {
            throw new IOException("its " + what + " cannot be understood", e);
        }
    }

    /**
     * Returns the peer's origins of streams; no bytes if they do not cover a gap.
     *
     * @throws IOException also if the peer has another log
     */
    public byte[] origins(LogId log, StreamOrigins.Gap gap) throws IOException {
        return checked(log, "/peer/origins?first=" + gap.first() + "&last=" + gap.last());
    }

    /**
     * Fetches the end of a range as the peer has stored it; no instances if the peer lacks the last one. Every
     * instance that comes from a peer comes through this call.
     *
     * @throws IOException also if the peer has another log, or the response was changed on its way
     */
    public LogPart fetch(LogId log, InstanceRanges.Range range, long bytesMax) throws IOException {
        try {
            return LogPart.of(
                    checked(log,
                            "/peer/records?first=" + range.first() + "&last=" + range.last() + "&bytes=" + bytesMax),
                    range);
        } catch (IllegalArgumentException e) {
            throw new IOException("its records cannot be understood: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the values of an object after a checkpoint, as far as the peer gathers them for one response.
     *
     * @throws IOException also if the peer has another log, or not the instance after the checkpoint
     */
    PeerTail tail(LogId log, ObjectBase base) throws IOException {
        return PeerTail.of(base, checked(log, "/peer/tail?after=" + base.instance() + "&name="
                + URLEncoder.encode(base.name(), StandardCharsets.UTF_8)));
    }

    private byte[] checked(LogId log, String path) throws IOException {
        try (Answer answer = get(path); InputStream body = answer.body()) {
            requireLog(log, logId(answer.response));
            byte[] bytes = body.readAllBytes();
            if (Bytes.wrap(bytes).checksum() != number(answer.response, PeerServer.CHECKSUM, HEX)) {
                throw new IOException("the response to " + path + " does not match its checksum");
            }
            return bytes;
        }
    }

    /** Returns the messages of failures that the peer holds. */
    public List<FailureMessage> failures(LogId log) throws IOException {
        return parsed(log, "/peer/failures", "messages of failures", FailureMessage::ofLine);
    }

    private static List<String> lines(Answer answer) throws IOException {
        try (InputStream body = answer.body()) {
            byte[] lines = body.readAllBytes();
            if (lines.length != number(answer.response, PeerServer.LENGTH, DECIMAL)) {
                throw new EOFException("the response to " + answer.path + " was cut off");
            }
            return new String(lines, StandardCharsets.US_ASCII).lines().toList();
        }
    }

    /** Throws unless a peer's response is of this learner's log. */
    static void requireLog(LogId own, LogId theirs) throws IOException {
        if (!own.equals(theirs)) {
            throw new IOException("it has another log, " + theirs);
        }
    }

    /** The checkpoints that a peer offers, the deletions that it knows, and the peer's log. */
    public record Listed(LogId log, List<Offer> offers, List<CheckpointDeletion> deletions) {}

    /** Lists the newest checkpoint of each name, if the peer has as much of the log as that checkpoint needs. */
    public Listed checkpoints() throws IOException {
        // A learner of 0.7.0 lists the times and the deletions only on request.
        try (Answer answer = get("/peer/checkpoints?times=true")) {
            List<Offer> offers = new ArrayList<>();
            List<CheckpointDeletion> deletions = new ArrayList<>();
            for (String line : lines(answer)) {
                String[] words = line.split(" ", -1);
                if (words.length < 3) {
                    throw new IllegalArgumentException(line);
                }
                String name = URLDecoder.decode(words[1], StandardCharsets.UTF_8);
                if (!Checkpoint.isName(name)) {
                    throw new IOException("a list of checkpoints has the name '" + name + "'");
                }
                long instance = Long.parseLong(words[0]);
                long timeMillis = Long.parseLong(words[2]);
                if (words.length > 4 && words[3].equals(PeerServer.DELETED)) {
                    deletions.add(new CheckpointDeletion(name, instance, Long.parseLong(words[4]), timeMillis));
                } else {
                    offers.add(new Offer(instance, name, timeMillis));
                }
            }
            return new Listed(logId(answer.response), offers, deletions);
        } catch (IllegalArgumentException e) {
            throw new IOException("a list of checkpoints has a line that describes no checkpoint: " + e.getMessage(),
                    e);
        }
    }

    /** Takes the application's bytes of a checkpoint. */
    @FunctionalInterface
    interface BytesConsumer {
        void accept(InputStream bytes) throws IOException;
    }

    /**
     * Takes a checkpoint.
     *
     * @throws GoneException if the peer no longer has the checkpoint
     * @throws IOException also if the peer has another log
     */
    void checkpoint(LogId log, Offer wanted, BytesConsumer consumer) throws IOException {
        String path = CHECKPOINT_CALL + wanted.instance() + "&name="
                + URLEncoder.encode(wanted.name(), StandardCharsets.UTF_8);
        try (Answer answer = get(path); InputStream body = answer.body()) {
            requireLog(log, logId(answer.response));
            long length = number(answer.response, PeerServer.LENGTH, DECIMAL);
            consumer.accept(new FilterInputStream(body) {
                private long left = length;

                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
                }

                @Override
                public int read(byte[] bytes, int offset, int count) throws IOException {
                    int read = super.read(bytes, offset, count);
                    left -= Math.max(0, read);
                    if (read < 0 && left != 0) {
                        throw new EOFException("a checkpoint was cut off, " + left + " bytes before its end");
                    }
                    return read;
                }
            });
        }
    }

    private LearnerSnapshot whole(HttpURLConnection response, byte[] state) throws IOException {
        Bytes bytes = Bytes.wrap(state);
        if (bytes.checksum() != number(response, PeerServer.CHECKSUM, HEX)) {
            throw new GoneException(peer + " sent a snapshot that does not match its checksum");
        }
        return new LearnerSnapshot(number(response, PeerServer.INSTANCE, DECIMAL), logId(response), bytes);
    }

    /** Uses HttpURLConnection because, unlike the JDK's newer client, it times out in the middle of a response. */
    private Answer get(String path) throws IOException {
        HttpURLConnection connection = peers.http().open(peer.resolve(path));
        connection.setConnectTimeout(CONNECT_MILLIS_MAX);
        connection.setReadTimeout(SILENT_MILLIS_MAX);
        connection.setUseCaches(false);
        // With this header, closing an unfinished answer ends the connection, so the peer need not write the rest.
        connection.setRequestProperty("Connection", "close");
        byte[] asked = peers.seals().ask(connection);
        int status = connection.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            return new Answer(peers, connection, path, asked);
        }
        connection.disconnect();
        String answer = peer + " answers " + status + " to " + path;
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN) {
            throw new RefusedException("it answers " + status + " when it is asked for the log:"
                    + " paxos.security.http-token-file must hold a token that has the role reader there");
        }
        throw switch (status) {
            case HttpURLConnection.HTTP_GONE -> new GoneException(answer);
            // Every learner has all calls, so any other 404 comes from a proxy or another program.
            case HttpURLConnection.HTTP_NOT_FOUND -> path.startsWith(SNAPSHOT_CALL) || path.startsWith(CHECKPOINT_CALL)
                    ? new GoneException(answer) : new IOException(answer);
            case HttpURLConnection.HTTP_UNAVAILABLE -> new UnavailableException(answer);
            default -> new IOException(answer);
        };
    }

    private static LogId logId(HttpURLConnection response) throws IOException {
        return new LogId(number(response, PeerServer.LOG_ID, HEX));
    }

    private static long number(HttpURLConnection response, String header, int radix) throws IOException {
        String text = String.valueOf(response.getHeaderField(header));
        try {
            return radix == HEX ? Long.parseUnsignedLong(text, radix) : Long.parseLong(text, radix);
        } catch (NumberFormatException e) {
            throw new IOException(header + " is " + text, e);
        }
    }
}
