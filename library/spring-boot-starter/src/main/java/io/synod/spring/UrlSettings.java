package io.synod.spring;

import io.synod.ConnectOptions;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.http.ServiceCalls;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects by a connection string, and adds the token and the authorities that the application gives apart from it. */
final class UrlSettings {

    private final ConnectOptions options;
    private final @Nullable SynodTokenSupplier tokens;

    UrlSettings(@Nullable Duration deadline, @Nullable SynodTokenSupplier tokens) {
        this.options = deadline == null ? ConnectOptions.DEFAULT : ConnectOptions.DEFAULT.withDeadline(deadline);
        this.tokens = tokens;
    }

    /** The details of a test's cluster must work beside the supplier of production, so their own token wins. */
    Synod connectByDetails(String url) {
        boolean hasToken = parse("SynodConnectionDetails.url()", url).token() != null;
        return Synod.connect(url, hasToken ? options : withSupplier());
    }

    Synod connectByProperties(String url, @Nullable Path tokenFile, @Nullable Path caFile) {
        ConnectionString parsed = parse("synod.url", url);
        requireOneTokenAtMost(parsed, tokenFile);
        return Synod.connect(caFile == null ? url : url.strip() + caParameter(parsed, caFile),
                tokenFile == null ? withSupplier() : withFile(tokenFile));
    }

    static ConnectionString parse(String source, String url) {
        try {
            return ConnectionString.parse(url);
        } catch (IllegalArgumentException e) {
            throw new SynodException(source + ": " + e.getMessage(), e);
        }
    }

    private void requireOneTokenAtMost(ConnectionString url, @Nullable Path tokenFile) {
        List<String> sources = new ArrayList<>();
        if (url.token() != null) {
            sources.add("synod.url");
        }
        if (tokenFile != null) {
            sources.add("synod.token-file (or SYNOD_TOKEN_FILE)");
        }
        if (tokens != null) {
            sources.add("the bean SynodTokenSupplier");
        }
        if (sources.size() > 1) {
            throw new SynodException(String.join(" and ", sources) + " each give a token; keep only one token");
        }
    }

    private static String caParameter(ConnectionString url, Path caFile) {
        if (!url.usesTls()) {
            throw new SynodException("synod.ca-file is set, but synod.url uses no TLS; begin it with synods://");
        }
        if (url.caFile() != null) {
            throw new SynodException("synod.url and synod.ca-file each name the authorities to trust; keep only one");
        }
        return "?ca=" + URLEncoder.encode(caFile.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private ConnectOptions withSupplier() {
        return tokens == null ? options : options.withTokens(tokens::token);
    }

    private ConnectOptions withFile(Path tokenFile) {
        // The connection is made in the background, so a wrong path would not otherwise stop the application's start.
        var unused = read(tokenFile);
        return options.withTokens(() -> read(tokenFile));
    }

    private static String read(Path tokenFile) {
        try {
            return ServiceCalls.readToken(tokenFile);
        } catch (IOException e) {
            throw new SynodException("synod.token-file " + tokenFile + " cannot be used: " + e, e);
        }
    }
}
