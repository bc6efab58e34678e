package io.synod.embedded;

import io.synod.Synod;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Embedded members on the loopback, at ports that were free, each with a directory of its own. */
public final class Members implements AutoCloseable {

    private static final int HTTP_ABOVE_UDP = 1_000;

    private final Path directory;
    private final List<Integer> ports = new ArrayList<>();
    private final Map<Integer, Synod> running = new HashMap<>();

    public Members(Path directory, int count) {
        this.directory = directory;
        while (ports.size() < count) {
            // The system gives no port of this range to a socket that asks for any.
            int port = ThreadLocalRandom.current().nextInt(24_000, 25_000);
            if (!ports.contains(port) && isFree(port)) {
                ports.add(port);
            }
        }
    }

    private static boolean isFree(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket _ = new DatagramSocket(port, loopback);
                ServerSocket _ = new ServerSocket(port + HTTP_ABOVE_UDP, 1, loopback)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    public String addresses() {
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    public int httpPort(int id) {
        return ports.get(id) + HTTP_ABOVE_UDP;
    }

    public Path directory(int id) {
        return directory.resolve("member-" + id);
    }

    public Synod start(int id, UnaryOperator<EmbeddedSynod.Builder> settings) {
        Synod started = settings.apply(EmbeddedSynod.member(id, addresses()).directory(directory(id))).start();
        running.put(id, started);
        return started;
    }

    public void startAll(UnaryOperator<EmbeddedSynod.Builder> settings) {
        for (int id = 0; id < ports.size(); id++) {
            start(id, settings);
        }
    }

    public Synod synod(int id) {
        return Objects.requireNonNull(running.get(id));
    }

    /** Makes a call to a member; a body makes it a {@code POST}. */
    public HttpResponse<String> call(int id, String path, @Nullable String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort(id) + path));
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send((headers.length == 0 ? request : request.headers(headers)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @Override
    public void close() {
        running.values().forEach(Synod::close);
    }
}
