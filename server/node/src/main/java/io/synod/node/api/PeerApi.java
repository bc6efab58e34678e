package io.synod.node.api;

import static io.synod.node.http.Call.Content.bytes;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.integer;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.node.http.Parameter.texts;
import static io.synod.protocol.RoleType.LEARNER;

import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.key.Grant.Access;
import io.synod.cluster.key.HttpRole;
import io.synod.learner.state.ObjectHistory;
import io.synod.node.client.RemoteTables;
import io.synod.node.http.Call;
import io.synod.node.http.Handler;
import io.synod.node.http.Parameter;
import io.synod.node.http.ServedNode;
import io.synod.node.learner.peer.LeaseCall;
import io.synod.node.learner.peer.PeerServer;
import io.synod.node.reading.BinaryPages;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.StreamChecks;
import io.synod.node.reading.StreamPages;
import io.synod.node.sharing.LearnerTables;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.PageRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The calls that other learners and the library make. They are not published, because only our programs make them. */
final class PeerApi {

    private static final Parameter LOG = text(QUERY, "log", "The id of the log that the positions are of");

    static final List<Call> ALL = List.of(
            call("GET", "/peer/log", "transferLog", "The decided batches, for a learner of version 0.7.0").sealed()
                    .parameter(number(QUERY, "from", "The first instance").required())
                    .handledBy(served -> request -> server(served).log(request.number("from"), request.exchange())),
            call("GET", "/peer/snapshot", "transferSnapshot", "The log's state at an instance").sealed()
                    .parameter(number(QUERY, "instance", "The instance of the snapshot").required())
                    .parameter(integer(QUERY, "offset", "How many bytes to skip"))
                    .handledBy(served -> request -> server(served).snapshot(request.number("instance"),
                            Objects.requireNonNullElse(request.integer("offset"), 0), request.exchange())),
            call("GET", "/peer/snapshots", "listSnapshots", "The instances that have a snapshot").sealed()
                    .handledBy(served -> request -> server(served).snapshots(request.exchange())),
            call("GET", "/peer/checkpoints", "listNewestCheckpoints", "The newest checkpoint of each name").sealed()
                    .handledBy(served -> request -> server(served).checkpoints(request.exchange())),
            call("GET", "/peer/checkpoint", "transferCheckpoint", "An application's bytes of a checkpoint").sealed()
                    .parameter(number(QUERY, "instance", "The instance of the checkpoint").required())
                    .parameter(text(QUERY, "name", "The name of the checkpoint"))
                    .handledBy(served -> request -> server(served).checkpoint(request.number("instance"),
                            request.text("name"), request.exchange())),
            call("GET", "/peer/tail", "transferTail", "The values of an object after its checkpoint").sealed()
                    .parameter(text(QUERY, "name", "The name of the checkpoint").required())
                    .parameter(number(QUERY, "after", "The instance of the checkpoint").required())
                    .handledBy(served -> request -> server(served).tail(request.text("name"), request.number("after"),
                            request.exchange())),
            call("GET", "/peer/stored", "readStored", "The instance up to which the log is on the disk").sealed()
                    .handledBy(served -> request -> server(served).stored(served.learner().held().holding(),
                            request.exchange())),
            call("GET", "/peer/holding", "readHolding", "What this learner holds, and by which limits").sealed()
                    .handledBy(served -> request -> server(served)
                            .holding(served.learner().holdings().answer(), request.exchange())),
            call("GET", "/peer/records", "transferRecords", "The end of a range, as it is stored").sealed()
                    .parameter(number(QUERY, "first", "The first instance of the range").required())
                    .parameter(number(QUERY, "last", "The last instance of the range").required())
                    .parameter(number(QUERY, "bytes", "At how many bytes the response ends").required())
                    .handledBy(served -> request -> server(served).records(request.number("first"),
                            request.number("last"), request.number("bytes"), request.exchange())),
            call("GET", "/peer/erasures", "transferErasures", "A part of the record of erasures").sealed()
                    .parameter(number(QUERY, "after", "The instance before the part").required())
                    .parameter(number(QUERY, "through", "The last instance of the part").required())
                    .handledBy(served -> request -> server(served).erasures(served.learner().erasureRecord(),
                            request.number("after"), request.number("through"), request.exchange())),
            call("GET", "/peer/origins", "transferOrigins", "The first instance of each stream").sealed()
                    .parameter(number(QUERY, "first", "The first instance that the origins must cover").required())
                    .parameter(number(QUERY, "last", "The last instance that the origins must cover").required())
                    .handledBy(served -> request -> server(served).origins(request.number("first"),
                            request.number("last"), request.exchange())),
            call("GET", "/peer/failures", "transferFailures", "The messages of consumers' failures").sealed()
                    .handledBy(served -> request -> server(served).failures(
                            served.learner().calls().failureMessages().held(),
                            request.exchange())),
            call("GET", LeaseCall.PATH, "renewLeases", "Begin the leases of consumers anew").sealed()
                    .parameter(text(QUERY, "claims", "The random numbers of the claims").required())
                    .handledBy(served -> request -> served.learner().calls().leaseCall().answer(
                            served.learner().calls().quietRenewals().take(LeaseCall.claimsIn(request.text("claims"))),
                            request.exchange())),
            call("GET", RemoteTables.PATH, "listConsumerNames", "The names of the consumers")
                    .handledBy(served -> request -> request.bytes(
                            String.join("\n", new LearnerTables(served.learner()).consumerNames())
                                    .getBytes(StandardCharsets.UTF_8))),
            call("GET", "/peer/state", "transferState", "The log's state at the last delivered instance")
                    .handledBy(served -> held(served, request -> served.learner().calls().states().newest())),
            call("GET", "/peer/object", "readObjectHistory", "The past of a replicated object")
                    .limitedBy(request -> request.rights().requireObject(Access.READ, request.text("name")))
                    .parameter(text(QUERY, "name", "The name of the object").required())
                    .handledBy(served -> request -> {
                        ObjectHistory history = served.learner().calls().states().historyOf(request.text("name"));
                        request.bytes(history == null ? new byte[0] : history.toBytes());
                    }),
            pageCall(PageRequest.LINEARIZABLE_PATH, "readBinaryPage", "A page of the log").linearizable(),
            pageCall(PageRequest.LOCAL_PATH, "readLocalBinaryPage", "A page of the log, for which no quorum is asked")
                    .parameter(number(QUERY, "seen", "The last instance that the caller has seen"))
                    .parameter(text(QUERY, "seenIn", "The id of the log in which the caller has seen it")),
            call("GET", HttpStreamCalls.ENVELOPES_PATH, "readEnvelopes", "Decided instances without their values")
                    .parameter(number(QUERY, "from", "The first instance").required()).parameter(LOG.required())
                    .handledBy(served -> held(served,
                            request -> checks(served).envelopes(request.text("log"), request.number("from"))
                                    .toBytes())),
            call("GET", StreamListing.PATH, "readBinaryStreams", "A page of the list of streams")
                    .limitedByHandler()
                    .parameter(text(QUERY, "prefix", "Only the streams whose names begin so"))
                    .parameter(text(QUERY, "after", "Only the streams after this name"))
                    .parameter(integer(QUERY, "limit", "How many streams at most"))
                    .handledBy(served -> held(served, request -> StreamPages
                            .listing(served.learner(),
                                    new ReadParameters(request.query(), "prefix", "after", "limit").list(),
                                    request.rights())
                            .toBytes())),
            call("GET", HttpStreamCalls.PATH, "readLevel", "The protocol level at which the log is read")
                    .revealsNoNames()
                    .handledBy(served -> request -> request.bytes(new byte[] {(byte) checks(served).level()})),
            call("POST", HttpStreamCalls.KEYS_PATH, "findKeys", "Look up old idempotency keys")
                    .takes(HttpRole.READER).unaudited().body(bytes(Call.BYTES))
                    .handledBy(served -> request -> request.bytes(checks(served).findKeys(request.body()))),
            call("POST", HttpStreamCalls.PATH, "checkAppend", "Hold the conditions of an append against the log")
                    .limitedByHandler()
                    .takes(HttpRole.READER).unaudited().parameter(LOG).body(bytes(Call.BYTES))
                    .handledBy(served -> request -> request
                            .bytes(checks(served).check(request.query(), request.body(), request.rights()))));

