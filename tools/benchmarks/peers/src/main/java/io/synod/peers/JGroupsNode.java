package io.synod.peers;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * One of three servers of JGroups-raft. The front end is ours, since that of JGroups-raft has one value under way a
 * connection. It tells whether this server leads, takes the size of the values and then the values, and answers each
 * that was committed with its first eight bytes.
 *
 * <pre>
 *   JGroupsNode ID PORT memory|durable DIRECTORY
 * </pre>
 */
public final class JGroupsNode {

    /** How far the port of the front end lies above that of the server. */
    static final int FRONT_ABOVE = 3;

    private static final byte[] END = {};

    /** Only the log is measured, so its entries change nothing. */
    private static final class NoState implements StateMachine {

        @Override
        public byte @Nullable [] apply(byte[] data, int offset, int length, boolean serialize) {
            return null;
        }

        @Override
        public void readContentFrom(DataInput in) {}

        @Override
        public void writeContentTo(DataOutput out) {}
    }

    private JGroupsNode() {}

    public static void main(String[] arguments) throws Exception {
        int id = Integer.parseInt(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        try (JChannel channel = channel(arguments);
                ServerSocket front = new ServerSocket(port + FRONT_ABOVE + id, 0, InetAddress.getLoopbackAddress())) {
            RaftHandle raft = new RaftHandle(channel, new NoState());
            channel.connect("peers");
            System.out.println("ready");
            while (true) {
                serve(front.accept(), raft);
            }
        }
    }

    /** Returns the channel of the server that the arguments describe, not connected yet. */
    private static JChannel channel(String[] arguments) throws Exception {
        int id = Integer.parseInt(arguments[0]);
        String stack = configuration(id, Integer.parseInt(arguments[1]), arguments[2].equals("durable"), arguments[3]);
        return new JChannel(new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8))).name("n" + id);
    }

    /** The stack that JGroups-raft comes with, on loopback; TCP without delay was its fastest transport. */
    private static String configuration(int id, int port, boolean durable, String directory) {
        return """
                <config xmlns="urn:org:jgroups">
                  <TCP bind_addr="127.0.0.1" bind_port="%d" port_range="0" diag.enabled="false" tcp_nodelay="true"/>
                  <TCPPING initial_hosts="127.0.0.1[%d],127.0.0.1[%d],127.0.0.1[%d]" port_range="0"/>
                  <MERGE3/>
                  <FD_ALL3/>
                  <VERIFY_SUSPECT2/>
                  <pbcast.NAKACK2 use_mcast_xmit="false"/>
                  <UNICAST3/>
                  <pbcast.STABLE desired_avg_gossip="50000" max_bytes="4M"/>
                  <raft.NO_DUPES/>
                  <pbcast.GMS print_local_addr="false" join_timeout="2000"/>
                  <UFC max_credits="2M" min_threshold="0.4"/>
                  <MFC max_credits="2M" min_threshold="0.4"/>
                  <FRAG4 frag_size="60K"/>
                  <raft.ELECTION/>
                  <raft.RAFT members="n0,n1,n2" raft_id="n%d" log_class="org.jgroups.protocols.raft.%s"
                             log_use_fsync="%s" log_dir="%s"/>
                  <raft.REDIRECT/>
                </config>
                """.formatted(port + id, port, port + 1, port + 2, id, durable ? "FileBasedLog" : "InMemoryLog",
                durable, directory);
    }

    /** Serves one client until it leaves. */
    private static void serve(Socket client, RaftHandle raft) throws Exception {
        client.setTcpNoDelay(true);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(client.getOutputStream(), 1 << 16));
        boolean leads = raft.isLeader();
        out.writeBoolean(leads);
        out.flush();
        if (!leads) {
            client.close();
            return;
        }
        BlockingQueue<byte[]> answers = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().start(() -> answer(client, out, answers));
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream(), 1 << 16))) {
            int valueBytes = in.readInt();
            while (true) {
                byte[] value = new byte[valueBytes];
                in.readFully(value);
                var _ = raft.setAsync(value, 0, valueBytes).whenComplete((_, failure) -> {
                    if (failure != null) {
                        failure.printStackTrace();
                    }
                    answers.add(failure == null ? Arrays.copyOf(value, Long.BYTES) : END);
                });
            }
        } catch (IOException e) {
            // The client ends its load by closing the connection.
            answers.add(END);
        }
    }

    private static void answer(Socket client, DataOutputStream out, BlockingQueue<byte[]> answers) {
        try (client) {
            while (true) {
                byte[] answer = answers.poll();
                if (answer == null) {
                    out.flush();
                    answer = answers.take();
                }
                if (answer.length == 0) {
                    return;
                }
                out.write(answer);
            }
        } catch (IOException | InterruptedException e) {
            // The client has left.
        }
    }
}
