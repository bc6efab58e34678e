package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An application in a namespace of its own, which writes numbered values through two interfaces: by datagrams, as the
 * Java library does, and by HTTP without any retry. With TLS, the second interface is one connection by URL: to the
 * service {@code synod-api} if the chart has made the certificate, and otherwise to the pod {@code synod-1}.
 */
final class KubernetesLoad implements AutoCloseable {

    /** Begins the values that only take up room, which {@link #logged} leaves out. */
    static final String FILLER = "filler";

    private static final String SCRIPT = """
            trap 'exit 0' TERM
            trap '' PIPE
            . /synod/trust
            # The command ends at a value whose outcome is unknown, as it is after a restore.
            for ((run = 0; ; run++)); do
              for ((n = 0; ; n++)); do echo "udp-$run-$n" 2> /dev/null || break; sleep 0.1; done |
                synod submit --deadline 5m >> /tmp/udp 2>> /tmp/failed || sleep 10
            done &
            if [[ -n "${SYNOD_CA_FILE:-}" ]]; then
              [[ "$SYNOD_CA_FILE" == /tls/ca.crt ]] && host="$POD" || host="$API:$PORT"
              for ((run = 0; ; run++)); do
                for ((n = 0; ; n++)); do echo "http-$run-$n" 2> /dev/null || break; sleep 0.1; done |
                  synod submit --deadline 5m --url "synods://$host?ca=$SYNOD_CA_FILE" >> /tmp/http 2>> /tmp/failed ||
                  sleep 10
              done &
              wait
            fi
            post() {
              exec 3<> "/dev/tcp/$API/$PORT"
              printf 'POST /api/values HTTP/1.0\\r\\nAuthorization: Bearer %s\\r\\nContent-Length: %d\\r\\n\\r\\n%s' \\
                "$(< "$SYNOD_TOKEN_FILE")" "${#1}" "$1" >&3
              read -r -t 30 _ status _ <&3
              [[ "$status" == 201 ]] || { echo "$1: $status $(timeout 1 cat <&3)" >&2; false; }
            }
            for ((n = 0; ; n++)); do
              if (post "http-$n") 2>> /tmp/failed; then echo "http-$n" >> /tmp/http; fi
              sleep 0.1
            done
            """;

    private final Kubernetes own = new Kubernetes(KubernetesIT.class, "shop");
    /** On a busy node, the command says that it waits before it has submitted anything. */
    private long noticesOfTheStart;

    /** Starts the application, with the files that the README tells applications to copy. */
    void start(Kubernetes cluster) {
        own.run("""
                file() { command kubectl -n %1$s get "$1" -o go-template="{{index .data \\"$2\\" $3}}"; }
                kubectl create secret generic synod \\
                  --from-literal=cluster.properties="$(file configmap/synod-members cluster.properties |
                    sed -E 's/([=,][a-z0-9-]+([.][a-z]+)?):/\\1.%1$s.svc.cluster.local:/g')" \\
                  --from-literal=client.keys="$(file secret/synod-client-keys client.keys '| base64decode')" \\
                  --from-literal=application.token="$(file secret/synod-application application.token \\
                    '| base64decode')" \\
                  --from-literal=ca.crt="$(command kubectl -n %1$s get secret/synod-certificate &> /dev/null &&
                    file secret/synod-certificate ca.crt '| base64decode')" \\
                  --from-literal=trust='for f in /*/ca.crt; do [ ! -s $f ] || export SYNOD_CA_FILE=$f; done' \\
                  --from-file=load=/dev/stdin << 'END'
                %2$sEND
                """.formatted(cluster.namespace(), SCRIPT));
        own.await("kubectl get serviceaccount default");
        own.run("""
                kubectl apply -f - << END
                apiVersion: v1
                kind: Pod
                metadata: {name: load, labels: {synod-access: "true"}}
                spec:
                  securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: load
                      image: %1$s
                      command: [bash, /synod/load]
                      # On a busy node, a pod without a request hardly runs.
                      resources: {requests: {cpu: 150m}}
                      env:
                        - {name: API, value: synod-api.%2$s}
                        - {name: POD, value: synod-1.synod.%2$s.svc.cluster.local}
                        - {name: PORT, value: "%3$s"}
                        - {name: SYNOD_CLUSTER, value: /synod/cluster.properties}
                        - {name: SYNOD_TOKEN_FILE, value: /synod/application.token}
                        - {name: PAXOS_SECURITY_KEYFILE, value: /synod/client.keys}
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                      volumeMounts: [{name: synod, mountPath: /synod}, {name: tls, mountPath: /tls}]
                  volumes:
                    - {name: synod, secret: {secretName: synod}}
                    - {name: tls, secret: {secretName: certificate, optional: true}}
                END""".formatted(Kubernetes.image("replica") + ":" + System.getProperty("synod.version"),
                cluster.namespace(),
                cluster.run("kubectl get service synod-api -o jsonpath='{.spec.ports[0].port}'").strip()));
        own.await("kubectl exec load -- test -s /tmp/udp -a -s /tmp/http");
        noticesOfTheStart =
                failures().lines().takeWhile(line -> line.startsWith("synod: waiting for the cluster")).count();
    }

    /** Returns the application's namespace. With a secret {@code certificate} there, the application uses TLS. */
    Kubernetes namespace() {
        return own;
    }

    /** Requires that both interfaces go on, and that the log has every value that was acknowledged. */
    void requireNothingLost() {
        awaitProgress();
        Set<String> acknowledged = acknowledged();
        assertThat(logged()).containsAll(acknowledged);
    }

    /** Waits until both interfaces have acknowledged more values. */
    void awaitProgress() {
        for (String transport : List.of("udp", "http")) {
            String count = "$(kubectl exec load -- grep -c . /tmp/" + transport + ")";
            own.await("(( " + count + " > 10 + " + own.run("echo " + count).strip() + " ))");
        }
    }

    /** Returns the values that were acknowledged so far. */
    Set<String> acknowledged() {
        return values(own.run("kubectl exec load -- sh -c 'head -q -n -1 /tmp/udp /tmp/http'"));
    }

    /** Returns what the interfaces have said about requests that failed. */
    String failures() {
        return own.run("kubectl exec load -- tail -n +" + (noticesOfTheStart + 1) + " /tmp/failed");
    }

    /** Returns the values of the log as the application reads them, and requires that none is there twice. */
    Set<String> logged() {
        String lines = own.run("kubectl exec load -- bash -o pipefail -c '. /synod/trust; synod tail 2> /dev/null"
                + " | cut -c -100 | grep -v " + FILLER + "'");
        assertThat(values(lines)).hasSize((int) lines.lines().count());
        return values(lines);
    }

    private static Set<String> values(String lines) {
        return lines.lines().map(line -> line.substring(line.indexOf('\t') + 1)).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        own.close();
    }
}
