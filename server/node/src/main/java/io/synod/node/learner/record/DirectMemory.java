package io.synod.node.learner.record;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.synod.logging.Logger;
import io.synod.runtime.thread.Scheduler;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Allocates direct buffers while the JVM uses at most half of its limit on direct memory. Sockets, stores and the
 * application need the other half, since they fail without it. Besides, an allocation at the limit runs a full
 * collection and sleeps for half a second before it fails, which is longer than the leader timeout. Thread-safe.
 */
final class DirectMemory {

    /** The JVM's limit on direct memory, and how much of it is in use. */
    record Account(long limitBytes, LongSupplier usedBytes) {}

    private static final Logger log = Logger.of(DirectMemory.class);

    private final Supplier<Account> lookUp;
    private final Executor background;
    private final IntFunction<ByteBuffer> allocator;
    private final AtomicBoolean asked = new AtomicBoolean();
    private final AtomicBoolean shortageTold = new AtomicBoolean();
    /** Null until the look-up has ended, and for good after a failure. */
    private volatile @Nullable Account account;

    DirectMemory() {
        this(DirectMemory::ofThisJvm, task -> Scheduler.SYSTEM.start("paxos-direct-memory", task),
                ByteBuffer::allocateDirect);
    }

    /** @param background runs the look-up, which loads too many classes for the loop's thread or a node's start */
    DirectMemory(Supplier<Account> lookUp, Executor background, IntFunction<ByteBuffer> allocator) {
        this.lookUp = lookUp;
        this.background = background;
        this.allocator = allocator;
    }

    /** Returns a new direct buffer; null if there is no room, or while the limit is not known yet. Never waits. */
    @Nullable
    ByteBuffer allocate(int bytes) {
        if (!asked.getAndSet(true)) {
            background.execute(this::findAccount);
        }
        Account known = account;
        if (known == null) {
            return null;
        }
        if (known.usedBytes().getAsLong() + bytes > known.limitBytes() / 2) {
            if (!shortageTold.getAndSet(true)) {
                log.warn("Half of the JVM's {} MB of direct memory is in use, so further instances are kept on the"
                        + " heap, where they lengthen the collector's pauses: raise -XX:MaxDirectMemorySize, or lower"
                        + " paxos.learner.memory-bytes", known.limitBytes() >> 20);
            }
            return null;
        }
        try {
            return allocator.apply(bytes);
        } catch (OutOfMemoryError e) {
            // Each further attempt might stall the loop again.
            account = null;
            log.warn("Direct memory was refused, so further instances are kept on the heap: {}", e.toString());
            return null;
        }
    }

    private void findAccount() {
        try {
            account = lookUp.get();
        } catch (RuntimeException | LinkageError e) {
            log.warn("The JVM does not tell its limit on direct memory (that needs the module jdk.management), so the"
                    + " newest instances are kept on the heap: {}", e.toString());
        }
    }

    static Account ofThisJvm() {
        long set = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxDirectMemorySize").getValue());
        BufferPoolMXBean pool = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(one -> one.getName().equals("direct")).findAny().orElseThrow();
        return new Account(set > 0 ? set : Runtime.getRuntime().maxMemory(), pool::getTotalCapacity);
    }
}
