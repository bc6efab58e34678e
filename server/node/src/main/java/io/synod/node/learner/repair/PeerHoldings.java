package io.synod.node.learner.repair;

import io.synod.learner.Learner;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.peer.HeldLog;
import io.synod.node.learner.peer.PeerAddresses;
import io.synod.node.learner.peer.PeerCalls;
import io.synod.node.learner.storage.StoreCopies;
import io.synod.node.policy.repair.RepairSchedule.Subject;
import io.synod.protocol.InstanceRanges;
import io.synod.protocol.message.PrefixHash;
import io.synod.retention.Census;
import io.synod.retention.Holding;
import io.synod.runtime.loop.Loop;
import io.synod.runtime.loop.LoopUnavailableException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other learners what they hold, every few seconds, and remembers their last answers. The learner compares the
 * hashes in those answers with its own. Thread-safe.
 */
public final class PeerHoldings implements Need {

    private enum Reply {
        GIVEN, SILENT
    }

    /** @param held the last holding that the peer has given; null if it never has */
    private record Heard(Reply reply, @Nullable HeldLog held) {}

    private static final long LOOP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    private final Supplier<HeldLog> own;
    private final Learner learner;
    private final Loop loop;
    private final DeliveredLog log;
    private final PeerCalls calls;
    private final StoreCopies copies;
    private final Supplier<List<Integer>> members;
    private final Map<String, Heard> heard = new ConcurrentSkipListMap<>();

    /** @param members supplies the ids of the newest membership's learners */
    public PeerHoldings(Supplier<HeldLog> own, Learner learner, Loop loop, DeliveredLog log, PeerCalls calls,
            StoreCopies copies, Supplier<List<Integer>> members) {
        this.copies = copies;
        this.learner = learner;
        this.loop = loop;
        this.own = own;
        this.log = log;
        this.calls = calls;
        this.members = members;
    }

    @Override
    public Subject subject() {
        return Subject.HOLDINGS;
    }

    @Override
    public List<String> sources(PeerAddresses peers) {
        List<String> all = log.logId().isKnown() ? Need.named(peers.all()) : List.of();
        heard.keySet().retainAll(all);
        return all;
    }

    @Override
    public boolean take(String source) throws IOException {
        try {
            HeldLog held = calls.at(source).held(log.logId());
            heard.put(source, new Heard(Reply.GIVEN, held));
            if (!held.hashes().isEmpty()) {
                // If the loop has no room now, it gets the hashes of the next answer.
                var unused = loop.execute(
                        (now, effects) -> learner.onRecentHashes(held.learner(), held.log(), held.hashes()));
            }
            return false;
        } catch (IOException e) {
            heard.compute(source, (peer, last) -> new Heard(Reply.SILENT, last == null ? null : last.held));
            throw e;
        }
    }

    /** Returns this learner's answer to a peer. The call waits briefly for the loop, which has the hashes. */
    public HeldLog answer() {
        List<PrefixHash> hashes;
        try {
            hashes = loop.call((now, effects) -> learner.logState().recentHashes(), LOOP_NANOS_MAX);
        } catch (LoopUnavailableException ignored) {
            hashes = List.of();
        }
        HeldLog held = own.get();
        return new HeldLog(held.learner(), held.log(), held.holding(), hashes);
    }

    /** Returns what this learner holds now. */
    public Holding own() {
        return own.get().holding();
    }

    /** Returns what the peers hold that have answered their last call, by address. Some may have been removed. */
    public Map<String, Holding> answered() {
        Map<String, Holding> answered = new LinkedHashMap<>();
        heard.forEach((peer, last) -> {
            if (last.reply == Reply.GIVEN && last.held != null) {
                answered.put(peer, last.held.holding());
            }
        });
        return answered;
    }

    /** Returns what the other members have said last, however long ago. Only those that never have are silent. */
    public Census remembered() {
        Map<Integer, Holding> holdings = new TreeMap<>();
        int silent = 0;
        for (String peer : Need.named(calls.addresses().get().members())) {
            Heard last = heard.get(peer);
            if (last == null || last.held == null) {
                silent++;
            } else {
                holdings.put(last.held.learner(), last.held.holding());
            }
        }
        int self = own.get().learner();
        return among(members.get().stream().filter(id -> id != self).toList(), holdings, silent, InstanceRanges.NONE);
    }

    /** Returns the copies among the members. What it says of other learners may be a few seconds old. */
    public Census census() {
        // Configured addresses may name this learner too, and may leave members out.
        Map<Integer, Holding> holdings = new TreeMap<>();
        int silent = 0;
        for (String peer : Need.named(calls.addresses().get().members())) {
            Heard last = heard.get(peer);
            if (last != null && last.reply == Reply.GIVEN && last.held != null) {
                holdings.put(last.held.learner(), last.held.holding());
            } else if (last != null) {
                silent += (last.held == null ? own() : last.held.holding()).hasDisk() ? 1 : 0;
            }
        }
        HeldLog held = own.get();
        holdings.put(held.learner(), held.holding());
        return among(members.get(), holdings, silent, held.holding().holes().intersection(copies.inRemnants()));
    }

    private static Census among(List<Integer> ids, Map<Integer, Holding> holdings, int silent,
            InstanceRanges returning) {
        holdings.keySet().retainAll(ids);
        int others = ids.size() - holdings.size();
        return new Census(List.copyOf(holdings.values()), Math.min(silent, others), Math.max(0, others - silent),
                returning);
    }
}
