package io.synod.peers;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.synod.benchmarks.load.LoadProgram;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Puts the leader of three servers of etcd under load. Its own argument is the first port. */
public final class EtcdPutGet {

    private static final int TIMEOUT_SECONDS = 10;

    private record Keys(KV keys) implements Entries {
        @Override
        public void put(int key, byte[] value) throws Exception {
            var _ = await(keys.put(name(key), ByteSequence.from(value)));
        }

        /** Linearizable, as etcd has it by default. */
        @Override
        public byte[] get(int key) throws Exception {
            List<KeyValue> found = await(keys.get(name(key))).getKvs();
            return found.isEmpty() ? new byte[0] : found.getFirst().getValue().getBytes();
        }

        private static ByteSequence name(int key) {
            return ByteSequence.from(ByteBuffer.allocate(Integer.BYTES).putInt(key).array());
        }
    }

    private EtcdPutGet() {}

    public static void main(String[] arguments) throws InterruptedException {
        LoadProgram.run(arguments, own -> load -> {
            try (Client leader = connect(Integer.parseInt(own.getFirst()))) {
                PutGet.run(load, new Keys(leader.getKVClient()));
            }
        });
    }

    private static Client connect(int port) throws Exception {
        for (int id = 0; id < 3; id++) {
            String server = "http://127.0.0.1:" + (port + id);
            Client client = Client.builder().endpoints(server).build();
            StatusResponse status = await(client.getMaintenanceClient().statusMember(server));
            if (status.getLeader() == status.getHeader().getMemberId()) {
                return client;
            }
            client.close();
        }
        throw new ConnectException("none of the three servers leads");
    }

    private static <T> T await(CompletableFuture<T> answer) throws Exception {
        return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