    private PeerApi() {}

    static Call call(String method, String path, String id, String summary) {
        return new Call(method, path, id, summary).at(LEARNER).unpublished().response(200, summary, bytes(Call.BYTES));
    }

    private static Call pageCall(String path, String id, String summary) {
        return call("GET", path, id, summary).limitedBy(request -> request.rights().requireRead(request.query()))
                .parameter(text(QUERY, "from", "Where to begin"))
                .parameter(integer(QUERY, "limit", "How many values at most"))
                .parameter(texts("stream", "Only the values of these streams"))
                .parameter(text(QUERY, "order", "oldest or newest")).parameter(LOG)
                .parameter(ReadApi.CONSUMER).parameter(ReadApi.EPOCH)
                .handledBy(served -> {
                    BinaryPages pages = new BinaryPages(served.learner().log(), checks(served));
                    return held(served, request -> pages
                            .page(ReadParameters.page(request.query(), path.equals(PageRequest.LOCAL_PATH)),
                                    request.exchange().readIndex() != null)
                            .toBytes());
                });
    }

    private static Handler held(ServedNode served, BudgetedResponses.Maker maker) {
        return new BudgetedResponses(served.subscribers().budget(), Call.BYTES, maker);
    }

    private static PeerServer server(ServedNode served) {
        return served.learner().calls().peerServer();
    }

    private static StreamChecks checks(ServedNode served) {
        return new StreamChecks(served.learner());
    }
}
