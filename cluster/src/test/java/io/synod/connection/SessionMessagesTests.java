package io.synod.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.learner.relay.SessionClaim;
import io.synod.learner.relay.SessionReport;
import io.synod.learner.relay.SessionReport.Cause;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.ProtocolLimits;
import io.synod.protocol.SessionId;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SessionMessagesTests {

    private static final LogId LOG = new LogId(7);
    private static final SessionId SESSION = new SessionId(5, 2);
    private static final SessionClaim CLAIM = new SessionClaim(new Digest(3, 4), LOG, SESSION, 8, 9, true);

    @Test
    void eachKindOfEventIsReadAsItWasWritten() throws ProtocolException {
        List<SessionReport.Event> events = List.of(new SessionReport.Opened(SESSION),
                new SessionReport.Placed(1, 2, 30, 4), new SessionReport.Refused(3, Cause.CONFLICT),
                new SessionReport.Unknown(4, 5), new SessionReport.Rejected(9, Cause.TOO_LARGE, "11 bytes"),
                new SessionReport.Ended(10), new SessionReport.Denied("no right"), new SessionReport.Dropped("gone"));
        SessionReport report = new SessionReport(LOG, 31, events);

        assertThat(events.stream().<Class<?>>map(Object::getClass))
                .containsExactlyInAnyOrder(SessionReport.Event.class.getPermittedSubclasses());
        assertThat(SessionMessages.readReport(SessionMessages.write(report))).isEqualTo(report);
    }

    @Test
    void aClaimIsReadAsItWasWritten() throws ProtocolException {
        assertThat(SessionMessages.readClaim(SessionMessages.write(CLAIM))).isEqualTo(CLAIM);
    }

    @Test
    void aGarbledClaimIsRefusedOrHasCountersInRange() {
        SplittableRandom random = new SplittableRandom(1);
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            ByteBuffer message = SessionMessages.write(CLAIM);
            message.put(random.nextInt(message.limit()), (byte) random.nextInt());
            try {
                SessionClaim claim = SessionMessages.readClaim(message);
                assertThat(claim.oldest()).isBetween(0L, ProtocolLimits.INSTANCE_MAX);
                assertThat(claim.through()).isBetween(0L, ProtocolLimits.INSTANCE_MAX);
            } catch (ProtocolException _) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }
}
