package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Commands;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Takes the steps of {@code deploy/kubernetes/README.md} on a real Kubernetes, with the project's own images. */
@Tag(Tags.CONTAINERS)
@Isolated("a cluster on this machine keeps both cores busy, and no request may fail during an upgrade")
@Timeout(value = 45, unit = TimeUnit.MINUTES)
class KubernetesIT {

    private static final String SYNOD = "kubectl exec synod-0 -- synod ";
    private static final String ROLLED_OUT = "kubectl rollout status statefulset/synod";
    private static final String SECRETS = "kubectl get secret synod-keys synod-http synod-certificate"
            + " -o jsonpath='{..data}'";

    @TempDir
    private Path directory;

    @Test
    void aReleaseKeepsWhatItAcknowledgedThroughItsWholeLife() {
        try (Kubernetes cluster = new Kubernetes(getClass(), "synod"); KubernetesLoad load = new KubernetesLoad()) {
            followTheNotes(cluster, cluster.helm(""));
            assertThat(cluster.attempt("helm upgrade synod deploy/helm/synod --set separateRoles=true").output())
                    .contains("would begin an empty log");
            String secrets = cluster.run(SECRETS);
            load.start(cluster);

            upgrade(cluster, load);
            updateWhileAVolumeIsLost(cluster, load);

            cluster.run("kubectl delete pods --selector app.kubernetes.io/name=replica");
            requireWhole(cluster, load, 3);

            grow(cluster, load);
            restore(cluster, load);
            shrink(cluster, load);

            assertThat(cluster.run(SECRETS)).isEqualTo(secrets);
        }
    }

    private static void followTheNotes(Kubernetes cluster, String notes) {
        String printed = notes.lines().map(String::strip)
                .filter(line -> line.startsWith("kubectl") && !line.contains("port-forward"))
                .map(cluster::run).collect(Collectors.joining());
        assertThat(printed).contains("\thello\n", "Healthy.", "3 of 3 acceptors vote", "datagrams are sealed",
                "synod_");
        assertThat(cluster.attempt("kubectl exec synod-0 -- /opt/synod/bin/http 8500 /api/values").output())
                .contains("requires TLS");
    }

    private static void upgrade(Kubernetes cluster, KubernetesLoad load) {
        String pods =
                "kubectl get pods --selector app.kubernetes.io/name=replica -o jsonpath='{.items[*].metadata.uid}'";
        List<String> before = List.of(cluster.run(pods).split(" "));
        cluster.run("""
                kubectl apply -f - << END
                {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "backups"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
                END""");

        cluster.helm("--set 'properties.paxos\\.learner\\.retention\\.age=unlimited' --set backup.claimName=backups");

        cluster.run(ROLLED_OUT);
        assertThat(cluster.run(pods).split(" ")).hasSize(3).doesNotContainAnyElementsOf(before);
        requireWhole(cluster, load, 3);
        assertThat(load.failures()).isEmpty();
    }

    private static void updateWhileAVolumeIsLost(Kubernetes cluster, KubernetesLoad load) {
        cluster.run("kubectl delete persistentvolumeclaim/data-synod-0 pod/synod-0");
        cluster.run("kubectl wait --for=create --for=jsonpath='{.status.containerStatuses[0].started}'=true"
                + " --timeout=5m pod/synod-0");

        cluster.run("kubectl rollout restart statefulset/synod");

        cluster.await("kubectl logs synod-2 | grep -c 'replica-2 must not stop yet.*replica-0' | grep -v '^[01]$'");
        load.awaitProgress();
        assertThat(cluster.run("kubectl get pod synod-0")).contains("0/1");
        cluster.run(SYNOD + "rejoin replica 0 --deadline 5m");
        cluster.run(ROLLED_OUT);
        requireWhole(cluster, load, 3);
        assertThat(load.failures()).isEmpty();
    }

    private static void grow(Kubernetes cluster, KubernetesLoad load) {
        cluster.helm("--set replicas=5");
        cluster.await("{ kubectl exec synod-3 -- synod status || true; } | grep 'replica-3 is no member'");
        assertThat(cluster.run("kubectl get pod synod-3")).contains("0/1");
        for (int id = 3; id < 5; id++) {
            cluster.run(SYNOD + "members add replica %d synod-%d.synod.%s.svc.cluster.local:7500 --deadline 5m"
                    .formatted(id, id, cluster.namespace()));
        }
        requireWhole(cluster, load, 5);
    }

