package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.property.TextFile;
import io.synod.protocol.NodeType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Says how {@code synod up} protects the HTTP of a local cluster. The choice belongs to the data directory and not to
 * the plan, so it also holds for a cluster in memory, and for a backup that is restored there. All paths are relative
 * to that directory, in which the services run.
 *
 * @param tokens whether the services ask for the tokens in the directory
 * @param tls whether the services use TLS with the certificate in the directory
 */
public record HttpProtection(boolean tokens, boolean tls) {

    public static final HttpProtection NONE = new HttpProtection(false, false);

    /** The entries of all tokens that the services accept. */
    public static final String ENTRIES = "keys/http/tokens";
    public static final String OPERATOR_TOKEN = "keys/http/ops.token";
    public static final String APPLICATION_TOKEN = "keys/http/application.token";
    public static final String SERVICE_TOKEN = "keys/http/cluster.token";
    public static final String AUTHORITY = "keys/http/ca.pem";
    public static final String CERTIFICATE = "keys/http/server.pem";
    public static final String PRIVATE_KEY = "keys/http/server.key";

    private static final String TOKENS = "--tokens";
    private static final String TLS = "--tls";
    private static final int NOTE_BYTES_MAX = 4_096;

    /**
     * Reads what {@link #toLines} wrote; {@link #NONE} if there is no such file.
     *
     * @throws CommandFailure if the file is damaged, which must not switch the protection off
     */
    static HttpProtection read(Path note) {
        if (!Files.exists(note)) {
            return NONE;
        }
        try {
            String text = TextFile.read(note, NOTE_BYTES_MAX);
            List<String> options = List.of(text.strip().split("\\s+", -1));
            if (!List.of(TOKENS, TLS).containsAll(options)) {
                throw new CommandFailure(ExitStatus.USAGE, note + " must hold " + TOKENS + ", " + TLS + " or both");
            }
            return new HttpProtection(options.contains(TOKENS), options.contains(TLS));
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot read " + note + ": " + CommandFailure.text(e), e);
        }
    }

    List<String> toLines() {
        List<String> lines = new ArrayList<>();
        if (tokens) {
            lines.add(TOKENS);
        }
        if (tls) {
            lines.add(TLS);
        }
        return lines;
    }

    /** Returns the properties of the cluster file with which commands and applications reach the services. */
    Map<String, String> callerProperties() {
        Map<String, String> properties = new LinkedHashMap<>();
        if (tokens) {
            properties.put(ClusterFile.TOKEN_FILE, OPERATOR_TOKEN);
        }
        if (tls) {
            properties.put(ClusterFile.CA_FILE, AUTHORITY);
        }
        return properties;
    }

    /** Returns what a service gets on its command line. */
    List<String> serviceArguments(NodeType type) {
        List<String> arguments = new ArrayList<>();
        if (tokens) {
            arguments.add("--paxos.security.tokens-file=" + ENTRIES);
            if (type != NodeType.ACCEPTOR) {
                arguments.add("--paxos.security.http-token-file=" + SERVICE_TOKEN);
            }
        }
        if (tls) {
            arguments.addAll(List.of(
                    "--spring.ssl.bundle.pem.local.keystore.certificate=file:" + CERTIFICATE,
                    "--spring.ssl.bundle.pem.local.keystore.private-key=file:" + PRIVATE_KEY,
                    "--spring.ssl.bundle.pem.local.truststore.certificate=file:" + AUTHORITY,
                    "--server.ssl.bundle=local",
                    "--paxos.security.http-bundle=local"));
        }
        return arguments;
    }
}
