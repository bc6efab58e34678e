package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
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
    private static final String SECRETS = "kubectl get secrets -o jsonpath='{.items[*].data}'";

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
    void correctedManifestsRunInAnyNamespaceAndAreAppliedAgain(@TempDir Path directory) throws IOException {
        try (Kubernetes cluster = new Kubernetes(getClass(), "roles"); KubernetesLoad load = new KubernetesLoad()) {
            applyTheManifests(cluster, directory, role -> "localhost/wrong-" + role);
            cluster.await("kubectl get pods | grep 'synod-secrets.*Image'");

            cluster.run("kubectl delete job synod-secrets --ignore-not-found");
            applyTheManifests(cluster, directory, Kubernetes::image);
            cluster.run("kubectl delete pods --selector app.kubernetes.io/part-of=synod"
                    + " --field-selector status.phase=Pending");

            cluster.await("kubectl get pods --selector app.kubernetes.io/part-of | grep -c ' 1/1 ' | grep -x 9");
            cluster.run("kubectl exec deployment/client -- synod submit hello");
            load.start(cluster);
            makeALostSecretAgain(cluster, directory);
            load.requireNothingLost();
            assertThat(cluster.run("kubectl exec acceptor-1 -- synod tail")).contains("\thello\n");
            cluster.await("kubectl exec learner-0 -- synod status | grep Healthy");
            assertThat(cluster.run("kubectl exec learner-0 -- synod members"))
                    .contains("acceptor-2.acceptor." + cluster.namespace() + ".svc:7700");
        }
    }

    private static void makeALostSecretAgain(Kubernetes cluster, Path directory) throws IOException {
        String secrets = cluster.run(SECRETS);
        cluster.run("kubectl wait --for=delete --timeout=5m job/synod-secrets");
        cluster.run("kubectl delete secret synod-client-keys");

        applyTheManifests(cluster, directory, Kubernetes::image);
        applyTheManifests(cluster, directory, Kubernetes::image);

        cluster.run("kubectl wait --for=condition=Complete --timeout=5m job/synod-secrets");
        assertThat(cluster.run(SECRETS)).isEqualTo(secrets);
    }

    private static void applyTheManifests(Kubernetes cluster, Path directory, UnaryOperator<String> imageOfRole)
            throws IOException {
        Files.writeString(directory.resolve("kustomization.yaml"), """
                namespace: %s
                resources: [%s]
                images: [%s]
                # The cluster of this test may have a single small node.
                patches:
                  - target: {kind: StatefulSet, name: acceptor}
                    patch: '[{"op": "remove", "path": "/spec/template/spec/affinity"}]'
                  - target: {kind: StatefulSet}
                    patch: |
                      - {op: replace, path: /spec/template/spec/containers/0/resources/requests/cpu, value: 100m}
                """.formatted(cluster.namespace(),
                directory.toRealPath().relativize(Synod.root().toRealPath().resolve("deploy/kubernetes")),
                Stream.of("acceptor", "proposer", "learner", "client").map(role -> "{name: registry.example/synod-"
                        + role + ", newName: " + imageOfRole.apply(role) + "}").collect(Collectors.joining(", "))));
        cluster.run("kubectl apply -k " + directory);
    }
}
