package io.synod.embedded.internal.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call to an {@link HttpPort} over an {@link InProcessSocket}, because the JDK's clients take only real sockets. The
 * request has no body, since members only fetch from each other. One thread uses the call.
 */
final class InProcessCall extends HttpURLConnection {

    private static final int LINE_BYTES_MAX = 16 << 10;

    /** Connects to the port that is called. */
    @FunctionalInterface
    interface Dialer {
        InProcessSocket dial() throws IOException;
    }

    private final Dialer dialer;
    private final Map<String, String> headers = new HashMap<>();
    private InputStream body = InputStream.nullInputStream();
    private @Nullable InProcessSocket socket;

    InProcessCall(URL url, Dialer dialer) {
        super(url);
        this.dialer = dialer;
    }

    /** Sends the request and reads the head of the response, unless that is done already. */
    @Override
    public void connect() throws IOException {
        if (connected) {
            return;
        }
        StringBuilder request = new StringBuilder(method + " " + url.getFile() + " HTTP/1.1\r\n");
        request.append("Host: ").append(url.getAuthority()).append("\r\n");
        getRequestProperties().forEach(
                (name, values) -> request.append(name).append(": ").append(String.join(",", values)).append("\r\n"));
        InProcessSocket dialed = dialer.dial();
        socket = dialed;
        try {
            dialed.setSoTimeout(getConnectTimeout());
            dialed.getOutputStream().write((request + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
            dialed.setSoTimeout(getReadTimeout());
            readHead(new BufferedInputStream(dialed.getInputStream()));
        } catch (IOException e) {
            dialed.close();
            throw e;
        }
        connected = true;
    }

    /** Only {@link SocketExchange} writes these responses, so their form is not checked. */
    private void readHead(InputStream in) throws IOException {
        responseCode = Integer.parseInt(RequestHead.line(in, LINE_BYTES_MAX).split(" ", -1)[1]);
        for (String line = RequestHead.line(in, LINE_BYTES_MAX); !line.isEmpty(); line =
                RequestHead.line(in, LINE_BYTES_MAX)) {
            int colon = line.indexOf(':');
            headers.put(line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
        }
        // The body of a response is framed as the body of a request is.
        body = new RequestBody(new RequestHead(method, url.getFile(), url.getPath(), headers, false), in);
    }

    @Override
    public int getResponseCode() throws IOException {
        connect();
        return responseCode;
    }

    @Override
    public @Nullable String getHeaderField(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }

    @Override
    public InputStream getInputStream() throws IOException {
        connect();
        return body;
    }

    @Override
    public void disconnect() {
        if (socket != null) {
            socket.close();
        }
    }

    @Override
    public boolean usingProxy() {
        return false;
    }
}
