package io.synod.node.access;

import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.logging.Logger;
import io.synod.node.part.HttpTokens;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tokens in force. Where some stand in a file it is looked at again at most once a second, when a token is
 * presented or watched; a file that is gone or wrong leaves in force what was, and the log says so. Thread-safe.
 */
public final class TokenRegistry {

    private static final Logger log = Logger.of(TokenRegistry.class);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Read(byte @Nullable [] file, List<HttpToken> tokens, Set<String> entries) {

        Read(byte @Nullable [] file, List<HttpToken> tokens) {
            this(file, tokens, tokens.stream().map(HttpToken::entry).collect(Collectors.toUnmodifiableSet()));
        }
    }

    private final PropertyValues properties;
    private final @Nullable Path file;
    private final LongSupplier nanoTime;
    private final AtomicLong lookedNanos;
    private volatile Read last;
    private volatile String told = "";

    /**
     * @param nanoTime the clock, in nanoseconds
     * @throws ConfigurationException if an entry is wrong
     */
    public TokenRegistry(PropertyValues properties, LongSupplier nanoTime) {
        this.properties = properties;
        this.nanoTime = nanoTime;
        this.file = HttpTokens.file(properties);
        byte[] bytes = file == null ? null : HttpTokens.bytes(file);
        this.last = new Read(bytes, read(properties, bytes));
        this.lookedNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /** Returns whom a token is of; null if it is none. It takes as long whether it is the first, the last or none. */
    public @Nullable Caller find(String presented) {
        List<HttpToken> tokens = current().tokens();
        if (presented.length() < HttpToken.CHARS_MIN || presented.length() > HttpToken.CHARS_MAX) {
            return null;
        }
        byte[] hash = HttpToken.hashOf(presented);
        HttpToken found = null;
        for (HttpToken token : tokens) {
            if (MessageDigest.isEqual(token.hash(), hash)) {
                found = token;
            }
        }
        if (found == null) {
            return null;
        }
        String entry = found.entry();
        return new Caller(found.name(), found.role(), found.grant(), () -> current().entries().contains(entry));
    }

    private static List<HttpToken> read(PropertyValues properties, byte @Nullable [] file) {
        List<HttpToken> tokens = HttpTokens.read(properties, file);
        for (HttpToken token : tokens) {
            String warning = token.warning();
            if (warning != null) {
                log.warn("Ambiguous rights: {}", warning);
            }
        }
        return tokens;
    }

    private Read current() {
        long now = nanoTime.getAsLong();
        long looked = lookedNanos.get();
        if (file != null && now - looked >= LOOK_NANOS && lookedNanos.compareAndSet(looked, now)) {
            look(file);
        }
        return last;
    }

    private void look(Path path) {
        try {
            byte[] bytes = HttpTokens.bytes(path);
            if (!Arrays.equals(bytes, last.file())) {
                List<HttpToken> tokens = read(properties, bytes);
                last = new Read(bytes, tokens);
                log.info("Tokens were read again: {}", tokens.stream().map(HttpToken::name).toList());
            }
            told = "";
        } catch (ConfigurationException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(told)) {
                told = why;
                log.error("The previous tokens stay in force: {}", why);
            }
        }
    }
}
