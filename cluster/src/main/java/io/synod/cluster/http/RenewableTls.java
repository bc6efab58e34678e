package io.synod.cluster.http;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context that makes each engine and each socket factory from the newest of a series of contexts. So whoever
 * holds it uses renewed certificates for new connections. A whole context is replaced, and not only its trust manager,
 * because a session that is resumed skips the check of the certificate. Thread-safe.
 */
public final class RenewableTls extends SSLContext {

    /** @param newest is called here and for each connection, on any thread */
    public RenewableTls(Supplier<SSLContext> newest) {
        this(newest, Objects.requireNonNull(newest.get(), "the supplier has given no TLS context"));
    }

    private RenewableTls(Supplier<SSLContext> newest, SSLContext first) {
        super(new Forwarding(newest), first.getProvider(), first.getProtocol());
    }

    private static final class Forwarding extends SSLContextSpi {

        private final Supplier<SSLContext> newest;

        Forwarding(Supplier<SSLContext> newest) {
            this.newest = newest;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
                throws KeyManagementException {
            throw new KeyManagementException("the supplied contexts are initialized already");
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return newest.get().getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return newest.get().getServerSocketFactory();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return newest.get().createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return newest.get().createSSLEngine(host, port);
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return newest.get().getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return newest.get().getClientSessionContext();
        }

        @Override
        protected SSLParameters engineGetDefaultSSLParameters() {
            return newest.get().getDefaultSSLParameters();
        }

        @Override
        protected SSLParameters engineGetSupportedSSLParameters() {
            return newest.get().getSupportedSSLParameters();
        }
    }
}
