package io.synod.torture.operator;

import io.synod.cli.cluster.ServiceName;
import io.synod.cli.shared.Pause;
import io.synod.cli.status.ClusterState;
import io.synod.cli.status.ServiceState;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import io.synod.response.HistoryStatus;
import io.synod.torture.cluster.ClusterShape;
import io.synod.torture.cluster.Hosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Takes a part of the history from one learner, and demands that it gets all back with no help (rule K9). Other faults
 * go on meanwhile, so its calls to peers fail now and then. The threads are those of {@link Operator}.
 */
public final class StoreFaults {

    private static final long SHRUNK_MILLIS = 15_000;

    private final Hosts hosts;
    private final Terminal terminal;
    private final Set<ServiceName> damaged = ConcurrentHashMap.newKeySet();
    private int shrinks;

    StoreFaults(Hosts hosts, Terminal terminal) {
        this.hosts = hosts;
        this.terminal = terminal;
    }

    /** Flips a bit in one file of a learner, deletes another if it has one, and says what it did. */
    public String damage(ServiceName victim, long seed) {
        damaged.add(victim);
        List<String> done = new ArrayList<>();
        // A learner that has stored nothing yet has no file to damage, and gets more time.
        while (done.isEmpty()) {
            kill(victim);
            done.addAll(strike(victim, new SplittableRandom(seed)));
            hosts.start(List.of(victim));
        }
        // The command only hurries the pass, so that no later procedure relies on a copy that nobody has checked.
        terminal.insist(victim + " does not heal",
                () -> terminal.onCluster("scrub", "--learner", victim.id()).problem());
        awaitWhole();
        return victim + " has healed " + String.join(" and ", done);
    }

    private List<String> strike(ServiceName victim, SplittableRandom random) {
        try {
            List<Path> files = new ArrayList<>(SegmentDamage.filesIn(hosts.cluster().learnerStore(victim)));
            Collections.shuffle(files, random);
            List<String> done = new ArrayList<>();
            if (!files.isEmpty()) {
                SegmentDamage.flip(files.getFirst(), random.nextLong(Files.size(files.getFirst())));
                done.add("a bit in " + files.getFirst().getFileName());
            }
            if (files.size() > 1) {
                Files.delete(files.getLast());
                done.add("the loss of " + files.getLast().getFileName());
            }
            return done;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets a learner run without a disk or with a small one, in turns, and says what it did. */
    public String shrink(ServiceName victim) {
        String setting = shrinks++ % 2 == 0 && hosts.shape() != ClusterShape.EMBEDDED ? "paxos.learner.storage=memory"
                : "paxos.learner.local-bytes-max=1MB";
        kill(victim);
        restart(victim, List.of(setting));
        Pause.millis(SHRUNK_MILLIS);
        takeDown(victim);
        restart(victim, List.of());
        awaitWhole();
        return victim + " is whole again after " + setting;
    }

    private void restart(ServiceName victim, List<String> settings) {
        hosts.keepsLess(victim, !settings.isEmpty());
        hosts.cluster().override(victim, settings);
        hosts.start(List.of(victim));
    }

    private void kill(ServiceName victim) {
        awaitWhole();
        takeDown(victim);
    }

    private void takeDown(ServiceName victim) {
        terminal.insist(victim + " cannot be killed",
                () -> hosts.kill(List.of(victim)).isEmpty() ? "it is down already" : "");
    }

    /** Disturbances seldom spare all learners at once, so each need be seen whole only once. */
    private void awaitWhole() {
        List<ServiceName> open = new ArrayList<>(hosts.present());
        open.removeIf(service -> service.type() == NodeType.CLIENT || !service.type().hosts(RoleType.LEARNER));
        terminal.insist("the history does not become whole", () -> {
            HealthSurvey health = new HealthSurvey(hosts.cluster().survey());
            open.removeIf(learner -> health.of(learner).filter(health::holdsAllTrimmed).isPresent());
            return open.isEmpty() ? "" : open + " may lack some of it. " + health.obstacleToHealth();
        });
    }

    /** Throws {@link Breach} if a learner has had a hole although nobody has damaged it. Any thread may call it. */
    public void requireNoOtherDamage(ClusterState state) {
        for (ServiceState learner : state.services()) {
            HistoryStatus.ScrubStatus scrub = learner.view().scrub();
            String found = scrub == null ? "" : scrub.found();
            if (!found.isEmpty() && !damaged.contains(learner.name())) {
                throw new Breach(learner.name() + " has had holes that no fault explains: " + found);
            }
        }
    }
}
