package io.synod.embedded.internal.http;

import io.synod.node.problem.ProblemException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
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
 */
record RequestHead(String method, String target, String path,
        Map<String, String> headers) {

    private static final int BYTES_MAX = 16 << 10;
    private static final Pattern LINE = Pattern.compile("([A-Z]{1,16}) (/[!-~]*) HTTP/1\\.[01]");
    private static final Pattern HEADER = Pattern.compile("([A-Za-z0-9!#$%&'*+.^_`|~-]+):([\\t -~\\x80-\\xFF]*)");

    /**
     * Reads a head, and nothing after it.
     *
     * @throws ProblemException if the bytes are no request
     * @throws EOFException if they end early
     */
    static RequestHead read(InputStream in) throws IOException {
        String first = line(in, BYTES_MAX);
        Matcher line = LINE.matcher(first);
        if (!line.matches()) {
            throw ProblemException.badRequest("the request must begin with METHOD /PATH HTTP/1.1");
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
        try {
            URI uri = new URI("http://host" + line.group(2));
            return new RequestHead(line.group(1), line.group(2), uri.getPath(), headers);
        } catch (URISyntaxException e) {
            throw ProblemException.badRequest("path and query must be encoded as in RFC 3986, such as from=42%3A7");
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
