package io.synod.cluster.http;

import io.synod.cluster.property.ConfigurationException;
import io.synod.udp.address.PeerAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * What a connection string says. No message and no {@code toString} shows the token, and errors quote no part of the
 * string, since a misplaced token could be in any part.
 *
 * @param hosts in the order of the string; at least one
 * @param prefix the path below which a proxy serves the API, such as {@code /synod}, with its escapes; empty for none
 * @param caFile the PEM file with the authorities to trust; null for those of the JVM
 */
public record ConnectionString(boolean usesTls, @Nullable String token, List<PeerAddress> hosts, String prefix,
        @Nullable Path caFile) {

    private static final int REPLICA_PORT = 8_500;
    private static final Pattern FORM =
            Pattern.compile("(synods?)://(?:([^?]*)@)?([^@/?]*)([^?]*?)/?(?:\\?(.*))?");
    private static final Pattern PREFIX = Pattern.compile("(?:/(?!\\.\\.?(?:/|$))(?:[\\w.~-]|%\\p{XDigit}{2})++)*+");
    private static final Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(:[1-9]\\d{0,4})?");

    /**
     * Reads {@code synod://[TOKEN@]host[:port],...[/PREFIX]}, or {@code synods://...[?ca=FILE]}. White space and a
     * byte order mark around the string do not count, since it often comes from a file.
     *
     * @throws IllegalArgumentException if the string has another form
     */
    public static ConnectionString parse(String text) {
        Matcher parts = FORM.matcher(bare(text));
        if (!parts.matches()) {
            throw wrong("has another form");
        }
        boolean usesTls = parts.group(1).equals("synods");
        String token = parts.group(2) == null ? null : decode(parts.group(2));
        String query = parts.group(5);
        if (!PREFIX.matcher(parts.group(4)).matches()) {
            throw wrong("has a path that is not like /one/two, or does not follow the last host");
        }
        if (token != null && !isToken(token)) {
            throw wrong("has a token that is empty, or has a blank, a line break or a character beyond ASCII");
        }
        if (query != null && !query.matches("ca=[^&]+")) {
            throw wrong("has a parameter other than one ca=FILE");
        }
        if (query != null && !usesTls) {
            throw wrong("names an authority, but only synods:// uses TLS");
        }
        List<PeerAddress> hosts = new ArrayList<>();
        for (String host : parts.group(3).split(",", -1)) {
            hosts.add(host(host, hosts.size() + 1));
        }
        return new ConnectionString(usesTls, token, hosts.stream().distinct().toList(), parts.group(4),
                query == null ? null : Path.of(decode(query.substring("ca=".length()))));
    }

    private static String bare(String text) {
        return (text.startsWith("\uFEFF") ? text.substring(1) : text).strip();
    }

    /** Returns whether a text can stand in the header {@code Authorization}. */
    public static boolean isToken(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c > ' ' && c < 0x7F);
    }

    private static PeerAddress host(String text, int place) {
        Matcher host = HOST.matcher(text);
        try {
            if (host.matches()) {
                return PeerAddress.parse(host.group(2) == null ? text + ":" + REPLICA_PORT : text);
            }
        } catch (IllegalArgumentException ignored) {
            // That exception would quote the host.
        }
        throw wrong("has no valid host[:port] at place " + place + " of its hosts");
    }

    private static String decode(String part) {
        if (part.matches("(?s).*%(?!\\p{XDigit}{2}).*")) {
            throw wrong("has a percent sign that begins no escape");
        }
        // A plus sign is a blank only in a form, and tokens in base64 have some.
        return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static IllegalArgumentException wrong(String what) {
        return new IllegalArgumentException("the connection string " + what
                + "; it must be synod://[TOKEN@]host[:port],host[:port]...[/PREFIX] or synods://...[?ca=FILE]");
    }

    /**
     * Returns what secures the connections to the hosts. It has no token.
     *
     * @throws ConfigurationException if the file of authorities cannot be used
     */
    public ServiceCalls security() {
        try {
            return usesTls && caFile == null ? new ServiceCalls(null, SSLContext.getDefault())
                    : ServiceCalls.of(null, caFile);
        } catch (NoSuchAlgorithmException e) {
            throw ConfigurationException.unreadable("the JVM's settings for TLS", e.toString());
        }
    }

    @Override
    public String toString() {
        return hosts.stream().map(PeerAddress::toString)
                .collect(Collectors.joining(",", usesTls ? "synods://" : "synod://", ""));
    }
}
