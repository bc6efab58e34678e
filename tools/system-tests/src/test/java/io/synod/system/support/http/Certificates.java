package io.synod.system.support.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Commands;
import io.synod.system.support.Manual;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** An authority and a certificate for 127.0.0.1, made as {@code docs/operate/keys-and-tokens.md} says. */
public record Certificates(Path directory) {

    /** Runs the first block of commands of the section on TLS, as it stands there. */
    public static Certificates make(Path directory) throws IOException {
        Path script = Files.writeString(directory.resolve("make"),
                "set -e\ncd " + directory + "\n" + Manual.blocks("operate/keys-and-tokens.md", "TLS").getFirst());
        Commands.Ended ended = Commands.run(Duration.ofSeconds(30), List.of("sh", script.toString()));
        assertThat(ended.exit()).as(ended.output()).isZero();
        return new Certificates(directory);
    }

    /** Returns the file with the authority's certificate. */
    public Path authority() {
        return directory.resolve("ca.pem");
    }

    /** Returns the variables by which all services show the certificate, and services and commands trust it. */
    public Map<String, String> environment() {
        return Map.of(
                "SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_CERTIFICATE", "file:" + directory.resolve("learner-0.pem"),
                "SPRING_SSL_BUNDLE_PEM_SERVER_KEYSTORE_PRIVATEKEY", "file:" + directory.resolve("learner-0.key"),
                "SERVER_SSL_BUNDLE", "server",
                "SPRING_SSL_BUNDLE_PEM_CLUSTER_TRUSTSTORE_CERTIFICATE", "file:" + authority(),
                "PAXOS_SECURITY_HTTPBUNDLE", "cluster",
                "SYNOD_CA_FILE", authority().toString());
    }

    /** Returns the context of a server that shows the certificate. */
    public SSLContext server() throws IOException, GeneralSecurityException {
        Path file = directory.resolve("learner-0.p12");
        Commands.Ended ended = Commands.run(Duration.ofSeconds(30), List.of("env", "-C", directory.toString(), "sh",
                "-c", "openssl pkcs12 -export -in learner-0.pem -inkey learner-0.key -passout pass:test -out " + file));
        assertThat(ended.exit()).as(ended.output()).isZero();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(file.toFile(), "test".toCharArray()), "test".toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    public SSLContext trust() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(authority())) {
            store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
