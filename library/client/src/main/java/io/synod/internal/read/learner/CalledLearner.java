package io.synod.internal.read.learner;

import io.synod.cluster.http.Endpoint;
import io.synod.cluster.http.Endpoint.Body;
import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.JsonObject;
import io.synod.cluster.http.ProblemDetails;
import io.synod.cluster.http.ServiceCalls;
import io.synod.learner.state.ObjectHistory;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamListing;
import io.synod.read.ListRequest;
import io.synod.read.LogEnd;
import io.synod.read.LogPage;
import io.synod.read.PageRequest;
import io.synod.read.ReadRequest;
import io.synod.response.ErasureList;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A learner in another process, as far as it gets the same calls by HTTP and within a connection. */
public abstract class CalledLearner implements LearnerCalls {

    private static final String LOG = "Synod-Log";
    private static final String ERASURES = "/api/erasures";
    private static final Duration STATE_MAX = Duration.ofSeconds(10);
    protected static final Duration ANSWER_MAX = Duration.ofSeconds(30);
    private static final Duration LIMIT_ANSWER_MAX = Duration.ofSeconds(3);
    private static final long UPLOADED_BYTES_A_SECOND_MIN = 1 << 20;

    final Endpoint endpoint;

    protected CalledLearner(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Override
    public LogPage page(PageRequest request) throws IOException {
        return whole(LogPage.read(get(targetOf(request))));
    }

    /** Waits for the page that {@link #beginPage} has asked for. */
    public LogPage page(Endpoint.Pending begun) throws IOException {
        return whole(LogPage.read(bodyOf(begun.answer(ANSWER_MAX))));
    }

    /** Asks for a page as {@link Endpoint#begin} does. */
    public Endpoint.@Nullable Pending beginPage(PageRequest request) {
        return endpoint.begin(targetOf(request));
    }

    private static String targetOf(PageRequest request) {
        LogEnd seen = request.seen();
        return (seen == null ? PageRequest.LINEARIZABLE_PATH + "?"
                : PageRequest.LOCAL_PATH + "?seen=" + seen.instance() + "&seenIn=" + seen.log() + "&")
                + queryOf(request.read()) + (request.isNewestFirst() ? "&order=newest" : "")
                + (request.limit() < PageRequest.LIMIT_MAX ? "&limit=" + request.limit() : "");
    }

    protected static String queryOf(ReadRequest read) {
        return "from=" + encode(read.from().toString()) + pair("log", read.log())
                + pair("stream", read.streams().isEmpty() ? null : String.join("\n", read.streams()))
                + pair("client", read.session()) + pair("object", read.object())
                + (read.epoch() == 0 ? "" : pair("consumer", read.consumer()) + pair("epoch", read.epoch()));
    }

    private static String pair(String name, @Nullable Object value) {
        return value == null ? "" : "&" + name + "=" + encode(value.toString());
    }

    protected static <T> T whole(@Nullable T response) throws IOException {
        if (response == null) {
            throw new IOException("its response is cut short");
        }
        return response;
    }

    @Override
    public StreamListing listStreams(ListRequest request) throws IOException {
        // A learner drops one asterisk at the end of a prefix, which may end in one itself.
        return whole(StreamListing.read(get(StreamListing.PATH + "?limit=" + request.limit()
                + pair("prefix", request.prefix().utf8() + "*") + pair("after", request.after().utf8()))));
    }

    @Override
    public ErasureState erase(String stream, LogId log, LogPosition upTo) throws IOException {
        String json = JsonObject.write(Map.of("stream", stream, "upTo", upTo.toString(), "logId", log.toString()));
        return erasureOf(endpoint.call(ERASURES, json, ANSWER_MAX));
    }

    @Override
    public ErasureState erasure(long instance) throws IOException {
        String which = instance == LearnerCalls.LATEST_ERASURE ? "latest" : Long.toString(instance);
        return erasureOf(endpoint.call(ERASURES + "/" + which, null, STATE_MAX));
    }

    @Override
    public ErasureList erasuresAfter(long instance) throws IOException {
        JsonObject page = JsonObject.parse(get(ERASURES + "?after=" + instance));
        List<ErasureList.Item> items = new ArrayList<>();
        for (Object element : page.get("erasures", List.class)) {
            JsonObject item = whole(element instanceof JsonObject object ? object : null);
            items.add(new ErasureList.Item(item.get("instance", Long.class), item.get("stream", String.class),
                    item.get("before", String.class), item.find("time", String.class)));
        }
        List<ErasureList.Gap> gaps = new ArrayList<>();
        for (Object element : page.get("gaps", List.class)) {
            JsonObject gap = whole(element instanceof JsonObject object ? object : null);
            gaps.add(new ErasureList.Gap(gap.get("firstInstance", Long.class), gap.get("lastInstance", Long.class)));
        }
        return new ErasureList(page.get("logId", String.class), items, page.get("next", Long.class),
                page.get("more", Boolean.class), page.get("complete", Boolean.class), gaps,
                page.get("inherited", Long.class).intValue(), page.find("stale", String.class));
    }

    private ErasureState erasureOf(ServiceCalls.Response response) throws IOException {
        return ErasureState.parse(bodyOf(response));
    }

    @Override
    public ConsumerView consumer(String name, ConsumerAction action, Duration wait)
            throws IOException, InterruptedException {
        ConsumerMessages.Message request = ConsumerMessages.requestOf(name, action);
        return ConsumerMessages.parse(bodyOf(callOnce(request.path(), request.json(), wait)));
    }

    /** Makes a call that is not repeated, and that takes no longer than the given time. */
    protected ServiceCalls.Response callOnce(String path, @Nullable String json, Duration wait)
            throws IOException, InterruptedException {
        return endpoint.call(path, json, wait);
    }

    protected byte[] get(String target) throws IOException {
        return bodyOf(endpoint.call(target, null, ANSWER_MAX));
    }

    protected byte[] bodyOf(ServiceCalls.Response response) throws LearnerException {
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw refusalOf(response.status(), response.body());
        }
        return response.body();
    }

