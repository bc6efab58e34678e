package io.synod.cli.status;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.keys.RotationProgress;
import io.synod.protocol.NodeType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The remarks below the table of processes: complaints, keys, and learners that trims wait for or leave out. */
record ClusterNotes(List<ServiceState> services) {

    /** Returns one sentence for each remark. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (ServiceState service : services) {
            service.report().complaints().forEach(complaint -> lines.add(service.name() + " " + complaint));
        }
        Stream.of(strayed(), sealing(), rotation(), trimHeldUp()).filter(Objects::nonNull).forEach(lines::add);
        Set<Integer> excluded = excludedLearners();
        excluded.forEach(learner -> lines.add("acceptors trim without " + learnerNamed(learner) + " until it is back"));
        Set<Integer> leftOut = new TreeSet<>();
        services.forEach(service -> leftOut.addAll(service.leftOutLearners()));
        // Acceptors know only a learner's last report of its disk, which says little of a learner that hangs.
        leftOut.removeIf(learner -> excluded.contains(learner) || services.stream().noneMatch(
                one -> one.name().id() == learner && one.delivered() >= 0 && one.delivered() < trimmed()));
        leftOut.forEach(learner -> lines.add(learnerNamed(learner)
                + " lacks some of what acceptors have trimmed, and must take it from another learner"));
        return lines;
    }

    private long trimmed() {
        return services.stream().mapToLong(ServiceState::trimmed).max().orElse(0);
    }

    /**
     * Names the members that have lost their stores and cannot find that out, because members have changed; null if
     * none has.
     */
    private @Nullable String strayed() {
        List<String> strayed = services.stream()
                .filter(service -> service.report().isForming() && service.membership() == 0)
                .map(service -> service.name().toString()).toList();
        return strayed.isEmpty() || services.stream().noneMatch(service -> service.membership() > 1) ? null
                : "without a store, and configured with former members: " + String.join(", ", strayed)
                        + ". Configure the present members there, restart, and rejoin; if too many are lost for that,"
                        + " ./synod recover begins a new log";
    }

    /** Says whether datagrams are sealed, and with which keys; null if no process says so. */
    private @Nullable String sealing() {
        TreeMap<Integer, List<String>> senders = new TreeMap<>();
        for (ServiceState service : services) {
            if (service.key() >= 0) {
                senders.computeIfAbsent(service.key(), _ -> new ArrayList<>()).add(service.name().toString());
            }
        }
        if (senders.size() > 1) {
            return "datagrams are sealed with different keys: " + senders.entrySet().stream()
                    .map(sender -> keyName(sender.getKey()) + " by " + String.join(" ", sender.getValue()))
                    .collect(Collectors.joining(", "));
        }
        if (senders.isEmpty()) {
            return null;
        }
        return senders.firstKey() == 0
                ? "datagrams are in plain text, because the cluster has no key (docs/operate/keys-and-tokens.md)"
                : "datagrams are sealed with " + keyName(senders.firstKey());
    }

    /**
     * Describes the progress of a key rotation, and names the processes whose keys are unknown; null if no rotation is
     * under way.
     */
    private @Nullable String rotation() {
        String progress = RotationProgress.of(services.stream().filter(service -> service.key() > 0)
                .map(service -> new RotationProgress.Keys(service.report().name(), service.key(),
                        service.acceptedKeys()))
                .toList());
        List<String> unknown =
                services.stream().filter(service -> service.key() < 0).map(service -> service.report().name()).toList();
        return progress == null || unknown.isEmpty() ? progress
                : progress + "; the keys of " + String.join(", ", unknown) + " are not known";
    }

    private static String keyName(int id) {
        return id == 0 ? "no key" : "key " + id;
    }

    /** Names the learners that keep acceptors from a requested trim; null if there are none. */
    private @Nullable String trimHeldUp() {
        long asked = services.stream().mapToLong(ServiceState::trimAsked).max().orElse(0);
        Map<Integer, Long> held = new TreeMap<>();
        for (ServiceState service : services) {
            List<Long> told = service.heldByLearners();
            for (int learner = 0; learner < told.size(); learner++) {
                held.merge(learner, Math.max(0, told.get(learner)), Math::max);
            }
        }
        held.keySet().removeAll(excludedLearners());
        List<String> late = held.entrySet().stream().filter(learner -> learner.getValue() < asked)
                .map(learner -> learnerNamed(learner.getKey()) + ", which holds up to " + learner.getValue()).toList();
        return asked <= trimmed() || late.isEmpty()
                ? null
                : "the trim up to instance " + asked + " waits for " + String.join("; ", late);
    }

    /** The learners that no acceptor waits for when it trims. */
    private Set<Integer> excludedLearners() {
        List<Set<Integer>> byAcceptor = services.stream().filter(service -> !service.heldByLearners().isEmpty())
                .map(ServiceState::excludedLearners).toList();
        Set<Integer> excluded = new TreeSet<>(byAcceptor.isEmpty() ? Set.of() : byAcceptor.getFirst());
        byAcceptor.forEach(excluded::retainAll);
        return excluded;
    }

    private ServiceName learnerNamed(int id) {
        boolean replicas = services.stream().anyMatch(service -> service.name().type() == NodeType.REPLICA);
        return new ServiceName(replicas ? NodeType.REPLICA : NodeType.LEARNER, id);
    }
}
