package io.synod.connection;

import io.synod.learner.relay.SessionClaim;
import io.synod.learner.relay.SessionReport;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AppendFindings;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The bytes of a session's claim and of its reports. {@code docs/internals/wire-format.md} has their layout. */
public final class SessionMessages {

    private static final byte OPENED = 1;
    private static final byte PLACED = 2;
    private static final byte REFUSED = 3;
    private static final byte UNKNOWN = 4;
    private static final byte REJECTED = 5;
    private static final byte ENDED = 6;
    private static final byte DENIED = 7;
    private static final byte DROPPED = 8;
    private static final byte PROVED = 9;
    /** A flag of a claim. */
    private static final byte TAKES_PROOFS = 1;
    private static final int FIXED_BYTES_MAX = 64;
    private static final SessionId NO_SESSION = new SessionId(0, 0);
    private static final List<SessionReport.Cause> CAUSES = List.of(SessionReport.Cause.CONFLICT,
            SessionReport.Cause.KEY_OF_ANOTHER_VALUE, SessionReport.Cause.TOO_LARGE, SessionReport.Cause.DENIED);

    private SessionMessages() {}

    public static ByteBuffer write(SessionClaim claim) {
        SessionId session = Objects.requireNonNullElse(claim.session(), NO_SESSION);
        return ByteBuffer.allocate(FIXED_BYTES_MAX).putLong(claim.secret().high()).putLong(claim.secret().low())
                .putLong(claim.log().value()).putLong(session.instance()).putInt(session.ordinal())
                .putLong(claim.oldest()).putLong(claim.through()).put(claim.takesProofs() ? TAKES_PROOFS : 0).flip();
    }

    public static SessionClaim readClaim(ByteBuffer message) throws ProtocolException {
        return Fields.read(message, "the claim of a session", in -> {
            Digest secret = new Digest(in.getLong(), in.getLong());
            LogId log = new LogId(in.getLong());
            SessionId session = new SessionId(Fields.counter(in), in.getInt());
            return new SessionClaim(secret, log, session.instance() == 0 ? null : session, Fields.counter(in),
                    Fields.counter(in), in.hasRemaining() && (in.get() & TAKES_PROOFS) != 0);
        });
    }

    public static ByteBuffer write(SessionReport report) {
        Fields fields = new Fields();
        fields.room(FIXED_BYTES_MAX).putLong(report.log().value()).putLong(report.through());
        report.events().forEach(event -> write(event, fields));
        return fields.take();
    }

    private static void write(SessionReport.Event event, Fields fields) {
        ByteBuffer out = fields.room(FIXED_BYTES_MAX);
        switch (event) {
            case SessionReport.Opened it ->
                    out.put(OPENED).putLong(it.session().instance()).putInt(it.session().ordinal());
            case SessionReport.Placed it ->
                    out.put(PLACED).putLong(it.number()).putInt(it.count()).putLong(it.instance()).putInt(it.index());
            case SessionReport.Refused it -> {
                AppendFindings proof = it.proof();
                if (proof == null) {
                    out.put(REFUSED).putLong(it.number()).put((byte) CAUSES.indexOf(it.cause()));
                } else {
                    out.put(PROVED).putLong(it.number());
                    fields.putBytes(proof.toBytes());
                }
            }
            case SessionReport.Unknown it -> out.put(UNKNOWN).putLong(it.number()).putInt(it.count());
            case SessionReport.Rejected it -> {
                out.put(REJECTED).putLong(it.number()).put((byte) CAUSES.indexOf(it.cause()));
                fields.putText(it.detail());
            }
            case SessionReport.Ended it -> out.put(ENDED).putLong(it.next());
            case SessionReport.Denied it -> {
                out.put(DENIED);
                fields.putText(it.detail());
            }
            case SessionReport.Dropped it -> {
                out.put(DROPPED);
                fields.putText(it.detail());
            }
        }
    }

    public static SessionReport readReport(ByteBuffer message) throws ProtocolException {
        return Fields.read(message, "the report about a session", in -> {
            LogId log = new LogId(in.getLong());
            long through = Fields.counter(in);
            List<SessionReport.Event> events = new ArrayList<>();
            while (in.hasRemaining()) {
                events.add(readEvent(in));
            }
            return new SessionReport(log, through, events);
        });
    }

    private static SessionReport.Event readEvent(ByteBuffer in) {
        return switch (in.get()) {
            case OPENED -> new SessionReport.Opened(new SessionId(Fields.counter(in), in.getInt()));
            case PLACED -> new SessionReport.Placed(Fields.counter(in), in.getInt(), Fields.counter(in), in.getInt());
            case REFUSED -> new SessionReport.Refused(Fields.counter(in), CAUSES.get(in.get()));
            case UNKNOWN -> new SessionReport.Unknown(Fields.counter(in), in.getInt());
            case REJECTED -> new SessionReport.Rejected(Fields.counter(in), CAUSES.get(in.get()), Fields.text(in));
            case ENDED -> new SessionReport.Ended(in.getLong());
            case DENIED -> new SessionReport.Denied(Fields.text(in));
            case DROPPED -> new SessionReport.Dropped(Fields.text(in));
            case PROVED -> new SessionReport.Refused(Fields.counter(in), SessionReport.Cause.CONFLICT,
                    AppendFindings.read(Fields.bytes(in)));
            default -> throw new IllegalArgumentException("an event has an unknown type");
        };
    }
}
