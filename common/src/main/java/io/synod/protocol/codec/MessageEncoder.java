package io.synod.protocol.codec;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.Levels;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.protocol.membership.MembershipBytes;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptRefused;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Challenge;
import io.synod.protocol.message.ChallengeResponse;
import io.synod.protocol.message.ClockReading;
import io.synod.protocol.message.DeregisterLearner;
import io.synod.protocol.message.EraseRequest;
import io.synod.protocol.message.ErasureAnswer;
import io.synod.protocol.message.ErasureQuestion;
import io.synod.protocol.message.Form;
import io.synod.protocol.message.FormReply;
import io.synod.protocol.message.Forward;
import io.synod.protocol.message.ForwardRefused;
import io.synod.protocol.message.HandOver;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.KeyLocated;
import io.synod.protocol.message.LeaderHint;
import io.synod.protocol.message.LearnerRegistered;
import io.synod.protocol.message.Leaving;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Located;
import io.synod.protocol.message.LogEnded;
import io.synod.protocol.message.MembershipUpdate;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.OwnSessions;
import io.synod.protocol.message.Preempted;
import io.synod.protocol.message.PrefixHash;
import io.synod.protocol.message.Prepare;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.PurgeRequest;
import io.synod.protocol.message.Purged;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.protocol.message.RegisterLearner;
import io.synod.protocol.message.Report;
import io.synod.protocol.message.Repropose;
import io.synod.protocol.message.ResendRequest;
import io.synod.protocol.message.RetentionRequest;
import io.synod.protocol.message.Submit;
import io.synod.protocol.message.SubmitRefused;
import io.synod.protocol.message.TrimRequest;
import io.synod.protocol.message.TrimState;
import io.synod.protocol.message.Trimmed;
import java.nio.ByteBuffer;
import java.util.List;

/** Writes the bodies of messages, as {@code docs/internals/wire-format.md} specifies them. */
final class MessageEncoder {

    private MessageEncoder() {}

    /**
     * Writes a message's body at the buffer's position. The buffer must have room for the size that
     * {@link MessageSize#of} returns.
     */
    static void encode(Message message, int level, ByteBuffer out) {
        encode(message, level, new WireWriter(out));
    }

