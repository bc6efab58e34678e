package io.synod.peers;

import io.synod.benchmarks.load.LoadProgram;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Puts the {@link JGroupsMap} of the leader under load. All callers share one connection. Its own argument is the first
 * port.
 */
public final class JGroupsPutGet implements Entries {

    private static final int TIMEOUT_SECONDS = 10;

    private final int valueBytes;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<byte[]>> asked = new ConcurrentHashMap<>();
    private final BlockingQueue<byte[]> requests = new LinkedBlockingQueue<>();

    private JGroupsPutGet(int valueBytes) {
        this.valueBytes = valueBytes;
    }

    public static void main(String[] arguments) throws InterruptedException {
        LoadProgram.run(arguments, own -> load -> {
            JGroupsPutGet entries = new JGroupsPutGet(load.valueBytes());
            try (Socket leader = JGroupsClient.connect(Integer.parseInt(own.getFirst()))) {
                Thread.ofPlatform().daemon().start(() -> entries.send(leader));
                Thread.ofPlatform().daemon().start(() -> entries.receive(leader));
                PutGet.run(load, entries);
            }
        });
    }

    @Override
    public void put(int key, byte[] value) throws Exception {
        var _ = ask(JGroupsMap.PUT, key, value);
    }

    @Override
    public byte[] get(int key) throws Exception {
        return ask(JGroupsMap.GET, key, new byte[0]);
    }

    private byte[] ask(byte operation, int key, byte[] value) throws Exception {
        long number = numbers.incrementAndGet();
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        asked.put(number, answer);
        requests.add(ByteBuffer.allocate(JGroupsMap.HEAD_BYTES + valueBytes).putLong(number).put(operation).putInt(key)
                .put(value).array());
        return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Requests that wait at a time go out in one write. */
    private void send(Socket leader) {
        try {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(leader.getOutputStream(), 1 << 16));
            out.writeInt(JGroupsMap.HEAD_BYTES + valueBytes);
            while (true) {
                byte[] request = requests.poll();
                if (request == null) {
                    out.flush();
                    request = requests.take();
                }
                out.write(request);
            }
        } catch (IOException | InterruptedException e) {
            // Callers that wait for an answer say so.
        }
    }

    private void receive(Socket leader) {
        try {
            DataInputStream in = new DataInputStream(new BufferedInputStream(leader.getInputStream(), 1 << 16));
            while (true) {
                CompletableFuture<byte[]> answer = asked.remove(in.readLong());
                byte[] value = new byte[in.readInt()];
                in.readFully(value);
                if (answer != null) {
                    answer.complete(value);
                }
            }
        } catch (IOException e) {
            // Callers that wait for an answer say so.
        }
    }
}
