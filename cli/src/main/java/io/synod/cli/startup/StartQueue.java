package io.synod.cli.startup;

import io.synod.cli.cluster.ServiceName;
import io.synod.protocol.NodeType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decides when each of several services is started: as many at a time as there are processors. More JVMs than that
 * displace each other from the processors' caches, and all of them are ready later. Not for several threads.
 */
final class StartQueue {

    /** After this time the next service starts, since a slow service may be waiting for room on its disk. */
    static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final int processors;
    private final Deque<ServiceName> queued;
    private final Map<ServiceName, Long> startedNanos = new LinkedHashMap<>();

    /** @param processors how many may start at a time; at least 1 */
    StartQueue(List<ServiceName> services, int processors) {
        this.processors = processors;
        // Learners come first. Acceptors that have lost their stores then hear of the former log before they can form a
        // new one.
        this.queued = new ArrayDeque<>(services.stream()
                .sorted(Comparator.comparing(service -> service.type() != NodeType.LEARNER)).toList());
    }

    /** Returns the services that the caller is to start now. */
    List<ServiceName> takeDue(long nowNanos) {
        long busy = startedNanos.values().stream().filter(started -> nowNanos - started < TURN_NANOS).count();
        List<ServiceName> due = new ArrayList<>();
        while (busy + due.size() < processors && !queued.isEmpty()) {
            ServiceName service = queued.removeFirst();
            startedNanos.put(service, nowNanos);
            due.add(service);
        }
        return due;
    }

    /** Notes that a service that was started is ready. */
    void ready(ServiceName service) {
        startedNanos.remove(service);
    }

    /** Returns the services that were started and are not ready, the earliest first. */
    List<ServiceName> starting() {
        return List.copyOf(startedNanos.keySet());
    }

    /** Returns the services that are not ready, whether they were started or not. */
    List<ServiceName> unready() {
        return Stream.concat(startedNanos.keySet().stream(), queued.stream()).toList();
    }
}
