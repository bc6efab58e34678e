package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Commands;
import io.synod.system.support.Requirement;
import io.synod.system.support.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Replaces the certificate authority of a release and of its application, on a real Kubernetes under load. */
@Tag(Tags.CONTAINERS)
@Isolated("a cluster on this machine keeps both cores busy")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class KubernetesAuthorityIT {

    @TempDir
    private Path directory;

    @Test
    void aRenewedAuthorityIsTrustedWithoutARestart() {
        Requirement.OPENSSL.orSkip(getClass(), Commands.exists("openssl"));
        try (Kubernetes cluster = new Kubernetes(getClass(), "trust"); KubernetesLoad load = new KubernetesLoad()) {
            cluster.run("""
                    set -e; cd %s
                    make() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" \\
                      -keyout "$1.key" -out "$1.crt" "${@:2}"; }
                    for name in old new; do
                      make $name-ca
                      make $name -CA $name-ca.crt -CAkey $name-ca.key -addext basicConstraints=CA:FALSE \\
                        -addext 'subjectAltName=DNS:*.synod.%s.svc.cluster.local'
                    done
                    cat old-ca.crt new-ca.crt > both-ca.crt
                    """.formatted(directory, cluster.namespace()));
            publish(cluster, load, "old", "old");
            cluster.helm("--set tls.secretName=certificate");
            cluster.run("kubectl rollout status statefulset/synod");
            load.start(cluster);

            publish(cluster, load, "old", "both");
            awaitRenewals(cluster, 1);
            publish(cluster, load, "new", "both");
            awaitRenewals(cluster, 2);
            publish(cluster, load, "new", "new");
            awaitRenewals(cluster, 3);

            // The other pods and the application must now make new connections.
            cluster.run("kubectl delete pod synod-1 && kubectl rollout status statefulset/synod");
            load.requireNothingLost();
            assertThat(load.failures()).isEmpty();
            cluster.await(askForTheCluster(cluster) + " | grep 'Healthy.*3 of 3'");
            assertThat(cluster.run("kubectl get pod synod-0 -o jsonpath='{..restartCount}'")).isEqualTo("0");
        }
    }

    /** A change of a pod makes its node update the pod's secrets at once. */
    private void publish(Kubernetes cluster, KubernetesLoad load, String shown, String trusted) {
        for (Kubernetes namespace : List.of(load.namespace(), cluster)) {
            namespace.run("""
                    cd %1$s && kubectl create secret generic certificate --dry-run=client -o yaml \\
                      --from-file=tls.key=%2$s.key,tls.crt=%2$s.crt,ca.crt=%3$s-ca.crt | kubectl apply -f - \\
                      && kubectl annotate pods --all --overwrite certificate=%2$s-%3$s
                    """.formatted(directory, shown, trusted));
        }
    }

    private static void awaitRenewals(Kubernetes cluster, int count) {
        for (int id = 0; id < 3; id++) {
            cluster.await("(($(kubectl logs synod-" + id + " | grep -c 'renewed SSL bundle') >= " + count + "))");
        }
    }

    /** Returns a line that lets {@code synod-0} call all members. It trusts only the new authority. */
    private String askForTheCluster(Kubernetes cluster) {
        return """
                (token="$(kubectl exec synod-0 -- cat /etc/synod/operator/operator.token)"
                exec 3< <(exec kubectl -n %s port-forward --address 127.0.0.1 synod-0 :8500)
                forwarder=$!
                read -r _ _ address _ <&3 &&
                  printf 'GET /api/cluster HTTP/1.0\\r\\nAuthorization: Bearer %%s\\r\\n\\r\\n' "$token" |
                  openssl s_client -quiet -verify_return_error -CAfile %s/new-ca.crt -connect "$address"
                kill $forwarder; true)""".formatted(cluster.namespace(), directory);
    }
}
