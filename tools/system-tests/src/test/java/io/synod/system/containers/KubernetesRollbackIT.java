package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Commands;
import io.synod.system.support.Tags;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Grows a release from one replica to three, and then gives the commands that would take two of them away. */
@Tag(Tags.CONTAINERS)
@Isolated("a cluster on this machine keeps both cores busy")
@Timeout(value = 45, unit = TimeUnit.MINUTES)
class KubernetesRollbackIT {

    private static final String SYNOD = "kubectl exec synod-0 -- synod ";
    private static final String SCALE = "kubectl scale statefulset/synod --replicas=";
    private static final String AGE = " --set 'properties.paxos\\.learner\\.retention\\.age'=";
    private static final String AS_TENANT = " --kube-as-user tenant";
    private static final String PODS = "kubectl get pods --selector app.kubernetes.io/name=replica"
            + " -o jsonpath='{.items[*].metadata.uid} {.items[*].metadata.deletionTimestamp}'";

    @Test
    void neitherARollbackNorScalingLosesAValueOrLowersTheRetention() {
        try (Kubernetes cluster = new Kubernetes(getClass(), "undo"); KubernetesLoad load = new KubernetesLoad()) {
            installAsATenant(cluster);
            load.start(cluster);
            cluster.helm("--set replicas=3" + AGE + "30d" + AS_TENANT);
            for (int id = 1; id < 3; id++) {
                cluster.await(SYNOD + "members add replica %d synod-%d.synod.%s.svc.cluster.local:7500 --deadline 5m"
                        .formatted(id, id, cluster.namespace()));
            }
            requireWhole(cluster, load, 3);

            rollBack(cluster);
            scaleDown(cluster, load);
            rollBackWithoutTheCheck(cluster, load);
            try {
                applyThePolicy(cluster);
                shrinkAndRollBack(cluster, load);
                enlargeTheClaimTemplate(cluster);
                cluster.run("helm uninstall synod" + AS_TENANT);
                cluster.run("kubectl wait --for=delete --timeout=3m pod/synod-0");
            } finally {
                cluster.run("kubectl delete validatingadmissionpolicybinding,validatingadmissionpolicy"
                        + " --ignore-not-found " + cluster.namespace());
            }
        }
    }

    /** A tenant has rights in one namespace only, and its pods get ids that the image does not know. */
    private static void installAsATenant(Kubernetes cluster) {
        cluster.run("kubectl create rolebinding tenant --clusterrole admin --user tenant");
        cluster.helm("--set replicas=1,storage.size=5Gi,podSecurityContext.runAsUser=1000680000,"
                + "podSecurityContext.runAsGroup=null,podSecurityContext.fsGroup=1000680000" + AGE + "2h" + AS_TENANT);
        cluster.run("kubectl rollout status statefulset/synod");
        assertThat(cluster.run("kubectl exec synod-0 -- id")).contains("uid=1000680000", "gid=0");
    }

    private static void rollBack(Kubernetes cluster) {
        String pods = cluster.run(PODS);

        assertThat(cluster.attempt("helm rollback synod 1" + AS_TENANT).exit()).isNotZero();

        assertThat(cluster.run("kubectl logs job/synod-rollback")).contains("would stop members: synod-1 synod-2.");
        cluster.run("helm rollback synod 2" + AS_TENANT);
        assertThat(cluster.run(PODS)).isEqualTo(pods);
    }

    private static void scaleDown(Kubernetes cluster, KubernetesLoad load) {
        cluster.run(SCALE + 1);

        cluster.await("kubectl get pods --selector app.kubernetes.io/name=replica -o name | wc -l | grep -x 2");
        awaitAdvice(cluster);
        load.awaitProgress();
        cluster.run(SCALE + 3);
        requireWhole(cluster, load, 3);
    }

    /** An operator skips the check if its job cannot start. This rollback also replaces the remaining pod. */
    private static void rollBackWithoutTheCheck(Kubernetes cluster, KubernetesLoad load) {
        cluster.run("helm rollback synod 1 --no-hooks" + forceConflicts(cluster));

        cluster.await("kubectl exec synod-0 -- printenv PAXOS_LEARNER_RETENTION_AGE | grep -x 2h");
        awaitAdvice(cluster);
        cluster.run("helm rollback synod 2" + forceConflicts(cluster));
        requireWhole(cluster, load, 3);
    }

    private static void awaitAdvice(Kubernetes cluster) {
        for (String command : List.of("kubectl logs synod-0", SYNOD + "status")) {
            cluster.await("{ " + command + " || true; } | grep 'helm rollback.*scale statefulset/synod --replicas=3'");
        }
    }

    /** The policy is narrowed to the test's namespace, because others may use the cluster. */
    private static void applyThePolicy(Kubernetes cluster) {
        String pods = cluster.run(PODS);
        cluster.run("""
                { sed s/synod-members/%1$s/ deploy/kubernetes/admission-policy.yaml
                  echo '  matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}}'
                } | kubectl apply -f -""".formatted(cluster.namespace()));
        cluster.await("! " + SCALE + "1 --dry-run=server");

        for (String command : List.of(SCALE + 2, "helm rollback synod 1 --no-hooks" + forceConflicts(cluster))) {
            Commands.Ended refused = cluster.attempt(command);
            assertThat(refused.exit()).as(command).isNotZero();
            assertThat(refused.output()).contains("this would stop synod-", "synod members remove");
        }

        cluster.run(SCALE + "0 --dry-run=server");
        cluster.run("helm rollback synod 2");
        assertThat(cluster.run(PODS)).isEqualTo(pods);
    }

    private static void shrinkAndRollBack(Kubernetes cluster, KubernetesLoad load) {
        cluster.run(SYNOD + "members remove replica 2 --deadline 5m");
        cluster.run(SYNOD + "members remove replica 1 --deadline 5m");
        cluster.run("kubectl wait --for=condition=Ready=false --timeout=1m pod/synod-1 pod/synod-2");

        cluster.run("helm rollback synod 1" + forceConflicts(cluster));

        requireWhole(cluster, load, 1);
        assertThat(cluster.run(SYNOD + "retention")).contains("30d");
        assertThat(cluster.run(SYNOD + "status")).contains("the retention age=2h, which does not apply");
    }

    /** The claims themselves stay as they are, because not every class of storage can enlarge them. */
    private static void enlargeTheClaimTemplate(Kubernetes cluster) {
        String pods = cluster.run(PODS);

        cluster.run("kubectl delete statefulset/synod --cascade=orphan");
        cluster.helm("--set storage.size=8Gi");

        cluster.run("kubectl rollout status statefulset/synod");
        assertThat(cluster.run("kubectl get statefulset/synod -o jsonpath='{..requests.storage}'")).isEqualTo("8Gi");
        assertThat(cluster.run(PODS)).isEqualTo(pods);
    }

    /** Helm 4 needs this option to change a number of pods that kubectl has set. */
    static String forceConflicts(Kubernetes cluster) {
        return cluster.run("helm rollback --help").contains("--force-conflicts") ? " --force-conflicts" : "";
    }

    private static void requireWhole(Kubernetes cluster, KubernetesLoad load, int members) {
        cluster.run("kubectl rollout status statefulset/synod");
        cluster.await(PODS + " | wc -w | grep -x " + members);
        cluster.await(SYNOD + "status | grep 'Healthy.* " + members + " of " + members + " acceptors vote'");
        load.requireNothingLost();
    }
}
