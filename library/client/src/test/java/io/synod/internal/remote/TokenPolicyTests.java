package io.synod.internal.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.connection.HeartbeatMessages;
import io.synod.connection.LearnerHeartbeat;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.LearnerFault;
import io.synod.internal.remote.TokenPolicy.Token;
import io.synod.protocol.LogId;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TokenPolicyTests {

    private static final long MILLI = 1_000_000;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final Token JWT = new Token("jwt", HOUR_MILLIS);
    private static final Token LISTED = new Token("listed", 0);
    private static final LearnerFault DOWN = LearnerException.broken("down").fault();
    private static final LearnerFault WRONG = new LearnerException(401, "wrong token").fault();

    private static TokenPolicy connectedWith(Token token) {
        TokenPolicy policy = new TokenPolicy();
        policy.onSupplied(token, 0);
        policy.onConnected();
        return policy;
    }

    /** Returns when the supplier is asked during 20 s of failing attempts. */
    private static List<Long> questions(@Nullable Token answer, LearnerFault why) {
        TokenPolicy policy = new TokenPolicy();
        List<Long> asked = new ArrayList<>();
        for (long millis = 0; millis < 20_000; millis += 50) {
            if (policy.asksBeforeAttempt(millis, millis * MILLI)) {
                asked.add(millis);
                policy.onSupplied(answer, millis * MILLI);
            }
            policy.onFailed(why, millis);
        }
        return asked;
    }

    private static boolean isOutage(TokenPolicy policy, LearnerFault why, long timeMillis) {
        policy.onFailed(why, timeMillis);
        return policy.isOutage();
    }

    @Test
    void anOutageOfTheHostsTakesOneToken() {
        assertThat(questions(JWT, DOWN)).containsExactly(0L);
        assertThat(questions(LISTED, DOWN)).containsExactly(0L);
    }

    @Test
    void aSupplierWithoutAValidTokenIsAskedEverMoreSeldom() {
        assertThat(questions(null, DOWN)).isEqualTo(questions(JWT, WRONG))
                .containsExactly(0L, 250L, 750L, 1_750L, 3_750L, 7_750L, 12_750L, 17_750L);
    }

    @Test
    void theLastTokenServesUntilItIsRefused() {
        TokenPolicy policy = connectedWith(JWT);
        policy.onSupplied(null, 0);
        assertThat(policy.token()).isEqualTo(JWT);
        policy.onFailed(WRONG, 0);
        policy.onSupplied(null, 0);
        assertThat(policy.token()).isNull();
    }

    @Test
    void onlyAStaleJwtIsAnOutage() {
        assertThat(isOutage(connectedWith(JWT), WRONG, 0)).isTrue();
        assertThat(isOutage(connectedWith(LISTED), WRONG, 0)).isFalse();
        assertThat(isOutage(connectedWith(JWT), new LearnerException(403, "no rights").fault(), 0)).isFalse();
        TokenPolicy starting = new TokenPolicy();
        starting.onSupplied(JWT, 0);
        assertThat(isOutage(starting, WRONG, 0)).isFalse();
        assertThat(isOutage(starting, WRONG, HOUR_MILLIS)).isTrue();
    }

    @Test
    void aSupplierThatCachesIsAskedEverSoonerBeforeTheExpiry() {
        TokenPolicy policy = connectedWith(JWT);
        List<Long> secondsLeft = new ArrayList<>();
        for (long millis = 1_000; millis < HOUR_MILLIS; millis += 1_000) {
            if (policy.asksForRenewal(JWT, millis, millis * MILLI)) {
                secondsLeft.add((HOUR_MILLIS - millis) / 1_000);
                policy.onRenewed(JWT, millis * MILLI);
            }
        }
        assertThat(secondsLeft).containsExactly(1_200L, 400L, 133L, 44L, 14L, 4L, 1L);
    }

    @Test
    void aListedTokenIsRenewedOnceAMinuteButNotAtALearnerThatTellsNoTime() throws ProtocolException {
        ByteBuffer message = HeartbeatMessages.write(new LearnerHeartbeat(new LogId(1), 0, 1, "", 7));
        long told = HeartbeatMessages.read(message.duplicate()).timeMillis();
        long untold = HeartbeatMessages.read(message.limit(message.limit() - Long.BYTES)).timeMillis();
        TokenPolicy policy = connectedWith(LISTED);
        assertThat(policy.asksForRenewal(LISTED, told, 59_000 * MILLI)).isFalse();
        assertThat(policy.asksForRenewal(LISTED, told, 60_000 * MILLI)).isTrue();
        assertThat(policy.asksForRenewal(LISTED, untold, 60_000 * MILLI)).isFalse();
    }

    @Test
    void onlyAJwtHasAnExpiry() {
        String claims = Base64.getUrlEncoder().encodeToString("{\"exp\":17.5}".getBytes(StandardCharsets.UTF_8));
        assertThat(SuppliedTokens.expiryMillisOf("a." + claims + ".c")).isEqualTo(17_000);
        assertThat(List.of("listed", "..", "a.!.c", "a.e30.c")).map(SuppliedTokens::expiryMillisOf).containsOnly(0L);
    }
}
