package io.synod.protocol.entry;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BatchOutlineTests {

    private static final SessionId OWN = new SessionId(5, 2);
    private static final SessionId OTHER = new SessionId(3, 0);
    private static final Bytes VALUE = Bytes.wrap(new byte[64]);

    private static EntryWriter valuesOf(SessionId... sessions) {
        EntryWriter writer = new EntryWriter(64);
        for (SessionId session : sessions) {
            writer.beginValues(session, 1).value(VALUE).endValues();
        }
        return writer;
    }

    private static Bytes envelopes(EntryWriter batch) {
        return Objects.requireNonNull(new BatchOutline(batch.take()).envelopesFor(List.of(OWN)));
    }

    @Test
    void aSummaryHasTheBytesOfTheWireFormat() {
        Bytes summary = envelopes(valuesOf(new SessionId(103, 4), OTHER, OTHER).timestamp(9));

        assertThat(HexFormat.of().formatHex(summary.toByteArray()))
                .isEqualTo("7a" + "0000000c" + "00000003" + "000000cc" + "06" + "c90104");
    }

    @Test
    void aSummaryHoldsEveryPossibleSessionAndIsNoEntryOfABatch() {
        SessionId last = new SessionId(ProtocolLimits.INSTANCE_MAX, Integer.MAX_VALUE);
        SessionId beside = new SessionId(OTHER.instance(), 1);
        Bytes summary = envelopes(valuesOf(last, beside, OTHER));

        assertThat(new EntryReader(summary, Levels.ENVELOPES, true).next())
                .isEqualTo(new LogEntry.OtherSessions(List.of(OTHER, beside, last), 3, 3 * 68));
        assertThat(new EntryReader(summary, Levels.ENVELOPES).next()).isNull();
    }

    @Test
    void aBatchWithAnythingButValuesOfPossibleSessionsConcernsEveryClientAndHasNoSummary() {
        for (EntryWriter batch : List.of(valuesOf(OTHER).open(new LogEntry.OpenSession(1, 2, 3)),
                valuesOf(OTHER).renew(OWN), valuesOf(OTHER).close(OWN), valuesOf(OTHER).encoded(VALUE),
                valuesOf(new SessionId(-1, 0)), valuesOf(new SessionId(1, -1)))) {
            BatchOutline outline = new BatchOutline(batch.take());

            assertThat(outline.concerns(List.of(OWN))).isTrue();
            assertThat(outline.envelopesFor(List.of(OWN))).isNull();
        }
    }

    @Test
    void aGarbledSummaryIsMalformedOrNamesOnlyPossibleSessions() {
        Bytes good = envelopes(valuesOf(OTHER, new SessionId(1L << 60, 1 << 30), new SessionId(1L << 61, 0)));
        SplittableRandom random = new SplittableRandom(1);
        int malformed = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = good.toByteArray();
            for (int flips = random.nextInt(1, 4); flips > 0; flips--) {
                bytes[random.nextInt(1, bytes.length)] = (byte) random.nextInt();
            }
            EntryReader reader = new EntryReader(Bytes.wrap(bytes), Levels.ENVELOPES, true);
            if (reader.next() instanceof LogEntry.OtherSessions others) {
                assertThat(others.sessions()).hasSizeBetween(1, others.blocks()).allMatch(SessionSets::canHold);
            } else {
                assertThat(reader.isMalformed()).isTrue();
                malformed++;
            }
        }
        assertThat(malformed).isBetween(1_000, 19_000);
    }
}
