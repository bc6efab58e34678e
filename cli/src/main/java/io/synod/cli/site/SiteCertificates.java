package io.synod.cli.site;

import io.synod.cli.keys.CertificateAuthority;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.SecretFile;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The certificate authority of a site, and the certificates in the folders of its hosts. The authority's key stays in
 * the site, because a host that is added later needs a certificate too.
 *
 * @param site the site's directory
 */
record SiteCertificates(Path site) {

    /** The certificates of the authorities that hosts, commands and applications trust. */
    static final String TRUSTED = "authority.pem";
    static final String CERTIFICATE = "host.pem";
    static final String PRIVATE_KEY = "host.key";

    private static final String AUTHORITY = "authority.key";

    /** Returns whether the site makes certificates. Otherwise it has plain HTTP, or the operator's own certificates. */
    boolean exist() throws IOException {
        return StoreFiles.exists(site.resolve(TRUSTED)) || StoreFiles.exists(site.resolve(AUTHORITY));
    }

    /** Makes an authority unless the site has one. Former authorities stay trusted. */
    void makeAuthority() throws IOException {
        if (!StoreFiles.exists(site.resolve(AUTHORITY))) {
            SecretFile.replace(site.resolve(AUTHORITY), CertificateAuthority.make().secret());
        }
        String own = authority().certificate();
        String trusted = textOf(site.resolve(TRUSTED));
        if (!trusted.contains(own.strip())) {
            SecretFile.replace(site.resolve(TRUSTED), (trusted.strip() + "\n" + own).stripLeading());
        }
    }

    /**
     * Gives the folder of a host its files. A certificate is kept unless it is for another host, is of another
     * authority, or ends within a year.
     *
     * @throws CommandFailure if the authority's key is missing, or no certificate can name the host
     */
    void provide(Path folder, String host, Instant now) throws IOException {
        CertificateAuthority authority = authority();
        Path certificate = folder.resolve(CERTIFICATE);
        if (!Files.exists(folder.resolve(PRIVATE_KEY))
                || !authority.needsNoRenewal(textOf(certificate), List.of(host), now)) {
            CertificateAuthority.Pair issued = authority.issue(List.of(host), CertificateAuthority.LASTING_DAYS);
            StoreFiles.createDirectories(folder);
            // The certificate is missing until the key fits it, so that a killed command leaves no mixed pair.
            StoreFiles.delete(certificate);
            SecretFile.replace(folder.resolve(PRIVATE_KEY), issued.key());
            SecretFile.replace(certificate, issued.certificate());
        }
        SecretFile.replace(folder.resolve(TRUSTED), Files.readString(site.resolve(TRUSTED)));
    }

    private CertificateAuthority authority() throws IOException {
        Path file = site.resolve(AUTHORITY);
        if (!StoreFiles.exists(file)) {
            throw new CommandFailure(ExitStatus.REFUSED, file + " is missing, which signs the hosts' certificates: put"
                    + " it back, or make a new authority by synod init " + site + " --refresh --tls");
        }
        return CertificateAuthority.parse(StoreFiles.read(file), file.toString());
    }

    private static String textOf(Path file) throws IOException {
        return StoreFiles.exists(file) ? StoreFiles.read(file) : "";
    }
}
