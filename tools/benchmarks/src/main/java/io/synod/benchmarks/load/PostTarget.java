package io.synod.benchmarks.load;

import io.synod.cli.load.generator.LoadGenerator;
import io.synod.cli.load.generator.LoadTarget;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Submits by {@code POST /api/values}, one value after the other over each of some connections that stay open. Its own
 * arguments are {@code HOST:PORT POST|OPTIONS}. The method {@code OPTIONS} submits nothing, and so shows what HTTP
 * alone costs.
 */
public final class PostTarget implements LoadTarget {

    private static final String LENGTH = "content-length:";
    private static final String SUCCESS = "HTTP/1.1 20";

    private final URI service;
    private final String method;

    private PostTarget(String service, String method) {
        this.service = URI.create("http://" + service);
        this.method = method;
    }

    public static void main(String[] arguments) throws InterruptedException {
        LoadProgram.run(arguments, own -> new PostTarget(own.get(0), own.get(1)));
    }

    @Override
    public void drive(LoadGenerator load) {
        byte[] request = (method + " /api/values HTTP/1.1\r\nHost: " + service.getAuthority() + "\r\nContent-Length: "
                + load.valueBytes() + "\r\n\r\n" + "v".repeat(load.valueBytes())).getBytes(StandardCharsets.US_ASCII);
        load.begin();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < load.outstanding(); i++) {
                threads.execute(() -> repeat(request, load));
            }
        }
    }

    /** Sends the request over one connection until the load is over. A failure ends the load. */
    private void repeat(byte[] request, LoadGenerator load) {
        try (Socket socket = new Socket(service.getHost(), service.getPort())) {
            socket.setTcpNoDelay(true);
            OutputStream out = socket.getOutputStream();
            InputStream in = new BufferedInputStream(socket.getInputStream());
            while (!load.isOver()) {
                long begunNanos = System.nanoTime();
                out.write(request);
                readAnswer(in);
                load.done(1, begunNanos);
            }
        } catch (IOException | RuntimeException e) {
            load.fail(e);
        }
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
