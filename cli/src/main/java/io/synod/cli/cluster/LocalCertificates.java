package io.synod.cli.cluster;

import io.synod.cli.shared.Pause;
import io.synod.cli.shared.SecretFile;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a certificate authority, and one certificate for all services of a local cluster, with the JDK's keytool. The
 * authority's key is thrown away. So a browser that trusts the authority trusts no other name than this host's.
 */
final class LocalCertificates {

    /** Apple's systems refuse a server's certificate that lasts more than 825 days. */
    private static final int VALID_DAYS = 820;
    private static final Duration LEFT_MIN = Duration.ofDays(30);
    private static final int PEM_COLUMNS = 64;
    private static final String STORE = "store.p12";
    /** The keytool demands a password. What protects the temporary store is that only its owner can open its folder. */
    private static final String PASSWORD = "temporary";

    private LocalCertificates() {}

    /** Returns whether a data directory has all the files, and its certificate lasts for another 30 days. */
    static boolean areUsable(Path directory, Instant now) throws IOException {
        if (!Stream.of(HttpProtection.AUTHORITY, HttpProtection.CERTIFICATE, HttpProtection.PRIVATE_KEY)
                .map(directory::resolve).allMatch(Files::exists)) {
            return false;
        }
        Path file = directory.resolve(HttpProtection.CERTIFICATE);
        try (InputStream in = Files.newInputStream(file)) {
            var certificate = (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return certificate.getNotAfter().toInstant().isAfter(now.plus(LEFT_MIN));
        } catch (CertificateException e) {
            throw new IOException(file + " holds no certificate; delete the file to get a new one", e);
        }
    }

    /** Writes new files into a data directory. */
    static void make(Path directory) throws IOException {
        Path scratch = Files.createTempDirectory(directory, "certificates-");
        try {
            generate(scratch, "ca", "-dname", "CN=Synod local authority " + LocalCluster.randomHex(4),
                    "-ext", "BasicConstraints:critical=ca:true,pathlen:0", "-ext", "KeyUsage:critical=keyCertSign");
            generate(scratch, "server", "-signer", "ca", "-dname", "CN=localhost",
                    "-ext", "SubjectAlternativeName=dns:localhost,ip:" + ClusterPlan.HOST + ",ip:::1",
                    "-ext", "KeyUsage:critical=digitalSignature", "-ext", "ExtendedKeyUsage=serverAuth");
            KeyStore store = KeyStore.getInstance(scratch.resolve(STORE).toFile(), PASSWORD.toCharArray());
            // The certificate is missing until the other files fit it, so that a killed command leaves no mixed set.
            Path certificate = directory.resolve(HttpProtection.CERTIFICATE);
            StoreFiles.delete(certificate);
            SecretFile.replace(directory.resolve(HttpProtection.PRIVATE_KEY),
                    pem("PRIVATE KEY", store.getKey("server", PASSWORD.toCharArray()).getEncoded()) + "\n");
            StoreFiles.write(directory.resolve(HttpProtection.AUTHORITY),
                    List.of(pem("CERTIFICATE", store.getCertificate("ca").getEncoded())));
            StoreFiles.write(certificate,
                    List.of(pem("CERTIFICATE", store.getCertificate("server").getEncoded())));
        } catch (GeneralSecurityException e) {
            throw new IOException("the store that keytool has made cannot be read: " + e.getMessage(), e);
        } finally {
            StoreFiles.deleteTree(scratch);
        }
    }

    private static void generate(Path scratch, String alias, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(Installation.java().resolveSibling("keytool").toString(),
                "-genkeypair", "-alias", alias, "-keyalg", "EC", "-groupname", "secp256r1", "-startdate", "-1d",
                "-validity", Integer.toString(VALID_DAYS), "-keystore", STORE, "-storetype", "PKCS12",
                "-storepass", PASSWORD));
        command.addAll(List.of(options));
        Process keytool = new ProcessBuilder(command).directory(scratch.toFile()).redirectErrorStream(true).start();
        try {
            keytool.getOutputStream().close();
            String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (keytool.waitFor() != 0) {
                throw new IOException("keytool has failed: " + output.strip());
            }
        } catch (InterruptedException _) {
            throw Pause.interrupted();
        } finally {
            keytool.destroy();
        }
    }

    private static String pem(String label, byte[] encoded) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(encoded)
                + "\n-----END " + label + "-----";
    }
}
