package io.synod.cli.cluster;

import io.synod.cli.keys.CertificateAuthority;
import io.synod.cli.shared.SecretFile;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a certificate authority, and one certificate for all services of a local cluster. The authority's key is
 * thrown away. So a browser that trusts the authority trusts no other name than this host's.
 */
final class LocalCertificates {

    /** Apple's systems refuse a server's certificate that lasts more than 825 days. */
    private static final int VALID_DAYS = 820;
    private static final Duration LEFT_MIN = Duration.ofDays(30);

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
        CertificateAuthority authority = CertificateAuthority.make();
        CertificateAuthority.Pair issued = authority.issue(List.of(ClusterPlan.HOST), VALID_DAYS);
        // The certificate is missing until the other files fit it, so that a killed command leaves no mixed set.
        Path certificate = directory.resolve(HttpProtection.CERTIFICATE);
        StoreFiles.delete(certificate);
        SecretFile.replace(directory.resolve(HttpProtection.PRIVATE_KEY), issued.key());
        StoreFiles.write(directory.resolve(HttpProtection.AUTHORITY), authority.certificate().lines().toList());
        StoreFiles.write(certificate, issued.certificate().lines().toList());
    }
}