    /** Gives the fields of a message's body to a writer. Their size must not depend on the level. */
    static void encode(Message message, int level, WireWriter out) {
        switch (message) {
            case Prepare prepare -> {
                ballot(prepare.ballot(), out);
                out.putLong(prepare.from()).putLong(prepare.logId().value());
            }
            case PromisePage promise -> promise(promise, out);
            case Accept accept -> {
                ballot(accept.ballot(), out);
                out.putLong(accept.instance());
                out.put(accept.value());
            }
            case Accepted accepted -> accepted(accepted, out);
            case Preempted preempted -> {
                ballot(preempted.refused(), out);
                ballot(preempted.promised(), out);
                out.putLong(preempted.instance());
            }
            case AcceptRefused refused -> {
                ballot(refused.ballot(), out);
                out.putLong(refused.instance()).put(Codes.of(refused.reason()));
            }
            case Trimmed trimmed -> out.putLong(trimmed.trimPoint());
            case OwnSessions own -> {
                out.put((byte) own.sessions().size());
                for (SessionId session : own.sessions()) {
                    sessionId(session, out);
                }
            }
            case ClockReading reading -> out.putLong(reading.millis());
            case Heartbeat heartbeat -> {
                out.putLong(heartbeat.logId().value());
                ballot(heartbeat.ballot(), out);
                out.putLong(heartbeat.watermark());
            }
            case HandOver handOver -> {
                out.put(Codes.of(handOver.step())).putLong(handOver.logId().value());
                ballot(handOver.ballot(), out);
                out.putLong(handOver.watermark()).putLong(handOver.readyNanos());
            }
            case Leaving unused -> {}
            case AcceptorBeacon state -> acceptorState(state, out);
            case RegisterLearner hi ->
                    out.putLong(hi.logId().value()).putLong(hi.delivered())
                            .put(wish(hi.values(), hi.envelopes(), level));
            case LearnerRegistered ok ->
                    out.putLong(ok.logId().value())
                            .putLong(ok.trimPoint())
                            .putLong(ok.watermark())
                            .put(Codes.of(ok.values()));
            case DeregisterLearner unused -> {}
            case ResendRequest repeat ->
                    out.putLong(repeat.first()).putLong(repeat.last())
                            .put(wish(repeat.values(), repeat.envelopes(), level));
            case Repropose repropose -> out.putLong(repropose.first()).putLong(repropose.last());
            case Report report -> report(report, out);
            case TrimRequest request -> {
                out.putLong(request.logId().value()).putLong(request.instance()).putLong(request.goneNanos());
                ids(request.excluded(), out);
            }
            case TrimState state -> trimState(state, out);
            case Form form -> storageId(form.storageId(), out);
            case FormReply reply -> {
                storageId(reply.noted(), out);
                storageId(reply.own(), out);
                out.putLong(reply.logId().value());
            }
            case Submit submit -> {
                out.putLong(submit.logId().value()).putLong(submit.attempt());
                out.put(submit.entries());
            }
            case SubmitRefused refused ->
                    out.putLong(refused.attempt()).put(Codes.of(refused.reason())).putInt(refused.leaderId());
            case LeaderHint hint -> out.putInt(hint.leaderId());
            case Forward forward -> {
                out.putLong(forward.logId().value()).putLong(forward.client()).putLong(forward.attempt());
                out.put(forward.entries());
            }
            case ForwardRefused refused ->
                    out.putLong(refused.client())
                            .putLong(refused.attempt())
                            .put(Codes.of(refused.reason()))
                            .putInt(refused.leaderId());
            case Challenge echo -> out.putLong(echo.token());
            case ChallengeResponse reply -> out.putLong(reply.token());
            case Locate locate -> {
                out.putLong(locate.logId().value()).putLong(locate.instance());
                sessionId(locate.session(), out);
                out.putLong(locate.number());
            }
            case Located located -> {
                out.putLong(located.instance());
                sessionId(located.session(), out);
                out.putLong(located.number()).putInt(located.index());
            }
            case LocateKey locate -> {
                out.putLong(locate.logId().value()).putLong(locate.instance());
                sessionId(locate.session(), out);
                out.putLong(locate.number());
                digest(locate.key(), out);
            }
            case KeyLocated located -> {
                out.putLong(located.instance());
                sessionId(located.session(), out);
                out.putLong(located.number()).putLong(located.deliveredAt()).putInt(located.index());
                digest(located.value(), out);
            }
            case MembershipUpdate update -> out.put(Bytes.wrap(MembershipBytes.of(update.memberships())));
            case LogEnded ended -> out.putLong(ended.log().value());
            case ReadIndexRequest question -> out.putLong(question.number()).putLong(question.logId().value());
            case ReadIndexResponse response -> {
                out.putLong(response.number()).putLong(response.logId().value());
                storageId(response.storageId(), out);
                out.putLong(response.highest());
            }
            case RetentionRequest request ->
                    out.putLong(request.logId().value()).putLong(request.delivered()).put(request.change().body());
            case EraseRequest request -> {
                LogPosition before = request.erasure().before();
                out.putLong(request.logId().value()).putLong(request.delivered());
                out.putLong(before.instance()).putInt(before.index());
                out.put(request.erasure().stream());
            }
            case PurgeRequest request -> out.putLong(request.logId().value()).putLong(request.instance());
            case Purged purged -> {
                out.putLong(purged.logId().value());
                storageId(purged.storageId(), out);
                out.putLong(purged.through());
            }
            case ErasureQuestion question -> out.putLong(question.logId().value());
            case ErasureAnswer answer -> out.putLong(answer.logId().value()).putLong(answer.through());
        }
    }

