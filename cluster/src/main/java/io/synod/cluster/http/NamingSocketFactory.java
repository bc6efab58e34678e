package io.synod.cluster.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Makes TLS sockets that tell the server which host is called (RFC 6066, 3; RFC 6455, 4.1). The JDK's sockets do that
 * only for a name with a dot, which the services of Compose and Kubernetes lack. Thread-safe.
 */
final class NamingSocketFactory extends SSLSocketFactory {

    /** Is asked for a factory each time, because it may be a {@link RenewableTls}. */
    private final SSLContext tls;

    NamingSocketFactory(SSLContext tls) {
        this.tls = tls;
    }

    private static Socket naming(Socket socket, String host) {
        if (host.matches("[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?") && socket instanceof SSLSocket secured) {
            SSLParameters parameters = secured.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            secured.setSSLParameters(parameters);
        }
        return socket;
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean autoClose) throws IOException {
        return naming(tls.getSocketFactory().createSocket(connected, host, port, autoClose), host);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return naming(tls.getSocketFactory().createSocket(host, port), host);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return naming(tls.getSocketFactory().createSocket(host, port, local, localPort), host);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return tls.getSocketFactory().createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return tls.getSocketFactory().createSocket(host, port, local, localPort);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls.getSocketFactory().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls.getSocketFactory().getSupportedCipherSuites();
    }
}
