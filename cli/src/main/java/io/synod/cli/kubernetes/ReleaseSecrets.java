package io.synod.cli.kubernetes;

import io.synod.cli.keys.CertificateAuthority;
import io.synod.cli.keys.KeygenCommand;
import io.synod.cli.keys.TokenCommand;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.key.KeyFile;
import io.synod.protocol.seal.KeyRing;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The secrets that the Helm chart mounts.
 *
 * @param release the name of the release, with which the name of each secret begins
 */
record ReleaseSecrets(String release) {

    private static final String CLUSTER_KEYS = "cluster.keys";
    private static final String CLIENT_KEYS = "client.keys";
    private static final String AUTHORITY_KEY = "authority.key";

    /**
     * Creates the secrets that are missing. A secret that others are derived from is created first, so that a run which
     * was interrupted can be repeated.
     *
     * @param say is told each secret that was created
     * @throws CommandFailure if the cluster's keys are gone while clients still have theirs
     */
    void createMissing(SecretsApi api, Consumer<String> say) throws IOException {
        String keys = api.read(keysName(), CLUSTER_KEYS);
        boolean hasClientKeys = api.read(clientKeysName(), CLIENT_KEYS) != null;
        if (keys == null) {
            if (hasClientKeys) {
                throw new CommandFailure(ExitStatus.REFUSED, "the secret " + keysName() + " is missing, and a new key"
                        + " would not fit " + clientKeysName() + ": bring the first back, or delete the second too");
            }
            keys = KeygenCommand.newKeys();
            create(api, keysName(), Map.of(CLUSTER_KEYS, keys), say);
        }
        if (!hasClientKeys) {
            create(api, clientKeysName(), Map.of(CLIENT_KEYS, KeyFile.text(ring(keys).forClients())), say);
        }
        // Tokens that were made by hand stay the only ones.
        if (api.read(release + "-http", "tokens") == null) {
            String own = TokenCommand.draw();
            String entries = entry("cluster", HttpRole.SUBMITTER, own)
                    + entry("operator", HttpRole.OPERATOR, token(api, "operator", say))
                    + entry("application", HttpRole.SUBMITTER, token(api, "application", say));
            create(api, release + "-http", Map.of("tokens", entries, "cluster.token", own + "\n"), say);
        }
    }

    /**
     * Makes the certificate that all pods show, and its authority, unless they exist. A certificate that lacks a name,
     * or ends within a year, gets a successor from the same authority. That successor keeps the former names, because
     * running pods may still be called by them.
     *
     * @param hosts the names and wildcards by which the pods are called
     * @param say is told each secret that was written
     * @throws CommandFailure if the authority is gone while the pods still have its certificate
     */
    void provideCertificate(SecretsApi api, List<String> hosts, Instant now, Consumer<String> say) throws IOException {
        String name = release + "-certificate";
        String authorityName = release + "-authority";
        String present = api.read(name, "tls.crt");
        String secret = api.read(authorityName, AUTHORITY_KEY);
        if (secret == null) {
            if (present != null) {
                throw new CommandFailure(ExitStatus.REFUSED, "the secret " + authorityName + " is missing, and nobody"
                        + " would trust a new authority: bring it back, or set tls.secretName=" + name
                        + " to keep that certificate as your own");
            }
            secret = CertificateAuthority.make().secret();
            create(api, authorityName, Map.of(AUTHORITY_KEY, secret), say);
        }
        CertificateAuthority authority = CertificateAuthority.parse(secret, "the secret " + authorityName);
        if (present != null && authority.needsNoRenewal(present, hosts, now)) {
            return;
        }
        List<String> names = new ArrayList<>(hosts);
        if (present != null) {
            names.addAll(CertificateAuthority.hostsOf(present));
        }
        CertificateAuthority.Pair issued = authority.issue(names, CertificateAuthority.LASTING_DAYS);
        Map<String, String> files =
                Map.of("tls.crt", issued.certificate(), "tls.key", issued.key(), "ca.crt", authority.certificate());
        if (present == null) {
            create(api, name, files, say);
        } else {
            api.replace(name, files);
            say.accept("renewed the secret " + name);
        }
    }

    /** Returns the manifests of the two secrets with keys, as one list. */
    String manifests(KeyRing ring) {
        ObjectNode list = JsonMapper.shared().createObjectNode().put("apiVersion", "v1").put("kind", "List");
        list.putArray("items").add(SecretsApi.manifest(keysName(), Map.of(CLUSTER_KEYS, KeyFile.text(ring))))
                .add(SecretsApi.manifest(clientKeysName(), Map.of(CLIENT_KEYS, KeyFile.text(ring.forClients()))));
        return list.toString();
    }

    private String keysName() {
        return release + "-keys";
    }

    private String clientKeysName() {
        return release + "-client-keys";
    }

    private KeyRing ring(String text) {
        try {
            return KeyRing.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, "the secret " + keysName() + " has no keys: " + e.getMessage(),
                    e);
        }
    }

    private String token(SecretsApi api, String owner, Consumer<String> say) throws IOException {
        String token = api.read(release + "-" + owner, owner + ".token");
        if (token == null) {
            token = TokenCommand.draw();
            create(api, release + "-" + owner, Map.of(owner + ".token", token + "\n"), say);
        }
        return token.strip();
    }

    private static String entry(String owner, HttpRole role, String token) {
        return new HttpToken(owner, role, HttpToken.hashOf(token)).entry() + "\n";
    }

    private static void create(SecretsApi api, String name, Map<String, String> files, Consumer<String> say)
            throws IOException {
        api.create(name, files);
        say.accept("created the secret " + name);
    }
}