    protected LearnerException refusalOf(int status, byte[] body) {
        return new LearnerException(status, endpoint + ": " + HttpStreamCalls.refusal(status, body),
                ProblemDetails.parse(body).type());
    }

    @Override
    public int valueBytesMax() throws IOException {
        byte[] extent = bodyOf(endpoint.call("/peer/extent", null, LIMIT_ANSWER_MAX));
        return (int) ByteBuffer.wrap(whole(extent.length < 4 * Long.BYTES ? null : extent)).getLong(3 * Long.BYTES);
    }

    @Override
    public StreamCalls streams() {
        return new HttpStreamCalls(endpoint);
    }

    protected static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public byte[] state() throws IOException {
        return bodyOf(endpoint.call("/peer/state", null, STATE_MAX));
    }

    @Override
    public LogId loadSnapshot(String name, long instance, OutputStream into) throws IOException {
        Endpoint.Reply response = endpoint.download(pathOf(name, "" + instance), into, STATE_MAX);
        String log = response.headers().apply(LOG);
        if (response.status() != HttpURLConnection.HTTP_OK || !log.matches("[0-9a-f]{16}")) {
            throw new IOException(endpoint + " answers " + response.status() + " to the request for a snapshot");
        }
        return new LogId(Long.parseUnsignedLong(log, 16));
    }

    @Override
    public @Nullable ObjectHistory historyOf(String object) throws IOException {
        byte[] history = bodyOf(endpoint.call("/peer/object?name=" + encode(object), null, STATE_MAX));
        if (history.length == 0) {
            return null;
        }
        try {
            return ObjectHistory.read(history);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void storeSnapshot(String name, LogId log, long instance, Body state)
            throws IOException, InterruptedException {
        Endpoint.Reply response = endpoint.send("PUT", pathOf(name, "" + instance), Map.of(LOG, log.toString()), state,
                ANSWER_MAX.plusSeconds(state.bytes() / UPLOADED_BYTES_A_SECOND_MIN));
        int status = response.status();
        if (status != HttpURLConnection.HTTP_OK && status != HttpURLConnection.HTTP_CREATED) {
            throw new IOException(HttpStreamCalls.refusal(status, response.body()));
        }
    }

    @Override
    public String howToStore(String name, String text) throws IOException {
        ServiceCalls.Response response = endpoint.call("/api/position", null, ANSWER_MAX);
        String last = response.status() == HttpURLConnection.HTTP_OK
                ? JsonObject.parse(response.body()).get("instance", Long.class).toString() : "LAST-INSTANCE";
        return "echo " + text + " | curl -fsS -T - '" + endpoint.uri(pathOf(name, last)) + "'";
    }

    static String pathOf(String name, String which) {
        return "/api/checkpoints/" + which + "?name=" + encode(name);
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
