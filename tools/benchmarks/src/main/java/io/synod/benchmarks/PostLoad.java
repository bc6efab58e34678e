package io.synod.benchmarks;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.jspecify.annotations.Nullable;

/**
 * Submits values of 64 bytes by {@code POST /api/values}, one after the other over each of some connections that stay open, and prints values a second
 * and p50 in microseconds.
 *
 * <pre>
 *   PostLoad http://127.0.0.1:8900 CONNECTIONS WARMUP-SECONDS SECONDS [OPTIONS]
 * </pre>
 *
 * With the method {@code OPTIONS} nothing is submitted, which shows what HTTP alone costs.
 */
public final class PostLoad {

    private static final int VALUE_BYTES = 64;
    private static final String LENGTH = "content-length:";
    private static final String SUCCESS = "HTTP/1.1 20";

    private PostLoad() {}

    public static void main(String[] arguments) throws Exception {
        URI service = URI.create(arguments[0]);
        String method = arguments.length > 4 ? arguments[4] : "POST";
        int connections = Integer.parseInt(arguments[1]);
        long beginNanos = System.nanoTime() + Long.parseLong(arguments[2]) * 1_000_000_000;
        long seconds = Long.parseLong(arguments[3]);
        long endNanos = beginNanos + seconds * 1_000_000_000;
        ConcurrentHistogram micros = new ConcurrentHistogram(3);
        LongAdder values = new LongAdder();
        List<Thread> threads = new ArrayList<>();
        AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
        for (int i = 0; i < connections; i++) {
            threads.add(Thread.startVirtualThread(() -> {
                try (Socket socket = new Socket(service.getHost(), service.getPort())) {
                    socket.setTcpNoDelay(true);
                    byte[] request =
                            (method + " /api/values HTTP/1.1\r\nHost: " + service.getAuthority()
                                    + "\r\nContent-Length: "
                                    + VALUE_BYTES + "\r\n\r\n" + "v".repeat(VALUE_BYTES))
                                    .getBytes(StandardCharsets.US_ASCII);
                    OutputStream out = socket.getOutputStream();
                    InputStream in = new BufferedInputStream(socket.getInputStream());
                    while (System.nanoTime() - endNanos < 0) {
                        long begunNanos = System.nanoTime();
                        out.write(request);
                        readAnswer(in);
                        long now = System.nanoTime();
                        if (begunNanos - beginNanos >= 0 && now - endNanos < 0) {
                            values.increment();
                            micros.recordValue((now - begunNanos) / 1_000);
                        }
                    }
                } catch (IOException e) {
                    failure.set(e);
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        if (failure.get() != null) {
            throw new IOException("a connection failed, so there is no figure", failure.get());
        }
        System.out.printf("%d %d%n", values.sum() / seconds, micros.getValueAtPercentile(50));
    }

    private static void readAnswer(InputStream in) throws IOException {
        String status = line(in);
        int length = 0;
        for (String header = line(in); !header.isEmpty(); header = line(in)) {
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Integer.parseInt(header.substring(LENGTH.length()).strip());
            }
        }
        byte[] body = in.readNBytes(length);
        if (!status.startsWith(SUCCESS)) {
            throw new IOException(status + " " + new String(body, StandardCharsets.UTF_8));
        }
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection ended");
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }
}
