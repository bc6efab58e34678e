package io.synod.spring;

import io.synod.Synod;
import io.synod.SynodException;
import io.synod.embedded.EmbeddedSynod;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundles;

/**
 * Starts the replica that {@code synod.embedded.*} describes. Only this class of the starter needs
 * {@code synod-embedded}.
 */
final class EmbeddedSettings {

    private EmbeddedSettings() {}

    /**
     * Starts the replica, and returns the connection to it.
     *
     * @param paxos the application's properties whose names begin with {@code paxos.}
     */
    static Synod start(SynodEmbeddedProperties embedded, @Nullable Path tokenFile, Map<String, String> paxos,
            @Nullable SslBundles bundles) {
        if (embedded.inMemory() == (embedded.directory() != null)) {
            throw new SynodException("set either synod.embedded.directory or synod.embedded.in-memory=true");
        }
        if (embedded.members().isEmpty() != (embedded.id() == null)) {
            throw new SynodException("synod.embedded.members and synod.embedded.id go together: the id is the place of"
                    + " this process among the members, from 0");
        }
        EmbeddedSynod.Builder node = embedded.id() == null ? EmbeddedSynod.single()
                : EmbeddedSynod.member(embedded.id(), String.join(",", embedded.members()));
        paxos.forEach(node::property);
        Optional.ofNullable(embedded.directory()).ifPresentOrElse(node::directory, node::inMemory);
        Optional.ofNullable(embedded.keyFile()).ifPresent(node::keyFile);
        Optional.ofNullable(embedded.tokensFile()).ifPresent(node::tokensFile);
        Optional.ofNullable(tokenFile).ifPresent(node::tokenFile);
        if (embedded.sslBundle() != null) {
            if (bundles == null) {
                throw new SynodException("synod.embedded.ssl-bundle is set, and the application has no SSL bundles");
            }
            AtomicReference<@Nullable SSLContext> newest = new AtomicReference<>();
            bundles.addBundleUpdateHandler(embedded.sslBundle(), renewed -> newest.set(renewed.createSslContext()));
            newest.compareAndSet(null, bundles.getBundle(embedded.sslBundle()).createSslContext());
            node.renewableTls(() -> Objects.requireNonNull(newest.get()));
        }
        return node.start();
    }
}
