package io.synod.protocol.entry;

import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive decided instances without the bytes of their values. A learner gives them to a client that has fallen
 * behind the acceptors' trim point (rule S14).
 *
 * <p>The encoding is big-endian, and the sizes are in bytes. A page has the log (8) and the first instance (8). Each
 * instance then has its checksum (8), the length of its envelopes (4), the envelopes, the number of its places (4), and
 * the places. A place has a session (12), a number (8) and an index (4).
 *
 * @param first the number of the first of the instances
 */
public record EnvelopePage(LogId log, long first, List<Instance> instances) {

    private static final int HEAD_BYTES = 2 * Long.BYTES;
    private static final int INSTANCE_BYTES = Long.BYTES + 2 * Integer.BYTES;
    private static final int PLACE_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    /**
     * One instance of a page.
     *
     * @param checksum the checksum of the decided batch
     * @param envelopes the {@linkplain Envelopes#withoutValues envelopes} of the decided batch
     * @param places has a place for each run of values and each append that has delivered something in this instance
     */
    public record Instance(long checksum, Bytes envelopes, List<Place> places) {

        public Instance {
            places = List.copyOf(places);
        }

        /** Returns the size of this instance in a page, in bytes. */
        public int encodedBytes() {
            return INSTANCE_BYTES + envelopes.length() + places.size() * PLACE_BYTES;
        }
    }

    /** Says that the values of a session from a number on begin at an index among the values of their instance. */
    public record Place(SessionId session, long number, int index) {}

    public EnvelopePage {
        instances = List.copyOf(instances);
    }

    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + instances.stream().mapToInt(Instance::encodedBytes).sum());
        out.putLong(log.value()).putLong(first);
        for (Instance instance : instances) {
            out.putLong(instance.checksum).putInt(instance.envelopes.length()).put(instance.envelopes.buffer());
            out.putInt(instance.places.size());
            instance.places.forEach(place -> out.putLong(place.session.instance()).putInt(place.session.ordinal())
                    .putLong(place.number).putInt(place.index));
        }
        return out.array();
    }

    /**
     * Decodes what {@link #toBytes} has returned.
     *
     * @throws IllegalArgumentException if the bytes are no page
     */
    public static EnvelopePage read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            LogId log = new LogId(in.getLong());
            long first = in.getLong();
            List<Instance> instances = new ArrayList<>();
            while (in.hasRemaining()) {
                long checksum = in.getLong();
                Bytes envelopes = Bytes.read(in, count(in, 1));
                List<Place> places = new ArrayList<>();
                for (int left = count(in, PLACE_BYTES); left > 0; left--) {
                    places.add(new Place(new SessionId(in.getLong(), in.getInt()), in.getLong(), in.getInt()));
                }
                instances.add(new Instance(checksum, envelopes, places));
            }
            return new EnvelopePage(log, first, instances);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IllegalArgumentException("its response is no page of envelopes", e);
        }
    }

    private static int count(ByteBuffer in, int bytesEach) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining() / bytesEach) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}
