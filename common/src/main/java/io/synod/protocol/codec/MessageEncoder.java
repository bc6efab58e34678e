package io.synod.protocol.codec;

import io.synod.protocol.Bytes;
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
            case Prepare prepare -> out.put(prepare.ballot()).putLong(prepare.from()).put(prepare.logId());
            case PromisePage promise -> promise(promise, out);
            case Accept accept -> out.put(accept.ballot()).putLong(accept.instance()).put(accept.value());
            case Accepted accepted -> accepted(accepted, out);
            case Preempted preempted ->
                    out.put(preempted.refused()).put(preempted.promised()).putLong(preempted.instance());
            case AcceptRefused refused -> out.put(refused.ballot()).putLong(refused.instance())
                    .put(Codes.of(Codes.ACCEPT_REFUSALS, refused.reason()));
            case Trimmed trimmed -> out.putLong(trimmed.trimPoint());
            case OwnSessions own -> {
                out.put((byte) own.sessions().size());
                for (SessionId session : own.sessions()) {
                    out.put(session);
                }
            }
            case ClockReading reading -> out.putLong(reading.millis());
            case Heartbeat heartbeat ->
                    out.put(heartbeat.logId()).put(heartbeat.ballot()).putLong(heartbeat.watermark());
            case HandOver handOver -> out.put(Codes.of(Codes.STEPS, handOver.step())).put(handOver.logId())
                    .put(handOver.ballot()).putLong(handOver.watermark()).putLong(handOver.readyNanos());
            case Leaving unused -> {}
            case AcceptorBeacon state -> acceptorState(state, out);
            case RegisterLearner hi ->
                    out.put(hi.logId()).putLong(hi.delivered())
                            .put(wish(hi.values(), hi.envelopes(), level));
            case LearnerRegistered ok ->
                    out.put(ok.logId())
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
                out.put(request.logId()).putLong(request.instance()).putLong(request.goneNanos());
                ids(request.excluded(), out);
            }
            case TrimState state -> trimState(state, out);
            case Form form -> out.put(form.storageId());
            case FormReply reply -> out.put(reply.noted()).put(reply.own()).put(reply.logId());
            case Submit submit -> out.put(submit.logId()).putLong(submit.attempt()).put(submit.entries());
            case SubmitRefused refused ->
                    out.putLong(refused.attempt()).put(Codes.of(Codes.SUBMIT_REFUSALS, refused.reason()))
                            .putInt(refused.leaderId());
            case LeaderHint hint -> out.putInt(hint.leaderId());
            case Forward forward -> out.put(forward.logId()).putLong(forward.client()).putLong(forward.attempt())
                    .put(forward.entries());
            case ForwardRefused refused ->
                    out.putLong(refused.client())
                            .putLong(refused.attempt())
                            .put(Codes.of(Codes.SUBMIT_REFUSALS, refused.reason()))
                            .putInt(refused.leaderId());
            case Challenge echo -> out.putLong(echo.token());
            case ChallengeResponse reply -> out.putLong(reply.token());
            case Locate locate ->
                    out.put(locate.logId()).putLong(locate.instance()).put(locate.session()).putLong(locate.number());
            case Located located -> out.putLong(located.instance()).put(located.session()).putLong(located.number())
                    .putInt(located.index());
            case LocateKey locate -> out.put(locate.logId()).putLong(locate.instance()).put(locate.session())
                    .putLong(locate.number()).put(locate.key());
            case KeyLocated located -> out.putLong(located.instance()).put(located.session()).putLong(located.number())
                    .putLong(located.deliveredAt()).putInt(located.index()).put(located.value());
            case MembershipUpdate update -> out.put(Bytes.wrap(MembershipBytes.of(update.memberships())));
            case LogEnded ended -> out.put(ended.log());
            case ReadIndexRequest question -> out.putLong(question.number()).put(question.logId());
            case ReadIndexResponse response -> out.putLong(response.number()).put(response.logId())
                    .put(response.storageId()).putLong(response.highest());
            case RetentionRequest request ->
                    out.put(request.logId()).putLong(request.delivered()).put(request.change().body());
            case EraseRequest request -> {
                LogPosition before = request.erasure().before();
                out.put(request.logId()).putLong(request.delivered());
                out.putLong(before.instance()).putInt(before.index());
                out.put(request.erasure().stream());
            }
            case PurgeRequest request -> out.put(request.logId()).putLong(request.instance());
            case Purged purged -> out.put(purged.logId()).put(purged.storageId()).putLong(purged.through());
            case ErasureQuestion question -> out.put(question.logId());
            case ErasureAnswer answer -> out.put(answer.logId()).putLong(answer.through());
        }
    }

    private static void promise(PromisePage promise, WireWriter out) {
        out.put(promise.ballot())
                .putLong(promise.from())
                .putLong(promise.through())
                .putLong(promise.trimPoint())
                .putLong(promise.watermark())
                .put(promise.logId())
                .put(promise.storageId());
        storageIds(promise.storageIds(), out);
        List<AcceptedEntry> entries = promise.entries();
        out.putInt(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            entry(entries.get(i), out);
        }
    }

    static void entry(AcceptedEntry entry, WireWriter out) {
        out.putLong(entry.instance()).put(entry.ballot()).putInt(entry.value().length()).put(entry.value());
    }

    private static void accepted(Accepted accepted, WireWriter out) {
        Bytes value = accepted.value();
        out.put(accepted.ballot()).putLong(accepted.instance()).putLong(accepted.checksum())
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
        out.put(state.storageId()).put(state.logId()).put(Codes.of(Codes.STATUSES, state.status()));
        out.put(state.promised()).put(state.leader());
        out.putLong(state.leaderSilentMicros())
                .putLong(state.trimPoint())
                .putLong(state.watermark())
                .putLong(state.highestAccepted())
                .putLong(state.storedInstances())
                .put((byte) (state.nearlyFull() ? 1 : 0));
    }

    private static void report(Report report, WireWriter out) {
        List<PrefixHash> hashes = report.hashes();
        out.put(report.storageId()).put(report.logId()).putLong(report.held()).put((byte) hashes.size());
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

    private static void storageIds(List<StorageId> ids, WireWriter out) {
        out.put((byte) ids.size());
        for (int i = 0; i < ids.size(); i++) {
            out.put(ids.get(i));
        }
    }
}
