package io.synod.node.api;

import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.flag;
import static io.synod.node.http.Parameter.text;
import static io.synod.node.http.Parameter.texts;
import static io.synod.protocol.RoleType.LEARNER;

import io.synod.checkpoint.Checkpoint;
import io.synod.cluster.key.HttpRole;
import io.synod.connection.Multiplexer;
import io.synod.node.connection.ChannelSubscription;
import io.synod.node.connection.ConnectionToken;
import io.synod.node.http.Call;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.entry.ObjectLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The connection of the Java library, and the calls that only it needs. Only our programs make these calls. */
public final class ConnectionApi {

    public static final Call WEB_SOCKET = new Call("GET", Multiplexer.PATH, "connect", "Connect an application")
            .at(LEARNER).unpublished().webSocket(byte[].class, byte[].class).limitedByHandler();

    static final List<Call> ALL = List.of(WEB_SOCKET,
            PeerApi.call("GET", "/peer/subscription", "subscribeInConnection",
                    "The delivered values, within a connection")
                    .parameter(text(QUERY, "from", "Where to begin"))
                    .parameter(texts("stream", "Only the values of these streams"))
                    .parameter(text(QUERY, "object", "Only the values of this replicated object"))
                    .parameter(text(QUERY, "client", "Only the values of this session"))
                    .parameter(text(QUERY, "log", "The id of the log that the position is of"))
                    .parameter(flag(QUERY, "progress", "Also tell how far the log was searched"))
                    .parameter(ReadApi.CONSUMER).parameter(ReadApi.EPOCH)
                    .limitedBy(request -> request.rights().requireRead(request.query()))
                    .handledBy(served -> request -> ChannelSubscription.start(request, served.subscribers(),
                            served.learner().log())),
            new Call("POST", Multiplexer.RENEWAL_PATH, "renewToken", "Give a connection the token of this call")
                    .at(LEARNER).unpublished().takes(HttpRole.READER).revealsNoNames().unaudited()
                    .response(200, "The connection has the new token")
                    .handledBy(served -> ConnectionToken::renew),
            PeerApi.call("GET", "/peer/extent", "readExtent",
                    "The log's id, its first and last instance here, and the limit on values")
                    .revealsNoNames()
                    .handledBy(served -> request -> {
                        DeliveredLog log = served.learner().log();
                        request.bytes(longs(log.logId().value(), log.first(), log.last(),
                                served.node().core().description().valueBytesMax()));
                    }),
            PeerApi.call("GET", "/peer/newest", "findNewestCheckpoint",
                    "The newest checkpoint of a name that any learner has")
                    .parameter(text(QUERY, "name", "The name of the checkpoint").required())
                    .limitedBy(request -> request.rights().requireCheckpointLookup(request.text("name")))
                    .handledBy(served -> request -> request.bytes(newest(served.learner(), request.text("name")))));

    private ConnectionApi() {}

    /**
     * Returns the instance and the age in milliseconds. The instance is 0 for none, and -1 without a disk. If another
     * learner may have the snapshot, a text says so: a new object needs none, and must begin while a learner is down.
     */
    private static byte[] newest(LearnerPart learner, String name) throws InterruptedException {
        if (!learner.hasDisk()) {
            return longs(-1, 0);
        }
        try {
            Checkpoint newest = learner.checkpointToBeginAt(name);
            return newest == null ? longs(0, 0)
                    : longs(newest.instance(), learner.log().clock().presentMillis() - newest.timeMillis());
        } catch (IOException e) {
            String doubt = String.valueOf(e.getMessage());
            if (name.startsWith(ObjectLayout.SKIPS)) {
                throw ProblemException.unavailable(doubt);
            }
            byte[] text = doubt.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(2 * Long.BYTES + text.length).put(2 * Long.BYTES, text).array();
        }
    }

    private static byte[] longs(long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        return bytes.array();
    }
}
