package io.synod.peers;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;

/**
 * One of three members of JGroups-raft, with its callers in its own process. Its arguments are those of
 * {@link JGroupsNode}.
 */
public final class JGroupsMember implements Entries {

    private static final long ELECTION_SECONDS_MAX = 30;
    private static final long ANSWER_SECONDS_MAX = 10;

    private final RaftHandle raft;
    private final boolean isLinearizable;

    /**
     * @param isLinearizable whether gets go through the log. The leader answers {@code getAsync} without asking another
     *     member, unless a put is waiting beside the get. So a leader that was deposed would answer {@code getAsync}
     *     from an outdated map
     */
    private JGroupsMember(RaftHandle raft, boolean isLinearizable) {
        this.raft = raft;
        this.isLinearizable = isLinearizable;
    }

    public static void main(String[] arguments) throws Exception {
        try (JChannel channel = JGroupsNode.channel(arguments)) {
            RaftHandle raft = new RaftHandle(channel, new JGroupsMap());
            JGroupsMember member = new JGroupsMember(raft, true);
            channel.connect("peers");
            MemberLoads.serve(member::leads, member, new JGroupsMember(raft, false));
        }
    }

    private boolean leads() {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(ELECTION_SECONDS_MAX);
        while (raft.leader() == null && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return raft.isLeader();
    }

    @Override
    public void put(int key, byte[] value) throws Exception {
        byte[] entry = entry(JGroupsMap.PUT, key, value);
        var _ = raft.setAsync(entry, 0, entry.length).get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    public byte[] get(int key) throws Exception {
        byte[] entry = entry(JGroupsMap.GET, key, new byte[0]);
        byte[] answer = (isLinearizable ? raft.setAsync(entry, 0, entry.length) : raft.getAsync(entry, 0, entry.length))
                .get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        return Arrays.copyOfRange(answer, Integer.BYTES, answer.length);
    }

    private static byte[] entry(byte operation, int key, byte[] value) {
        return ByteBuffer.allocate(JGroupsMap.HEAD_BYTES + value.length).putLong(0).put(operation).putInt(key)
                .put(value)
                .array();
    }
}
