package io.synod.peers;

import io.synod.benchmarks.load.LoadProgram;
import io.synod.cli.load.LoadGenerator;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Puts the leader of the {@link JGroupsNode}s under load. Its own argument is the first port. */
public final class JGroupsClient {

    private static final int CONNECT_TRIES = 300;
    private static final int TIMEOUT_MILLIS = 10_000;

    private JGroupsClient() {}

    public static void main(String[] arguments) throws InterruptedException {
        LoadProgram.run(arguments, own -> load -> {
            try (Socket leader = connect(Integer.parseInt(own.getFirst()))) {
                run(load, leader.getInputStream(), leader.getOutputStream());
            }
        });
    }

    static Socket connect(int port) throws IOException, InterruptedException {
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
    private static void run(LoadGenerator load, InputStream in, OutputStream out) throws IOException {
        ByteBuffer answers = ByteBuffer.allocate(1 << 16);
        ByteBuffer values = ByteBuffer.allocate(load.outstanding() * load.valueBytes());
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(load.valueBytes()).array());
        load.begin();
        for (int i = 0; i < load.outstanding(); i++) {
            putValue(values, load);
        }
        while (!load.isOver()) {
            out.write(values.array(), 0, values.position());
            values.clear();
            int read = in.read(answers.array(), answers.position(), answers.remaining());
            if (read < 0) {
                throw new EOFException("the leader refused a value, or ended");
            }
            answers.position(answers.position() + read).flip();
            while (answers.remaining() >= Long.BYTES) {
                load.done(1, answers.getLong());
                putValue(values, load);
            }
            answers.compact();
        }
    }

    /** All but the time stays zero, and so is no operation on the {@link JGroupsMap}. */
    private static void putValue(ByteBuffer values, LoadGenerator load) {
        int begin = values.position();
        values.putLong(System.nanoTime()).position(begin + load.valueBytes());
    }
}