    private static void digest(Digest digest, WireWriter out) {
        out.putLong(digest.high()).putLong(digest.low());
    }

    private static void sessionId(SessionId session, WireWriter out) {
        out.putLong(session.instance()).putInt(session.ordinal());
    }

    private static void promise(PromisePage promise, WireWriter out) {
        ballot(promise.ballot(), out);
        out.putLong(promise.from())
                .putLong(promise.through())
                .putLong(promise.trimPoint())
                .putLong(promise.watermark())
                .putLong(promise.logId().value());
        storageId(promise.storageId(), out);
        storageIds(promise.storageIds(), out);
        List<AcceptedEntry> entries = promise.entries();
        out.putInt(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            entry(entries.get(i), out);
        }
    }

    static void entry(AcceptedEntry entry, WireWriter out) {
        out.putLong(entry.instance());
        ballot(entry.ballot(), out);
        out.putInt(entry.value().length()).put(entry.value());
    }

    private static void accepted(Accepted accepted, WireWriter out) {
        Bytes value = accepted.value();
        ballot(accepted.ballot(), out);
        out.putLong(accepted.instance()).putLong(accepted.checksum())
                .put(accepted.envelopes() ? Codes.ENVELOPES : Codes.of(value != null));
        if (value != null) {
            out.put(value);
        }
    }

    /**
     * Encodes whether a learner asks for votes only, for whole batches, or for envelopes (batches without the bytes of
     * their values). Levels below {@link Levels#ENVELOPES} have no envelopes, so at those levels the learner asks for
     * whole batches instead.
     */
    private static byte wish(boolean values, boolean envelopes, int level) {
        return values && envelopes && level >= Levels.ENVELOPES ? Codes.ENVELOPES : Codes.of(values);
    }

    private static void acceptorState(AcceptorBeacon state, WireWriter out) {
        storageId(state.storageId(), out);
        out.putLong(state.logId().value()).put(Codes.of(state.status()));
        ballot(state.promised(), out);
        ballot(state.leader(), out);
        out.putLong(state.leaderSilentMicros())
                .putLong(state.trimPoint())
                .putLong(state.watermark())
                .putLong(state.highestAccepted())
                .putLong(state.storedInstances())
                .put((byte) (state.nearlyFull() ? 1 : 0));
    }

    private static void report(Report report, WireWriter out) {
        storageId(report.storageId(), out);
        List<PrefixHash> hashes = report.hashes();
        out.putLong(report.logId().value()).putLong(report.held()).put((byte) hashes.size());
        for (int i = 0; i < hashes.size(); i++) {
            out.putLong(hashes.get(i).instance()).putLong(hashes.get(i).hash());
        }
    }

    private static void ids(List<Integer> ids, WireWriter out) {
        out.putShort((short) ids.size());
        for (int i = 0; i < ids.size(); i++) {
            out.putShort((short) (int) ids.get(i));
        }
    }

    private static void trimState(TrimState state, WireWriter out) {
        List<Long> held = state.held();
        out.putLong(state.asked()).putLong(state.trimPoint());
        ids(state.excluded(), out);
        out.putShort((short) held.size());
        for (int i = 0; i < held.size(); i++) {
            out.putLong(held.get(i));
        }
    }

    private static void ballot(Ballot ballot, WireWriter out) {
        out.putLong(ballot.round()).putInt(ballot.proposerId()).putLong(ballot.incarnation());
    }

    private static void storageIds(List<StorageId> ids, WireWriter out) {
        out.put((byte) ids.size());
        for (int i = 0; i < ids.size(); i++) {
            storageId(ids.get(i), out);
        }
    }

    private static void storageId(StorageId id, WireWriter out) {
        out.putLong(id.generation()).putLong(id.random());
    }
}
