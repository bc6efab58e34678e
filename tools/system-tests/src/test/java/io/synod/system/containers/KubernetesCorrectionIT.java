package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Tags;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Makes the mistakes of a first install, and corrects them as the manual says. */
@Tag(Tags.CONTAINERS)
@Isolated("a cluster on this machine keeps both cores busy")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class KubernetesCorrectionIT {

    private static final String FEW = " --set separateRoles=true,roles.proposers=1,roles.learners=1,roles.clients=1,"
            + "resources.requests.cpu=100m";
    private static final String WRONG_IMAGE = " --set image.tag=wrong,image.pullPolicy=Never";
    private static final String CLAIMS = "kubectl get persistentvolumeclaims -o jsonpath='{.items[*].metadata.uid}'";

    @Test
    void anUpgradeCorrectsTheImageAndTheDomain() {
        try (Kubernetes cluster = new Kubernetes(getClass(), "typo"); KubernetesLoad load = new KubernetesLoad()) {
            assertThat(cluster.attempt("helm install synod deploy/helm/synod --timeout 5s" + FEW + WRONG_IMAGE)
                    .output()).contains("pre-install");
            // The members' pods are also made if only the image of the job is right.
            cluster.helm("--no-hooks --set clusterDomain=wrong.cluster.local");
            cluster.run("kubectl wait --for=jsonpath='{.status.replicas}'=3 statefulset/synod-acceptor");

            cluster.helm("--set image.tag=,image.pullPolicy=IfNotPresent");
            cluster.await("kubectl get pods --selector app.kubernetes.io/part-of"
                    + " -o jsonpath='{..containerStatuses[0].started}' | grep -o true | wc -l | grep -x 6");
            String claims = cluster.run(CLAIMS);
            cluster.helm("--set clusterDomain=cluster.local --wait --timeout 8m");

            cluster.await("kubectl exec synod-learner-0 -- synod status | grep 'Healthy.*3 of 3'");
            assertThat(cluster.run(CLAIMS)).isEqualTo(claims);
            load.start(cluster);
            assertThat(cluster.helm("--set javaOptions=-Da=b --dry-run=server"))
                    .as("a working release is updated pod by pod").doesNotContain("replicas: 0");
            assertThat(cluster.attempt("helm upgrade synod deploy/helm/synod --reuse-values --set fullnameOverride=log")
                    .output()).contains("would begin an empty log");
            load.requireNothingLost();
        }
    }

    @Test
    void theJobOfTheManifestsIsAppliedAgain() {
        try (Kubernetes cluster = new Kubernetes(getClass(), "again")) {
            String render = "deploy/kubernetes/render --show-only templates/secrets.yaml --namespace "
                    + cluster.namespace() + " --set image.registry=" + Kubernetes.REGISTRY;
            cluster.run(render + WRONG_IMAGE + " | kubectl apply -f -");

            cluster.run("kubectl delete job synod-secrets --ignore-not-found");
            cluster.run(render + " | kubectl apply -f -");

            cluster.run("kubectl wait --for=condition=Complete --timeout=5m job/synod-secrets");
            cluster.run(render + " | kubectl apply -f -");
            cluster.run("kubectl get secret synod-keys synod-http");
        }
    }
}
