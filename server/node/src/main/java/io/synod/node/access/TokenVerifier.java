package io.synod.node.access;

import io.synod.node.problem.ProblemException;
import org.jspecify.annotations.Nullable;

/** Judges the bearer tokens that are not in the {@link TokenRegistry}. Many threads call it, and each may block. */
@FunctionalInterface
public interface TokenVerifier {

    /**
     * Returns whose token this is; null if the token is not of this verifier's kind.
     *
     * @throws ProblemException with status 401 and the reason if the token is refused, or with status 503 if the token
     *     cannot be judged now
     */
    @Nullable
    Caller verify(String token);

    /** Returns why no token at all can be accepted now; null if some can. Does not block. */
    default @Nullable String outage() {
        return null;
    }

    /** Returns whether the last call to the tokens' provider has failed. Does not block. */
    default boolean isCutOff() {
        return false;
    }
}
