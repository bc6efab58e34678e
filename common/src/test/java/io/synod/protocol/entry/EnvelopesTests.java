package io.synod.protocol.entry;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.Levels;
import io.synod.protocol.SessionId;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class EnvelopesTests {

    private static final SessionId SESSION = new SessionId(5, 2);
    private static final Bytes VALUE = Bytes.wrap(new byte[1_000]);

    private static EntryWriter batch() {
        return new EntryWriter(64).open(new LogEntry.OpenSession(1, 2, 3)).beginValues(SESSION, 7).value(VALUE)
                .value(VALUE).endValues().keyedValue(SESSION, 9, Bytes.ofUtf8("k"), VALUE).close(SESSION);
    }

    @Test
    void theEnvelopesHaveEachEntryInItsPlaceAndSayHowMuchIsLeftOut() {
        Bytes envelopes = Objects.requireNonNull(Envelopes.of(batch().take()));
        EntryReader reader = new EntryReader(envelopes, Levels.ENVELOPES, true);

        assertThat(envelopes.length()).isLessThan(120);
        assertThat(reader.next()).isEqualTo(new LogEntry.OpenSession(1, 2, 3));
        assertThat(reader.next()).isEqualTo(new LogEntry.Values(SESSION, 7, 2, Bytes.wrap(new byte[8])));
        assertThat(reader.leftOutBytes()).isEqualTo(2_000);
        assertThat(reader.next()).isInstanceOfSatisfying(LogEntry.KeyedValue.class,
                keyed -> assertThat(keyed.value().firstNumber()).isEqualTo(9));
        assertThat(reader.leftOutBytes()).isEqualTo(1_000);
        assertThat(reader.next()).isEqualTo(new LogEntry.CloseSession(SESSION));
        assertThat(reader.leftOutBytes()).isZero();
        assertThat(reader.ordinal()).isEqualTo(3);
        assertThat(reader.next()).isNull();
        assertThat(reader.isMalformed()).isFalse();
    }

    @Test
    void anEnvelopeInABatchEndsItAndSuchABatchHasNoEnvelopes() {
        Bytes envelopes = Objects.requireNonNull(Envelopes.of(batch().take()));
        EntryReader reader = new EntryReader(envelopes, Levels.ENVELOPES);

        assertThat(reader.next()).isInstanceOf(LogEntry.OpenSession.class);
        assertThat(reader.next()).isNull();
        assertThat(reader.isMalformed()).isTrue();
        assertThat(Envelopes.of(batch().encoded(envelopes).take())).isNull();
    }

    @Test
    void aBlockWhoseLengthsDoNotAddUpStaysAsItIs() {
        LogEntry.Values wrong = new LogEntry.Values(SESSION, 1, 1, Bytes.wrap(new byte[9]));
        Bytes envelopes = Envelopes.of(new EntryWriter(64).values(wrong).encoded(batch().take()).take());

        assertThat(new EntryReader(Objects.requireNonNull(envelopes), Levels.ENVELOPES, true).next()).isEqualTo(wrong);
    }
}
