package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Tags;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Gives rights to a service account as {@code docs/operate/providers.md} says, with the tokens of a real cluster. */
@Tag(Tags.CONTAINERS)
@Isolated("a cluster on this machine keeps both cores busy")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class KubernetesTokensIT {

    /** Posts a value to the stream in its argument, with the token on its input, and prints the answer. */
    private static final String POST = """
            exec 3<> /dev/tcp/127.0.0.1/8500
            printf "POST /api/values?stream=%s HTTP/1.0\\r\\nAuthorization: Bearer %s\\r\\n" "$0" "$(cat)" >&3
            printf "Content-Length: 6\\r\\n\\r\\nplaced" >&3
            cat <&3
            """;

    @Test
    void aServiceAccountWritesOnlyItsOwnStreams() {
        try (Kubernetes cluster = new Kubernetes(getClass(), "accounts")) {
            cluster.run("kubectl create serviceaccount api && kubectl create serviceaccount stranger");
            String issuer = cluster.run("""
                    kubectl get --raw /.well-known/openid-configuration | sed 's/.*"issuer": *"\\([^"]*\\)".*/\\1/'""");
            cluster.helm("""
                    --set tls.enabled=false \
                    --set replicas=1,resources.requests.cpu=100m,jwt.serviceAccounts=true,jwt.issuer=%s \
                    --set 'jwt.subjects.system:serviceaccount:%s:api[0]=write:stream:orders-'"""
                    .formatted(issuer.strip(), cluster.namespace()));
            cluster.run("kubectl rollout status statefulset/synod --timeout=5m");

            assertThat(post(cluster, "api", "synod", "orders-1")).startsWith("HTTP/1.1 201");
            assertThat(post(cluster, "api", "synod", "wages-1")).startsWith("HTTP/1.1 403");
            assertThat(post(cluster, "stranger", "synod", "orders-1")).startsWith("HTTP/1.1 403");
            assertThat(post(cluster, "api", "another", "orders-1")).startsWith("HTTP/1.1 401").contains("audience");
            assertThat(cluster.run("kubectl exec synod-0 -- synod tail")).containsOnlyOnce("placed");
        }
    }

    private static String post(Kubernetes cluster, String account, String audience, String stream) {
        return cluster.run("kubectl create token %s --audience %s | kubectl exec -i synod-0 -- bash -c '%s' %s"
                .formatted(account, audience, POST, stream));
    }
}
