package io.synod.udp;

import io.synod.protocol.ProtocolLimits;
import java.net.InetSocketAddress;

/**
 * The address, buffers and batches of a {@link UdpEndpoint}.
 *
 * @param bind the local address; with port 0 the system chooses the port
 * @param receiveBufferBytes the size requested for the receive buffer; the system may grant less
 * @param sendBufferBytes the size requested for the send buffer; the system may grant less
 * @param datagramBytesMax the longest datagram that is received, in bytes; longer datagrams are dropped and counted
 * @param batchDatagramsMax how many datagrams are received or sent together at most
 * @param batchBytesMax how many bytes are received or sent together at most
 * @param sendWaitNanosMax how long to wait for room in a full send buffer before the rest of a batch is dropped
 * @param offload whether many datagrams are sent and received in one system call, if the operating system supports that
 */
public record UdpSettings(InetSocketAddress bind, int receiveBufferBytes, int sendBufferBytes, int datagramBytesMax,
        int batchDatagramsMax, int batchBytesMax, long sendWaitNanosMax, boolean offload) {

    public static final int RECEIVE_BUFFER_BYTES = 8 << 20;
    public static final int SEND_BUFFER_BYTES = 4 << 20;
    public static final int BATCH_DATAGRAMS_MAX = 256;
    public static final int BATCH_BYTES_MAX = 1 << 20;
    public static final long SEND_WAIT_NANOS_MAX = 2_000_000;

    /** Returns settings with the default bounds. */
    public static UdpSettings of(InetSocketAddress bind) {
        return new UdpSettings(bind, RECEIVE_BUFFER_BYTES, SEND_BUFFER_BYTES, ProtocolLimits.DATAGRAM_BYTES_MAX,
                BATCH_DATAGRAMS_MAX, BATCH_BYTES_MAX, SEND_WAIT_NANOS_MAX, false);
    }

    public UdpSettings withReceiveBufferBytes(int bytes) {
        return new UdpSettings(bind, bytes, sendBufferBytes, datagramBytesMax, batchDatagramsMax, batchBytesMax,
                sendWaitNanosMax, offload);
    }

    public UdpSettings withSendBufferBytes(int bytes) {
        return new UdpSettings(bind, receiveBufferBytes, bytes, datagramBytesMax, batchDatagramsMax, batchBytesMax,
                sendWaitNanosMax, offload);
    }

    public UdpSettings withDatagramBytesMax(int bytes) {
        return new UdpSettings(bind, receiveBufferBytes, sendBufferBytes, bytes, batchDatagramsMax, batchBytesMax,
                sendWaitNanosMax, offload);
    }

    public UdpSettings withBatchDatagramsMax(int datagrams) {
        return new UdpSettings(bind, receiveBufferBytes, sendBufferBytes, datagramBytesMax, datagrams, batchBytesMax,
                sendWaitNanosMax, offload);
    }

    /**
     * Returns settings with or without offload, which sends and receives many datagrams in one system call. Offload
     * stays off if two datagrams of the largest size do not fit into one call.
     *
     * @param sentBytesMax the largest datagram that the node sends
     */
    public UdpSettings withOffload(boolean wanted, int sentBytesMax) {
        return new UdpSettings(bind, receiveBufferBytes, sendBufferBytes, datagramBytesMax, batchDatagramsMax,
                batchBytesMax, sendWaitNanosMax, wanted && 2 * sentBytesMax <= ProtocolLimits.DATAGRAM_BYTES_MAX);
    }

    /** A new, empty batch of the size that these settings allow. */
    public DatagramBatch newBatch() {
        return new DatagramBatch(batchDatagramsMax, batchBytesMax);
    }
}
