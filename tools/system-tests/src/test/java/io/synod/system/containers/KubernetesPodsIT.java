package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.members.Release;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Upgrades pods from the last release, deletes them together, and lets them hang, on a real Kubernetes under load. */
@Tag(Tags.CONTAINERS)
@Isolated("a cluster on this machine keeps both cores busy")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class KubernetesPodsIT {

    private static final String SYNOD = "kubectl exec synod-0 -- synod ";
    private static final String ROLLED_OUT = "kubectl rollout status statefulset/synod";
    private static final String FIND_JVM = """
            for process in /proc/[0-9]*; do
              grep -qsx java $process/comm && grep -qs synod-replica.jar $process/cmdline && jvm=${process#/proc/}
            done
            """;

    @Test
    void afterAnUpgradeOnlyAPodThatLivesAndProtectsTheQuorumWaits() {
        Release release = Release.last(getClass());
        Path chart = release.root().resolve("deploy/helm/synod");
        try (Kubernetes cluster = new Kubernetes(getClass(), "upgrade"); KubernetesLoad load = new KubernetesLoad()) {
            cluster.run("helm install synod " + chart + " --set-string image.registry=" + Kubernetes.REGISTRY);
            cluster.run(ROLLED_OUT);
            load.start(cluster);
            String version = "synod " + System.getProperty("synod.version");
            assertThat(cluster.run(SYNOD + "--version")).doesNotContain(version);

            assertThat(cluster.attempt("helm upgrade synod deploy/helm/synod --reset-then-reuse-values").output())
                    .contains("runs without TLS", "--set tls.enabled=false");
            cluster.run("helm upgrade synod deploy/helm/synod --reuse-values --set tls.enabled=false");
            cluster.run(ROLLED_OUT);

            assertThat(cluster.run(SYNOD + "--version")).contains(version);
            assertThat(cluster.run(SYNOD + "upgrade")).contains(release.upgradeMessage());
            requireWhole(cluster, load);

            deleteTwoTogether(cluster, load);
            String failuresBeforeAnyHang = load.failures();
            hangBeforeTheDeletion(cluster, load);
            hangDuringTheShutdown(cluster, load);
            hangDuringTheWait(cluster, load);
            assertThat(failuresBeforeAnyHang).isEmpty();

            changeOverToTls(cluster, load);
        }
    }

    private static void changeOverToTls(Kubernetes cluster, KubernetesLoad load) {
        Set<String> acknowledged = load.acknowledged();
        cluster.run("kubectl scale statefulset/synod --replicas=0");
        cluster.run("kubectl wait --for=delete --timeout=5m pod/synod-0 pod/synod-1 pod/synod-2");
        cluster.helm("--set tls.enabled=true" + KubernetesRollbackIT.forceConflicts(cluster));
        cluster.run(ROLLED_OUT);

        assertThat(cluster.run("kubectl exec synod-0 -- printenv SYNOD_CA_FILE")).contains("ca.crt");
        assertThat(cluster.run(SYNOD + "tail | cut -f 2").lines()).containsAll(acknowledged);
    }

    private static void deleteTwoTogether(Kubernetes cluster, KubernetesLoad load) {
        assertThat(delete(cluster, "synod-1 synod-2", "5m", "true"))
                .contains("must not stop yet", "replica-1 may stop", "replica-2 may stop").doesNotContain("is killed");
        requireWhole(cluster, load);
    }

    private static void hangBeforeTheDeletion(Kubernetes cluster, KubernetesLoad load) {
        cluster.run(hang(""));
        assertThat(delete(cluster, "synod-2", "90s", "true")).contains("is killed");
        requireWhole(cluster, load);
    }

    private static void hangDuringTheShutdown(Kubernetes cluster, KubernetesLoad load) {
        assertThat(delete(cluster, "synod-2", "90s",
                hang("until grep -qs SIGTERM /proc/$jvm/task/*/comm; do sleep 0.01; done;")))
                .contains("replica-2 may stop", "is killed");
        requireWhole(cluster, load);
    }

    private static void hangDuringTheWait(Kubernetes cluster, KubernetesLoad load) {
        cluster.run("kubectl delete persistentvolumeclaim/data-synod-0 pod/synod-0");
        // A pod that lives outlasts the 90 s that a hung pod gets.
        assertThat(cluster.attempt("kubectl delete pod synod-2 --timeout=115s").output()).contains("timed out");
        load.awaitProgress();

        assertThat(delete(cluster, "synod-2", "3m", hang(""))).contains("has shown no life", "is killed");

        cluster.await(SYNOD + "status --ready");
        cluster.run(SYNOD + "rejoin replica 0 --deadline 5m");
        requireWhole(cluster, load);
    }

    /** Returns a line that stops the JVM of {@code synod-2}, after some commands in that pod. */
    private static String hang(String before) {
        return "kubectl exec synod-2 -- bash -c '" + FIND_JVM + before + " kill -STOP $jvm'";
    }

    /** Deletes pods while a line runs, requires that they go in time, and returns what they have logged meanwhile. */
    private static String delete(Kubernetes cluster, String pods, String timeout, String meanwhile) {
        return cluster.run("""
                for pod in %1$s; do timeout %2$s kubectl -n %4$s logs --follow --tail 0 $pod & done
                %3$s &
                kubectl delete pod %1$s --timeout=%2$s && wait
                """.formatted(pods, timeout, meanwhile, cluster.namespace()));
    }

    private static void requireWhole(Kubernetes cluster, KubernetesLoad load) {
        cluster.run(ROLLED_OUT);
        cluster.await(SYNOD + "status | grep 'Healthy.* 3 of 3 acceptors vote'");
        load.requireNothingLost();
    }
}
