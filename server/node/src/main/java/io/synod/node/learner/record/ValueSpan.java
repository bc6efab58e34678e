package io.synod.node.learner.record;

import static io.synod.protocol.BitMixer.mix;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.stream.LabeledValue;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The place of consecutive values of one session in a record. The place counts from the record's end, since an erasure
 * adds bytes only before the batch's entries. The components are encoded in their order, the check in 4 bytes and the
 * other numbers in unsigned LEB128.
 *
 * @param numberStep by how much the number rises from one value to the next: 1 in a block, and 0 in an append, whose
 *     values share a number
 * @param fromEnd how many bytes before the record's end the length of the first value lies
 * @param length how many bytes the values have with their lengths
 * @param check the sum of a hash of each value. It covers all that a reader learns from the span, and the value's
 *     length, kind and streams, but nothing that an erasure removes
 */
record ValueSpan(SessionId session, long firstNumber, int numberStep, int firstIndex, int count, int fromEnd,
        int length, int check) {

    static final int ENCODED_BYTES_MAX = 8 * 10 + Integer.BYTES;

    private static final int LENGTH_BYTES = EntryWriter.VALUE_OVERHEAD_BYTES;

    ValueSpan {
        if (firstIndex < 0 || count <= 0 || length <= 0 || length > fromEnd) {
            throw new IllegalArgumentException(count + " values cannot have " + length + " of the last " + fromEnd
                    + " bytes from index " + firstIndex + " on");
        }
    }

    /** Returns the span of one value that lies in its instance's batch. */
    static ValueSpan of(Delivered delivered, long millis, ValueRun run, int index, Bytes value, LabeledValue labeled) {
        long number = run.firstNumber() + index - run.firstIndex();
        int fromEnd = delivered.batch().length() - value.offsetIn(delivered.batch()) + LENGTH_BYTES;
        return new ValueSpan(run.session(), number, 1, index, 1, fromEnd, LENGTH_BYTES + value.length(),
                hash(seed(delivered.instance(), millis, run.session()), number, index, fromEnd, value, labeled));
    }

    private static long seed(long instance, long millis, SessionId session) {
        return mix(mix(mix(mix(instance) ^ millis) ^ session.instance()) ^ session.ordinal());
    }

    private static int hash(long seed, long number, int index, int fromEnd, Bytes value, LabeledValue labeled) {
        return (int) mix(mix(mix(mix(mix(seed ^ number) ^ index) ^ fromEnd) ^ value.length())
                ^ value.slice(0, labeled.headersAt()).checksum());
    }

    /** Adds this span of one value to those of its stream, as a part of the last one if it continues that one. */
    void addTo(List<ValueSpan> spans) {
        ValueSpan last = spans.isEmpty() ? null : spans.getLast();
        if (last != null && continues(last)) {
            spans.set(spans.size() - 1, new ValueSpan(session, last.firstNumber, stepFrom(last), last.firstIndex,
                    last.count + count, last.fromEnd, last.length + length, last.check + check));
        } else {
            spans.add(this);
        }
    }

    private boolean continues(ValueSpan last) {
        return last.fromEnd - last.length == fromEnd && last.firstIndex + last.count == firstIndex
                && last.session.equals(session) && last.numberOf(last.count - 1) + stepFrom(last) == firstNumber;
    }

    /** A span of one value takes the step that its second value shows. */
    private int stepFrom(ValueSpan last) {
        if (last.count > 1) {
            return last.numberStep;
        }
        return last.firstNumber == firstNumber ? 0 : 1;
    }

    private long numberOf(int value) {
        return firstNumber + (long) value * numberStep;
    }

    boolean liesIn(int partFromEnd, int partLength) {
        return fromEnd <= partFromEnd && fromEnd - length >= partFromEnd - partLength;
    }

    /** Returns whether some bytes are the values of this span, and none of those was erased since it was made. */
    boolean describes(long instance, long millis, Bytes body) {
        long seed = seed(instance, millis, session);
        int sum = 0;
        int at = 0;
        for (int i = 0; i < count; i++) {
            int room = body.length() - at - LENGTH_BYTES;
            int valueBytes = room < 0 ? -1 : body.intAt(at);
            Bytes value = valueBytes < 0 || valueBytes > room ? Bytes.EMPTY : body.slice(at + LENGTH_BYTES, valueBytes);
            LabeledValue labeled = LabeledValue.of(value);
            if (labeled == null) {
                return false;
            }
            sum += hash(seed, numberOf(i), firstIndex + i, fromEnd - at, value, labeled);
            at += LENGTH_BYTES + valueBytes;
        }
        return at == length && sum == check;
    }

    /** Adds the values from an index on to some runs, out of bytes that this span {@link #describes}. */
    void addRunsFrom(int index, Bytes body, List<ValueRun> runs) {
        int at = 0;
        for (int i = 0; i < count; i++) {
            int bytes = LENGTH_BYTES + body.intAt(at);
            if (firstIndex + i >= index && numberStep == 0) {
                runs.add(new ValueRun(session, firstNumber, 1, firstIndex + i, body.slice(at, bytes)));
            } else if (firstIndex + i >= index) {
                runs.add(new ValueRun(session, numberOf(i), count - i, firstIndex + i, body.slice(at, length - at)));
                return;
            }
            at += bytes;
        }
    }

    void writeTo(ByteBuffer out) {
        long[] numbers =
                {session.instance(), session.ordinal(), firstNumber, numberStep, firstIndex, count, fromEnd, length};
        for (long number : numbers) {
            long rest = number;
            for (; rest >>> 7 != 0; rest >>>= 7) {
                out.put((byte) (rest | 0x80));
            }
            out.put((byte) rest);
        }
        out.putInt(check);
    }

    /** @throws IllegalArgumentException if the numbers are those of no span */
    static ValueSpan decode(ByteBuffer in) {
        return new ValueSpan(new SessionId(number(in), (int) number(in)), number(in), (int) number(in),
                (int) number(in), (int) number(in), (int) number(in), (int) number(in), in.getInt());
    }

    private static long number(ByteBuffer in) {
        long number = 0;
        for (int shift = 0;; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
