package io.synod.cluster.http;

import io.synod.cluster.property.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Supplies a TLS context that trusts the authorities that a PEM file holds at present. While the file is unusable, as
 * it may be when it is being replaced, the former authorities stay. Thread-safe.
 */
final class AuthorityFile implements Supplier<SSLContext> {

    private static final int BYTES_MAX = 16 << 20;

    private final Path file;
    private byte[] pem;
    private SSLContext context;
    private boolean hasWarned;

    AuthorityFile(Path file) throws IOException, GeneralSecurityException {
        this.file = file;
        this.pem = TextFile.bytes(file, BYTES_MAX);
        this.context = trusting(pem);
    }

    /** Reads the file again, which costs little beside the handshake that follows. */
    @Override
    public synchronized SSLContext get() {
        try {
            // A pipe, such as a shell makes for <(...), can be read only once.
            byte[] now = Files.readAttributes(file, BasicFileAttributes.class).isOther() ? pem
                    : TextFile.bytes(file, BYTES_MAX);
            if (!Arrays.equals(now, pem)) {
                context = trusting(now);
                pem = now;
            }
            hasWarned = false;
        } catch (IOException | GeneralSecurityException e) {
            if (!hasWarned) {
                hasWarned = true;
                System.getLogger(AuthorityFile.class.getName()).log(System.Logger.Level.WARNING,
                        "The file of certificates " + file + " cannot be used, so the former ones stay trusted: " + e);
            }
        }
        return context;
    }

    private static SSLContext trusting(byte[] pem) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate certificate : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem))) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        if (store.size() == 0) {
            throw new CertificateException("it is empty");
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
