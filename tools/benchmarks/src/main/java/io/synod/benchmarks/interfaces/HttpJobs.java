package io.synod.benchmarks.interfaces;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Does the jobs by plain requests of HTTP to one host, whose URL is the argument. */
public final class HttpJobs extends JobProgram {

    private static final int BATCH_ITEMS = 1_000;
    private static final int PAGE_VALUES = 2_000;

    private record Read(long values, String next) {}

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String api;
    /** How far the streams of commands were read. */
    private final Map<String, String> positions = new ConcurrentHashMap<>();

    private HttpJobs(String origin) {
        api = origin + "/api/";
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new HttpJobs(arguments[0]).serve();
    }

    @Override
    long call(Job job, String stream, int items) throws IOException, InterruptedException {
        return switch (job) {
            case APPEND -> append(stream, items);
            case KEYED -> inParallel(items, (_, item) -> send(request("values?stream=" + stream)
                    .header("Idempotency-Key", stream + "/" + item).POST(BodyPublishers.ofString(Job.EVENT))));
            case READ, LOAD -> read(stream, "earliest").values;
            case FOLLOW -> follow(stream, items);
            case CONSUME -> consume(stream);
            case COMMAND -> inParallel(items, (caller, _) -> command(prefixOf(stream) + caller));
            case STREAMS -> list(items);
            case CONSUMERS -> send(request("consumers")).path("consumers").valueStream()
                    .filter(one -> one.path("name").asString().startsWith("lagging-")).count();
        };
    }

    private HttpRequest.Builder request(String call) {
        return HttpRequest.newBuilder(URI.create(api + call));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() >= HttpURLConnection.HTTP_MULT_CHOICE) {
            throw new IOException(response + ": " + response.body());
        }
        return JsonMapper.shared().readTree(response.body());
    }

    private void post(Map<String, Object> append) throws IOException, InterruptedException {
        var _ = send(request("appends").header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(JsonMapper.shared().writeValueAsBytes(append))));
    }

    private static List<?> events(String stream, int count) {
        return Collections.nCopies(count, Map.of("value", Job.EVENT, "streams", List.of(stream)));
    }

    private long append(String stream, int items) throws IOException, InterruptedException {
        for (int done = 0; done < items; done += BATCH_ITEMS) {
            post(Map.of("values", events(stream, Math.min(BATCH_ITEMS, items - done))));
        }
        return items;
    }

    private Read read(String stream, String from) throws IOException, InterruptedException {
        long values = 0;
        String next = from;
        while (true) {
            JsonNode page = send(request("values?stream=" + stream + "&limit=" + PAGE_VALUES + "&from=" + next));
            values += page.path("values").size();
            next = page.path("next").asString();
            if (Long.parseLong(next.substring(0, next.indexOf(':'))) > page.path("lastInstance").asLong()) {
                return new Read(values, next);
            }
        }
    }

    private long follow(String stream, int items) throws IOException, InterruptedException {
        try (Stream<String> lines = http.send(request("values?follow=true&from=earliest&stream=" + stream)
                .header("Accept", "application/x-ndjson").build(), BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> !line.isEmpty()).limit(items).map(JsonMapper.shared()::readTree)
                    .filter(line -> line.has("value")).count();
        }
    }

    private long consume(String stream) throws IOException, InterruptedException {
        Read read = read(stream, "earliest");
        move(null, read.next);
        move(read.next, null);
        return read.values;
    }

    private void move(@Nullable String from, @Nullable String to) throws IOException, InterruptedException {
        post(Map.of("moves", List.of(
                JsonMapper.shared().createObjectNode().put("consumer", "http").put("from", from).put("to", to))));
    }

    private void command(String stream) throws IOException, InterruptedException {
        String next = read(stream, positions.getOrDefault(stream, "earliest")).next;
        positions.put(stream, next);
        post(Map.of("values", events(stream, 1), "if", List.of(Map.of("stream", stream, "unchangedSince", next))));
    }

    private long list(int items) throws IOException, InterruptedException {
        long got = 0;
        String after = "";
        do {
            JsonNode page =
                    send(request(
                            "streams?prefix=" + Job.SHORT + "&limit=" + Math.min(BATCH_ITEMS, items - got) + after));
            got += page.path("streams").size();
            after = page.path("next").isNull() ? "" : "&after=" + page.path("next").asString();
        } while (!after.isEmpty() && got < items);
        return got;
    }
}
