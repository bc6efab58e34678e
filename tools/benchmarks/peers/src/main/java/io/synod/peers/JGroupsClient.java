package io.synod.peers;

import io.synod.benchmarks.load.LoadProgram;
import io.synod.cli.load.generator.LoadGenerator;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/** Puts the leader of the {@link JGroupsNode}s under load. Its own argument is the first port. */
public final class JGroupsClient {

    private static final int CONNECT_TRIES = 300;
    private static final int TIMEOUT_MILLIS = 10_000;

    private JGroupsClient() {}

    public static void main(String[] arguments) throws InterruptedException {
        LoadProgram.run(arguments, own -> load -> {
            try (Socket leader = connect(Integer.parseInt(own.getFirst()))) {
                OutputStream out = leader.getOutputStream();
                out.write(ByteBuffer.allocate(Integer.BYTES).putInt(load.valueBytes()).array());
                if (load.hasRate()) {
                    // A low rate leaves the connection silent for long. The generator notices a missing answer.
                    leader.setSoTimeout(0);
                    runOpenLoop(load, leader.getInputStream(), out);
                } else {
                    runClosedLoop(load, leader.getInputStream(), out);
                }
            }
        });
    }

    private static Socket connect(int port) throws IOException, InterruptedException {
        for (int i = 0; i < CONNECT_TRIES; i++) {
            Socket server = new Socket(InetAddress.getLoopbackAddress(), port + JGroupsNode.FRONT_ABOVE + i % 3);
            server.setTcpNoDelay(true);
            server.setSoTimeout(TIMEOUT_MILLIS);
            if (server.getInputStream().read() == 1) {
                return server;
            }
            server.close();
            Thread.sleep(100);
        }
        throw new ConnectException("none of the three servers leads");
    }

    /** Each answer sends the next value; those of one read go out in one write. */
    private static void runClosedLoop(LoadGenerator load, InputStream in, OutputStream out) throws IOException {
        ByteBuffer answers = ByteBuffer.allocate(1 << 16);
        ByteBuffer values = ByteBuffer.allocate(load.outstanding() * load.valueBytes());
        load.begin();
        int room = load.outstanding();
        while (!load.isOver()) {
            for (int i = 0; i < room; i++) {
                putValue(values, load, System.nanoTime());
            }
            out.write(values.array(), 0, values.position());
            values.clear();
            room = readAnswers(load, in, answers);
        }
    }

    /** Values that are due together go out in one write, and a second thread reads the answers. */
    private static void runOpenLoop(LoadGenerator load, InputStream in, OutputStream out) throws IOException {
        AtomicBoolean finished = new AtomicBoolean();
        Thread.ofPlatform().name("answers").daemon().start(() -> {
            ByteBuffer answers = ByteBuffer.allocate(1 << 16);
            try {
                while (!finished.get()) {
                    var _ = readAnswers(load, in, answers);
                }
            } catch (IOException e) {
                // Closing the connection after the load is what ends this thread.
                if (!finished.get()) {
                    load.fail(e);
                }
            }
        });
        ByteBuffer values = ByteBuffer.allocate(load.outstanding() * load.valueBytes());
        load.offer(dueNanos -> {
            for (long due : dueNanos) {
                putValue(values, load, due);
            }
            out.write(values.array(), 0, values.position());
            values.clear();
        });
        finished.set(true);
    }

    /** Reads once, reports the answers that are whole, and returns their number. */
    private static int readAnswers(LoadGenerator load, InputStream in, ByteBuffer answers) throws IOException {
        int read = in.read(answers.array(), answers.arrayOffset() + answers.position(), answers.remaining());
        if (read < 0) {
            throw new EOFException("the leader refused a value, or ended");
        }
        answers.position(answers.position() + read).flip();
        int count = answers.remaining() / Long.BYTES;
        for (int i = 0; i < count; i++) {
            load.done(1, answers.getLong());
        }
        answers.compact();
        return count;
    }

    /** All but the time stays zero. */
    private static void putValue(ByteBuffer values, LoadGenerator load, long begunNanos) {
        int begin = values.position();
        values.putLong(begunNanos).position(begin + load.valueBytes());
    }
}
