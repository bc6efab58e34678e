package io.synod.node.sharing;

import io.synod.node.access.Caller;
import io.synod.node.problem.ProblemException;
import io.synod.response.ResourceUse;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts what each token holds of one resource, and applies the {@link ShareRule} to limited tokens. The resource's
 * owner still enforces the limit itself, for all callers. Thread-safe.
 */
public final class Pool {

    private static final int HOLDERS_SHOWN = 5;
    private static final long PAUSE_MILLIS_MAX = 16;

    private static final class Account {
        final AtomicLong held = new AtomicLong();
        /** Changes only within a computation of the map. */
        int holds;
    }

    private final Resource resource;
    private final Refusals refusals;
    private final Map<String, Account> accounts = new ConcurrentHashMap<>();
    private final AtomicLong heldByLimited = new AtomicLong();
    private final AtomicLong heldByOthers = new AtomicLong();
    private volatile long limit = Long.MAX_VALUE;
    private volatile LongSupplier measured = () -> 0;

    Pool(Resource resource, LongSupplier nanoTime) {
        this.resource = resource;
        this.refusals = new Refusals(nanoTime);
    }

    /**
     * Says that this node has the resource. Until then nobody is refused.
     *
     * @param used tells the owner's own count, which includes what is taken without a hold
     */
    public void setLimit(long max, LongSupplier used) {
        measured = used;
        limit = max;
    }

    public Resource resource() {
        return resource;
    }

    public long limit() {
        return limit;
    }

    public long used() {
        return Math.max(measured.getAsLong(), heldByLimited.get() + heldByOthers.get());
    }

    /** Returns how often a token was refused. */
    public long refused() {
        return refusals.count();
    }

    /** Notes that a token is refused, and returns why. The text names no other token. */
    public String refuse(String token, long held) {
        String why = "the token of " + token + " holds " + held + " of " + limit + " " + resource.unit
                + ", and the rest is in use or kept for others";
        refusals.add(token, held, why);
        return why;
    }

    ResourceUse describe() {
        Map<String, Long> refused = refusals.recent();
        Map<String, Long> held = new TreeMap<>(refused);
        accounts.forEach((token, account) -> held.merge(token, account.held.get(), Math::max));
        return new ResourceUse(resource.tag(), resource.unit, used(), limit, held.entrySet().stream()
                .filter(one -> one.getValue() > 0)
                .map(one -> new ResourceUse.Holder(one.getKey(), one.getValue(), refused.containsKey(one.getKey())))
                .sorted(Comparator.comparing(ResourceUse.Holder::refused).thenComparingLong(ResourceUse.Holder::held)
                        .reversed())
                .limit(HOLDERS_SHOWN).toList());
    }

    Hold open(@Nullable Caller caller) {
        if (caller == null) {
            return new Hold(null, false, new Account());
        }
        return new Hold(caller.name(), caller.isLimited(), accounts.compute(caller.name(), (name, known) -> {
            Account account = known == null ? new Account() : known;
            account.holds++;
            return account;
        }));
    }

    /** What one request, socket or session holds. One thread at a time takes, and any thread may give back. */
    public final class Hold implements AutoCloseable {

        private final @Nullable String token;
        private final boolean isLimited;
        private final Account account;
        private final AtomicLong total;
        private final AtomicLong own = new AtomicLong();
        private final AtomicBoolean isClosed = new AtomicBoolean();

        private Hold(@Nullable String token, boolean isLimited, Account account) {
            this.token = token;
            this.isLimited = isLimited;
            this.account = account;
            this.total = isLimited ? heldByLimited : heldByOthers;
        }

        /**
         * Takes more for one thing, such as a frame. A token's only thing may grow to any size.
         *
         * @throws ProblemException with status 429 if the token has used up its quota
         */
        public void take(long amount) {
            if (!takeIf(amount, held -> held == own.get() || ShareRule.allows(held, amount, limit - used()))) {
                throw ProblemException.overloaded(refuse(String.valueOf(token), account.held.get()));
            }
        }

        /**
         * Takes room for values on their way to the log, unless the token must wait. The amount is not judged, or small
         * values would starve a large one. Only limited tokens count, since any other writer may keep the room full.
         */
        public boolean tryTakeRoom(long amount) {
            return takeIf(amount, held -> ShareRule.allows(held, 1, limit - heldByLimited.get()));
        }

        /** Waits until {@link #tryTakeRoom} succeeds. Returns false if the room is no longer wanted before that. */
        public boolean awaitRoom(long amount, BooleanSupplier isWanted) throws InterruptedException {
            for (long millis = 1; !tryTakeRoom(amount); millis = Math.min(2 * millis, PAUSE_MILLIS_MAX)) {
                if (!isWanted.getAsBoolean()) {
                    return false;
                }
                TimeUnit.MILLISECONDS.sleep(millis);
            }
            return true;
        }

        private boolean takeIf(long amount, LongPredicate allows) {
            long held;
            do {
                held = account.held.get();
                if (isLimited && !allows.test(held)) {
                    return false;
                }
            } while (!account.held.compareAndSet(held, held + amount));
            total.addAndGet(amount);
            own.addAndGet(amount);
            return true;
        }

        /** Gives back an amount, or all if that is less. It takes no lock, so a node's loop may call it. */
        public void give(long amount) {
            long given = Math.min(amount, own.getAndUpdate(before -> before - Math.min(amount, before)));
            account.held.addAndGet(-given);
            total.addAndGet(-given);
        }

        /** Gives all back. A second call does no harm. */
        @Override
        public void close() {
            give(Long.MAX_VALUE);
            if (token != null && !isClosed.getAndSet(true)) {
                accounts.computeIfPresent(token, (name, known) -> --known.holds == 0 ? null : known);
            }
        }
    }
}