    private static void restore(Kubernetes cluster, KubernetesLoad load) {
        Set<String> saved = load.acknowledged();
        runJob(cluster, "backup");
        cluster.run(SYNOD + "submit after-the-backup");
        requireWhole(cluster, load, 5);

        runJob(cluster, "restore");

        load.awaitProgress();
        Set<String> mayBeDropped = load.acknowledged();
        load.awaitProgress();
        Set<String> later = new HashSet<>(load.acknowledged());
        later.removeAll(mayBeDropped);
        assertThat(load.logged()).containsAll(saved).containsAll(later).doesNotContain("after-the-backup");
    }

    private static void runJob(Kubernetes cluster, String name) {
        assertThat(cluster.run("""
                job="$(kubectl create job "%s-$(date +%%s)" --from=cronjob/synod-%s -o name)"
                kubectl wait --for=jsonpath='{.status.conditions[0].status}'=True --timeout=1h "$job"
                kubectl logs "$job"
                kubectl get "$job" -o jsonpath='ended with {.status.succeeded} success'
                """.formatted(name, name))).contains("ended with 1 success");
    }

    private static void shrink(Kubernetes cluster, KubernetesLoad load) {
        Set<String> before = load.logged();
        assertThat(cluster.attempt("helm upgrade synod deploy/helm/synod --set javaOptions=-Da=b").output())
                .contains("would stop synod-3");
        cluster.run(SYNOD + "members remove replica 4 --deadline 5m");
        cluster.run(SYNOD + "members remove replica 3 --deadline 5m");
        cluster.run("kubectl wait --for=condition=Ready=false --timeout=1m pod/synod-3");
        cluster.helm("--set replicas=3");
        cluster.run("kubectl wait --for=delete --timeout=5m pod/synod-3 pod/synod-4");
        load.awaitProgress();
        cluster.await(SYNOD + "status | grep 'Healthy.*3 of 3'");
        assertThat(load.logged()).containsAll(before);
    }

    /** A client that keeps its copy of the first key is told why it can write no more. */
    private static void rotateTheKeys(Kubernetes cluster) {
        cluster.run(SYNOD + "keygen --client /etc/synod/cluster/cluster.keys --file /tmp/old.keys");
        for (String step : List.of("add", "promote", "retire")) {
            cluster.run(SYNOD + "secrets " + step + " synod | kubectl replace -f -");
        }
        cluster.await(SYNOD + "status | tr '\\n' ' ' | grep 'Healthy.*sealed with key 2' | grep -v rotation");
        cluster.run(SYNOD + "submit under-the-new-key");
        assertThat(cluster.attempt("kubectl exec synod-0 -- env PAXOS_SECURITY_KEYFILE=/tmp/old.keys synod submit old")
                .output()).contains("seals datagrams with its key 2");
    }

    private static void requireWhole(Kubernetes cluster, KubernetesLoad load, int members) {
        cluster.await(SYNOD + "status | grep 'Healthy.* " + members + " of " + members + " acceptors vote'");
        cluster.run(ROLLED_OUT);
        load.requireNothingLost();
    }

    @Test
    void aReleaseWithTlsRotatesItsKeys() {
        Requirement.OPENSSL.orSkip(getClass(), Commands.exists("openssl"));
        try (Kubernetes cluster = new Kubernetes(getClass(), "synod")) {
            cluster.run("""
                    cd %s && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=synod \\
                      -addext 'subjectAltName=DNS:*.synod.%s.svc.cluster.local' -keyout tls.key -out tls.crt \\
                      && kubectl create secret generic certificate --from-file=tls.key,tls.crt,ca.crt=tls.crt
                    """.formatted(directory, cluster.namespace()));

            cluster.helm("--set tls.secretName=certificate --set replicas=2");

            cluster.run(ROLLED_OUT);
            cluster.run(SYNOD + "submit hello");
            assertThat(cluster.run("kubectl exec synod-1 -- synod tail")).contains("\thello\n");
            assertThat(cluster.attempt("kubectl exec synod-0 -- env -u SYNOD_CA_FILE synod tail").exit()).isNotZero();

            rotateTheKeys(cluster);
        }
    }
}
