package io.synod.cli.keys;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.file.StoreFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's own certificate authority. The JDK has no public API that signs a certificate, so its program keytool
 * does that, which takes about half a second each time. Immutable.
 */
public final class CertificateAuthority {

    /** The days for which a certificate of a lasting cluster is valid. Its end would stop all HTTP calls. */
    public static final int LASTING_DAYS = 3_650;

    /** Every certificate has these names too, for a call on the same host or through a forwarded port. */
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");
    /** An authority outlasts two renewals of its certificates. */
    private static final int AUTHORITY_DAYS = 3 * LASTING_DAYS;
    private static final Duration LEFT_MIN = Duration.ofDays(365);
    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}|.*:.*");
    private static final Pattern NAME = Pattern.compile("(\\*\\.)?[a-z0-9][a-z0-9-]*(\\.[a-z0-9][a-z0-9-]*)*");
    private static final String KEY_LABEL = "PRIVATE KEY";
    private static final String CERTIFICATE_LABEL = "CERTIFICATE";
    private static final int PEM_COLUMNS = 64;
    private static final String STORE = "store.p12";
    private static final String SIGNER = "signer";
    private static final String MADE = "made";
    /** The keytool demands a password. What protects the temporary store is that only its owner can open its folder. */
    private static final String PASSWORD = "temporary";

    /** A certificate and its private key, each as the text of a PEM file. */
    public record Pair(String certificate, String key) {}

    private final KeyStore.PrivateKeyEntry own;

    private CertificateAuthority(KeyStore.PrivateKeyEntry own) {
        this.own = own;
    }

    /** Makes a new authority. */
    public static CertificateAuthority make() throws IOException {
        // A browser confuses authorities that have the same name.
        String name = "CN=Synod authority " + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        return new CertificateAuthority(generate(null, AUTHORITY_DAYS, "-dname", name,
                "-ext", "BasicConstraints:critical=ca:true,pathlen:0", "-ext", "KeyUsage:critical=keyCertSign"));
    }

    /**
     * Reads what {@link #secret} has returned.
     *
     * @param source names the text's place in a failure
     * @throws CommandFailure if the text is something else
     */
    public static CertificateAuthority parse(String secret, String source) {
        try {
            return new CertificateAuthority(new KeyStore.PrivateKeyEntry(
                    KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(decode(KEY_LABEL, secret))),
                    new Certificate[] {certificateIn(secret)}));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE,
                    source + " does not hold the key and the certificate of an authority: " + e.getMessage(), e);
        }
    }

    /** Returns the authority's private key and its certificate, as one PEM text. */
    public String secret() {
        return pairOf(own).key() + certificate();
    }

    /** Returns the PEM text that callers must trust. */
    public String certificate() {
        return pairOf(own).certificate();
    }

    /**
     * Makes a key and a server's certificate.
     *
     * @param hosts the names, wildcards and addresses that the certificate has besides those of the loopback
     * @throws CommandFailure if a certificate cannot name one of the hosts
     */
    public Pair issue(Collection<String> hosts, int days) throws IOException {
        String names = Stream.concat(hosts.stream(), LOOPBACK.stream()).map(CertificateAuthority::nameFor).distinct()
                .map(name -> (ADDRESS.matcher(name).matches() ? "ip:" : "dns:") + name)
                .collect(Collectors.joining(","));
        return pairOf(generate(own, days, "-signer", SIGNER, "-dname", "CN=Synod service",
                "-ext", "SubjectAlternativeName=" + names, "-ext", "KeyUsage:critical=digitalSignature",
                "-ext", "ExtendedKeyUsage=serverAuth"));
    }

    /** Returns whether a PEM text is a certificate of this authority that names the hosts, and lasts another year. */
    public boolean needsNoRenewal(String certificate, Collection<String> hosts, Instant now) {
        try {
            X509Certificate issued = certificateIn(certificate);
            issued.verify(own.getCertificate().getPublicKey());
            return issued.getNotAfter().toInstant().isAfter(now.plus(LEFT_MIN))
                    && hostsOf(certificate).containsAll(hosts.stream().map(CertificateAuthority::nameFor).toList());
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return false;
        }
    }

    /** Returns the names and addresses of a certificate; nothing if the PEM text is no certificate. */
    public static List<String> hostsOf(String certificate) {
        try {
            return Objects.requireNonNullElse(certificateIn(certificate).getSubjectAlternativeNames(),
                    List.<List<?>>of()).stream().map(name -> String.valueOf(name.get(1))).toList();
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return List.of();
        }
    }

    /**
     * Returns a host as a certificate spells it.
     *
     * @throws CommandFailure if no certificate can name the host
     */
    public static String nameFor(String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        try {
            if (ADDRESS.matcher(name).matches()) {
                return InetAddress.ofLiteral(name).getHostAddress();
            }
            if (NAME.matcher(name).matches()) {
                return name;
            }
        } catch (IllegalArgumentException _) {
            // It is refused below.
        }
        throw new CommandFailure(ExitStatus.USAGE, "no certificate can name the host '" + host
                + "'; give an IP address, or a name of letters, digits, dashes and dots");
    }

    private static KeyStore.PrivateKeyEntry generate(KeyStore.@Nullable PrivateKeyEntry signer, int days,
            String... options) throws IOException {
        Path scratch = Files.createTempDirectory("synod-certificates-");
        KeyStore.PasswordProtection protection = new KeyStore.PasswordProtection(PASSWORD.toCharArray());
        try {
            if (signer != null) {
                KeyStore store = KeyStore.getInstance("PKCS12");
                store.load(null, null);
                store.setEntry(SIGNER, signer, protection);
                try (OutputStream out = Files.newOutputStream(scratch.resolve(STORE))) {
                    store.store(out, PASSWORD.toCharArray());
                }
            }
            runKeytool(scratch, days, options);
            return (KeyStore.PrivateKeyEntry) KeyStore
                    .getInstance(scratch.resolve(STORE).toFile(), PASSWORD.toCharArray()).getEntry(MADE, protection);
        } catch (GeneralSecurityException e) {
            throw new IOException("the store of keytool cannot be used: " + e.getMessage(), e);
        } finally {
            StoreFiles.deleteTree(scratch);
        }
    }

    private static void runKeytool(Path scratch, int days, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-J-XX:TieredStopAtLevel=1",
                "-genkeypair", "-alias", MADE, "-keyalg", "EC", "-groupname", "secp256r1", "-startdate", "-1d",
                "-validity", Integer.toString(days), "-keystore", STORE, "-storetype", "PKCS12",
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

    private static Pair pairOf(KeyStore.PrivateKeyEntry entry) {
        try {
            return new Pair(encode(CERTIFICATE_LABEL, entry.getCertificate().getEncoded()),
                    encode(KEY_LABEL, entry.getPrivateKey().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that was read has no encoding", e);
        }
    }

    private static X509Certificate certificateIn(String text) throws GeneralSecurityException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(decode(CERTIFICATE_LABEL, text)));
    }

    private static String encode(String label, byte[] encoded) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(encoded)
                + "\n-----END " + label + "-----\n";
    }

    private static byte[] decode(String label, String text) throws GeneralSecurityException {
        Matcher block = Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END").matcher(text);
        if (!block.find()) {
            throw new GeneralSecurityException("it has no " + label);
        }
        return Base64.getMimeDecoder().decode(block.group(1));
    }
}
