package io.synod.simulation.reference;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.entry.EntryReader;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import io.synod.simulation.failure.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Draws batches in which sessions open, close, repeat themselves and each other, run ahead and fall idle, under small
 * limits.
 */
final class RandomLog {

    private static final int NONCES = 9;
    private static final int KEYS = 10;

    final SessionLimits limits;
    final ReferenceSessions reference = new ReferenceSessions(new Checks());
    /** What the reference has delivered in the last instance. */
    final List<ReferenceSessions.Delivery> delivered = new ArrayList<>();
    private final SplittableRandom random;
    private final List<SessionId> strangers = List.of(new SessionId(99, 0), new SessionId(1, 0));

    RandomLog(SplittableRandom random) {
        this.random = random;
        this.limits = new SessionLimits(
                random.nextInt(1, 7), random.nextInt(1, 6), random.nextInt(2, 25), random.nextInt(1, 8));
    }

    /** Draws the batch of an instance. The reference takes each entry at once, since the next depends on its state. */
    Bytes next(long instance) {
        EntryWriter batch = new EntryWriter(256);
        delivered.clear();
        reference.begin(instance);
        int entries = random.nextInt(5) + (instance == 1 ? 1 : 0);
        for (int ordinal = 0; ordinal < entries; ordinal++) {
            EntryWriter writer = new EntryWriter(64);
            if (instance == 1 && ordinal == 0) {
                writer.genesis(new LogEntry.Genesis(limits));
            } else {
                draw(writer);
            }
            Bytes entry = writer.take();
            batch.encoded(entry);
            LogEntry decoded = Objects.requireNonNull(new EntryReader(entry, Levels.OLDEST).next());
            reference.applyEntry(decoded, ordinal, delivered);
        }
        return batch.take();
    }

    private void draw(EntryWriter writer) {
        int kind = random.nextInt(100);
        if (kind < 15) {
            long nonce = random.nextInt(NONCES);
            writer.open(new LogEntry.OpenSession(nonce, -nonce, random.nextInt(1, 8)));
        } else if (kind < 25) {
            writer.renew(session());
        } else if (kind < 28) {
            writer.close(session());
        } else if (kind < 50) {
            SessionId session = session();
            writer.keyedValue(session, Math.max(1, reference.next(session) + random.nextInt(-2, 3)),
                    Bytes.ofUtf8("k" + random.nextInt(KEYS)), Bytes.ofUtf8("w" + random.nextInt(2)));
        } else {
            values(writer, session());
        }
    }

    private void values(EntryWriter writer, SessionId session) {
        long firstNumber = Math.max(1, reference.next(session) + random.nextInt(-3, 4));
        int count = random.nextInt(1, 5);
        writer.beginValues(session, firstNumber);
        for (int i = 0; i < count; i++) {
            writer.value(Bytes.ofUtf8("v" + (firstNumber + i)));
        }
        writer.endValues();
    }

    private SessionId session() {
        List<SessionId> open = reference.ids();
        return open.isEmpty() || random.nextInt(20) == 0
                ? strangers.get(random.nextInt(strangers.size()))
                : open.get(random.nextInt(open.size()));
    }
}
