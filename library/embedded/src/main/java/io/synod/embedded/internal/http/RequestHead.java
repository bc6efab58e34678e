package io.synod.embedded.internal.http;

import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The line and the headers of a request (RFC 9112), read strictly and within bounds.
 *
 * @param target the path and the query, as they were sent
 * @param path decoded
 * @param headers by their names in lower case; the values of a repeated header have commas between them
 * @param isVersion10 whether the caller speaks HTTP/1.0, which has no chunks, interim answers or upgrades
 */
record RequestHead(String method, String target, String path, Map<String, String> headers, boolean isVersion10) {

    private static final int BYTES_MAX = 16 << 10;
    private static final Pattern LINE = Pattern.compile("([A-Z]{1,16}) ([!-~]+) HTTP/([0-9])\\.([0-9])");
    /** A proxy may pass on the whole URL (RFC 9112, 3.2.2). */
    private static final Pattern ABSOLUTE = Pattern.compile("(?i)https?://([^/?@]+)/?(.*)");
    private static final Pattern HEADER = Pattern.compile("([A-Za-z0-9!#$%&'*+.^_`|~-]+):([\\t -~\\x80-\\xFF]*)");

    /**
     * Reads a head, and nothing after it.
     *
     * @throws ProblemException if the bytes are no request
     * @throws EOFException if they end early
     */
    static RequestHead read(InputStream in) throws IOException {
        String first = requestLine(in);
        Matcher line = LINE.matcher(first);
        Matcher absolute = ABSOLUTE.matcher(line.matches() ? line.group(2) : "");
        if (!line.matches() || !(line.group(2).startsWith("/") || absolute.matches())) {
            throw ProblemException.badRequest("the request must begin with METHOD /PATH HTTP/1.1");
        }
        if (!line.group(3).equals("1")) {
            throw new ProblemException(HttpURLConnection.HTTP_VERSION, ProblemType.BAD_REQUEST,
                    "this port speaks only HTTP/1.1 and 1.0");
        }
        Map<String, String> headers = new HashMap<>();
        int left = BYTES_MAX - first.length();
        for (String text = line(in, left); !text.isEmpty(); text = line(in, left)) {
            Matcher header = HEADER.matcher(text);
            if (!header.matches()) {
                throw ProblemException.badRequest("each header must be NAME: VALUE, in one line");
            }
            headers.merge(header.group(1).toLowerCase(Locale.ROOT), header.group(2).strip(),
                    (earlier, later) -> earlier + "," + later);
            left -= text.length();
        }
        if (headers.getOrDefault("host", "").contains(",")) {
            throw ProblemException.badRequest("the request must name only one Host");
        }
        String target = line.group(2);
        if (absolute.matches()) {
            headers.put("host", absolute.group(1));
            target = "/" + absolute.group(2);
        }
        boolean isVersion10 = line.group(4).equals("0");
        if (isVersion10) {
            // A server must ignore these in such a request (RFC 9110, 7.8 and 10.1.1).
            headers.remove("upgrade");
            headers.remove("expect");
        }
        try {
            return new RequestHead(line.group(1), target, new URI("http://host" + target).getPath(), headers,
                    isVersion10);
        } catch (URISyntaxException e) {
            throw ProblemException.badRequest("path and query must be encoded as in RFC 3986, such as from=42%3A7");
        }
    }

    /** An empty line may come first (RFC 9112, 2.2). */
    private static String requestLine(InputStream in) throws IOException {
        try {
            String first = line(in, BYTES_MAX);
            return first.isEmpty() ? line(in, BYTES_MAX) : first;
        } catch (ProblemException e) {
            throw new ProblemException(HttpURLConnection.HTTP_REQ_TOO_LONG, ProblemType.BAD_REQUEST,
                    "path and query must have at most " + BYTES_MAX + " bytes");
        }
    }

    /** Reads a line without its end. */
    static String line(InputStream in, int bytesMax) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the request ends within a line");
            }
            if (line.length() > bytesMax) {
                throw ProblemException.badRequest("the head of a request must have at most " + BYTES_MAX + " bytes");
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - (line.toString().endsWith("\r") ? 1 : 0));
    }

    /** Returns a header by its name in any case; null if there is none. */
    @Nullable
    String header(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }
}
