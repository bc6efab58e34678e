package io.synod.cli.kubernetes;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.http.ServiceCalls;
import io.synod.udp.address.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes the secrets of one namespace through the API of Kubernetes. */
final class SecretsApi {

    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

    private final ServiceCalls calls;
    private final PeerAddress server;
    private final String path;

    SecretsApi(ServiceCalls calls, PeerAddress server, String namespace) {
        this.calls = calls;
        this.server = server;
        this.path = "/api/v1/namespaces/" + namespace + "/secrets";
    }

    /**
     * Returns the API for the namespace of this pod, with the rights of the pod's service account.
     *
     * @throws CommandFailure if this process runs in no pod that has the token of its account
     */
    static SecretsApi ofThisPod() throws IOException {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        String port = System.getenv("KUBERNETES_SERVICE_PORT");
        if (host == null || port == null || !Files.exists(ACCOUNT.resolve("token"))) {
            throw new CommandFailure(ExitStatus.USAGE, "this command runs in a pod that has the token of a service"
                    + " account, such as the job of the Helm chart; elsewhere use synod keygen and synod token");
        }
        return new SecretsApi(ServiceCalls.of(ACCOUNT.resolve("token"), ACCOUNT.resolve("ca.crt")),
                new PeerAddress(host, Integer.parseInt(port)), Files.readString(ACCOUNT.resolve("namespace")).strip());
    }

    /** Returns the manifest of a secret that holds the given files. */
    static ObjectNode manifest(String name, Map<String, String> files) {
        ObjectNode secret = JsonMapper.shared().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name).putObject("labels").put("app.kubernetes.io/part-of", "synod");
        ObjectNode data = secret.putObject("data");
        files.forEach((file, text) -> data.put(file, text.getBytes(StandardCharsets.UTF_8)));
        return secret;
    }

    /**
     * Returns the text of a secret's file; null if there is no such secret.
     *
     * @throws CommandFailure if the secret lacks the file, or the API refuses
     */
    @Nullable
    String read(String name, String file) throws IOException {
        ServiceCalls.Response response = calls.call(server, path + "/" + name, null, ANSWER_MAX);
        if (response.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            return null;
        }
        require(HttpURLConnection.HTTP_OK, response, "read the secret " + name);
        JsonNode text = JsonMapper.shared().readTree(response.body()).path("data").path(file);
        if (!text.isString()) {
            throw new CommandFailure(ExitStatus.REFUSED, "the secret " + name + " exists, and has no file " + file);
        }
        return new String(Base64.getDecoder().decode(text.asString()), StandardCharsets.UTF_8);
    }

    /** @throws CommandFailure if the API refuses, as it does if the secret exists */
    void create(String name, Map<String, String> files) throws IOException {
        require(HttpURLConnection.HTTP_CREATED, calls.call(server, path, manifest(name, files).toString(), ANSWER_MAX),
                "create the secret " + name);
    }

    /** @throws CommandFailure if the API refuses, as it does if the secret does not exist */
    void replace(String name, Map<String, String> files) throws IOException {
        HttpURLConnection put = calls.open(server, path + "/" + name, ANSWER_MAX);
        put.setRequestMethod("PUT");
        put.setRequestProperty("Accept", "application/json");
        put.setRequestProperty("Content-Type", "application/json");
        put.setDoOutput(true);
        try (OutputStream body = put.getOutputStream()) {
            body.write(manifest(name, files).toString().getBytes(StandardCharsets.UTF_8));
        }
        int status = put.getResponseCode();
        try (InputStream error = put.getErrorStream()) {
            require(HttpURLConnection.HTTP_OK,
                    new ServiceCalls.Response(status, error == null ? new byte[0] : error.readAllBytes()),
                    "replace the secret " + name);
        }
    }

    private static void require(int status, ServiceCalls.Response response, String what) {
        if (response.status() != status) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot " + what + ": Kubernetes answers " + response.status()
                    + " " + new String(response.body(), StandardCharsets.UTF_8).strip());
        }
    }
}
