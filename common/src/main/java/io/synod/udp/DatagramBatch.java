package io.synod.udp;

import io.synod.runtime.DatagramHandler;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/**
 * Datagrams that are received or sent together, one after the other in one block of memory outside the heap. One thread fills,
 * hands on and clears it again and again, so the memory is allocated once. Not thread-safe: a batch that is handed on may be used
 * only during the call.
 */
public final class DatagramBatch {

    /** One byte more than the largest payload, to distinguish a datagram that was cut from one that just fits. */
    static final int ROOM_BYTES = 65_508;

    /** How many datagrams Linux hands over in one call at most: a batch has so many places beyond its bound. */
    private static final int RECEIVED_TOGETHER_MAX = 128;

    private final int datagramsMax;
    private final ByteBuffer memory;
    private final ByteBuffer view;
    private final int[] ends;
    private final @Nullable SocketAddress[] addresses;
    private final boolean[] actedOn;
    private long pointer;
    private int size;
    private int handled;

    /**
     * @param datagramsMax how many datagrams it holds at most, 1 or more
     * @param bytesMax how many bytes, all datagrams together; at least one datagram of the largest size fits
     */
    public DatagramBatch(int datagramsMax, int bytesMax) {
        if (datagramsMax < 1 || bytesMax < ROOM_BYTES) {
            throw new IllegalArgumentException("a batch must have room for at least 1 datagram and " + ROOM_BYTES
                    + " bytes, not " + datagramsMax + " and " + bytesMax);
        }
        this.datagramsMax = datagramsMax;
        memory = ByteBuffer.allocateDirect(bytesMax);
        view = memory.duplicate();
        ends = new int[datagramsMax + RECEIVED_TOGETHER_MAX];
        addresses = new @Nullable SocketAddress[datagramsMax + RECEIVED_TOGETHER_MAX];
        actedOn = new boolean[datagramsMax + RECEIVED_TOGETHER_MAX];
    }

    /** How many datagrams it holds. */
    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** The total size of its datagrams, in bytes. */
    public int bytes() {
        return memory.position();
    }

    /** Returns the source of a received datagram, or the destination of one to be sent. */
    public SocketAddress address(int index) {
        SocketAddress address = index < size ? addresses[index] : null;
        if (address == null) {
            throw new IndexOutOfBoundsException("datagram " + index + " of " + size);
        }
        return address;
    }

    /** Returns a datagram's payload: one view for all of them, valid until the next call. */
    public ByteBuffer payload(int index) {
        if (index >= size) {
            throw new IndexOutOfBoundsException("datagram " + index + " of " + size);
        }
        return view.limit(ends[index]).position(start(index));
    }

    /** Hands each datagram to a handler, in order. */
    public void forEach(DatagramHandler handler) {
        for (int i = 0; i < size; i++) {
            actedOn[i] = handler.handle(payload(i), address(i));
        }
        handled = size;
    }

    /** How many datagrams were handed to a handler: all or none. */
    int handled() {
        return handled;
    }

    /** Whether the handler acted on a datagram that it was handed. */
    boolean isActedOn(int index) {
        return index < handled && actedOn[index];
    }

    /** Copies a datagram into the batch; returns false, and copies nothing, if it does not fit any more. */
    public boolean add(ByteBuffer datagram, SocketAddress to) {
        if (size >= datagramsMax || datagram.remaining() > memory.remaining()) {
            return false;
        }
        memory.put(datagram);
        append(to);
        return true;
    }

    /** Returns whether there is room for one more datagram of any size. */
    boolean hasRoom() {
        return size < datagramsMax && memory.remaining() >= ROOM_BYTES;
    }

    /**
     * Receives one datagram into the batch, which must have room.
     *
     * @return 0; 1 if it is longer than {@code bytesMax} and is not kept; -1 if none waits
     */
    int receive(DatagramChannel channel, int bytesMax) throws IOException {
        int start = memory.position();
        SocketAddress source = channel.receive(memory);
        if (source == null) {
            return -1;
        }
        int length = memory.position() - start;
        if (length > bytesMax) {
            memory.position(start);
            return 1;
        }
        append(source);
        return 0;
    }

    /**
     * Takes datagrams of one source that the system has put behind those of the batch.
     *
     * @param bytes their length together
     * @param eachBytes the length of each but the last
     * @return how many are not kept, because they are longer than {@code bytesMax}
     */
    int received(int bytes, int eachBytes, int bytesMax, SocketAddress source) {
        if (eachBytes > bytesMax) {
            return Math.ceilDiv(bytes, eachBytes);
        }
        int end = memory.position() + bytes;
        do {
            memory.position(Math.min(end, memory.position() + eachBytes));
            append(source);
        } while (memory.position() < end && size < ends.length);
        return 0;
    }

    /**
     * Returns how many datagrams from one on make a run, 1 or more: they have one destination, together the size of one
     * datagram at most, and all but the last have the same length.
     */
    int runFrom(int first, int countMax) {
        int eachBytes = length(first);
        int end = first + 1;
        while (end < size && end - first < countMax && length(end - 1) == eachBytes && length(end) <= eachBytes
                && length(end) > 0 && ends[end] - start(first) < ROOM_BYTES && address(end).equals(address(first))) {
            end++;
        }
        return end - first;
    }

    /** Where a datagram begins in the memory, or where the next would. */
    int start(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }

    int length(int index) {
        return ends[index] - start(index);
    }

    /** The address of the memory, for native calls. */
    long pointer() {
        if (pointer == 0) {
            pointer = ForeignFunctions.addressOf(memory);
        }
        return pointer;
    }

    private void append(SocketAddress address) {
        ends[size] = memory.position();
        addresses[size] = address;
        size++;
    }

    /** Removes all datagrams. */
    public void clear() {
        memory.clear();
        size = 0;
        handled = 0;
    }
}
