package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Tags;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs commands beside a replica that has taken all the memory that it may, within the chart's default limit. */
@Tag(Tags.CONTAINERS)
@Isolated("a cluster on this machine keeps both cores busy")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class KubernetesMemoryIT {

    /** Writes 200 MB to 500 streams. */
    private static final String FILL = """
            printf -v value '%s%%040000d' 0
            for ((n = 0; n < 5000; n++)); do
              echo "{\\"streams\\":[\\"s-$((n / 10))\\"],\\"value\\":\\"$value\\"}"
            done | synod import --quiet
            """.formatted(KubernetesLoad.FILLER);

    /** Fills the cache of streams. */
    private static final String READ_STREAMS = """
            for ((n = 0; n < 350; n++)); do
              exec 3<> /dev/tcp/127.0.0.1/8500
              printf 'GET /api/values?from=earliest&stream=s-%d HTTP/1.0\\r\\nAuthorization: Bearer %s\\r\\n\\r\\n' \\
                "$n" "$(< "$SYNOD_TOKEN_FILE")" >&3
              (($(wc -c <&3) > 400000))
            done
            """;

    /** Runs more commands than fit, until the first has ended. */
    private static final String CROWD = """
            for n in {1..7}; do timeout 2m synod tail --follow > /dev/null & done
            wait -n || true
            kill $(jobs -p) || true
            wait
            """;

    @Test
    void commandsInAPodDoNotGetItsReplicaKilled() {
        try (Kubernetes cluster = new Kubernetes(getClass(), "memory"); KubernetesLoad load = new KubernetesLoad()) {
            // A replica touches all of its heap sooner or later.
            cluster.helm("--set replicas=1,tls.enabled=false --set javaOptions=-XX:+AlwaysPreTouch");
            cluster.run("kubectl rollout status statefulset/synod");
            load.start(cluster);
            inPod(cluster, FILL);
            inPod(cluster, READ_STREAMS);

            inPod(cluster, "printf '" + KubernetesLoad.FILLER + "%01000000d\\n' {1..30} | synod submit -q");
            inPod(cluster, "synod export > /dev/null & (($(synod tail | wc -c) > 230000000)); wait $!");
            assertThat(inPod(cluster, CROWD)).contains("ends to save the service");
            load.requireNothingLost();

            Set<String> saved = load.acknowledged();
            inPod(cluster, "synod backup /tmp/backup");
            inPod(cluster, "synod restore --yes /tmp/backup");
            load.awaitProgress();
            assertThat(load.logged()).containsAll(saved);
            requireNoRestart(cluster);

            useTheLargestValues(cluster);
        }
    }

    private static void useTheLargestValues(Kubernetes cluster) {
        cluster.helm("--set resources.limits.memory=2Gi --set 'properties.paxos\\.limits\\.value-bytes-max=16MB'");
        cluster.run("kubectl rollout status statefulset/synod");
        inPod(cluster, "printf '" + KubernetesLoad.FILLER + "%016000000d\\n' 1 | synod submit -q -s large");
        inPod(cluster, "synod export -s large /tmp/large; synod import /tmp/large");
        inPod(cluster, "(($(synod tail --format json -s large | wc -c) > 32000000))");
        assertThat(inPod(cluster, "SYNOD_CLI_JAVA_OPTS=-Xmx24m synod tail -s large > /dev/null || echo status $?"))
                .contains("synod: out of memory", "status 1\n");
        requireNoRestart(cluster);
    }

    private static void requireNoRestart(Kubernetes cluster) {
        assertThat(cluster.run("kubectl get pod synod-0 -o jsonpath='{..restartCount}'")).isEqualTo("0");
    }

    private static String inPod(Kubernetes cluster, String script) {
        return cluster.run("kubectl exec synod-0 -- bash -e -o pipefail -c '" + script.replace("'", "'\\''") + "'");
    }
}
