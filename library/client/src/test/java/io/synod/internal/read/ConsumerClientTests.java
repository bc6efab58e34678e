package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.ConsumerAction;
import io.synod.internal.read.learner.ConsumerView;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(20)
class ConsumerClientTests {

    private static final ConsumerView VIEW = new ConsumerView(new LogId(1), LogPosition.NOWHERE, 1_000, 7, 1,
            LogPosition.NOWHERE, LogPosition.NOWHERE, List.of(), List.of());
    private static final ConsumerAction CLAIM = new ConsumerAction.Claim("me", 1_000);

    private LearnerCalls learner(Callable<ConsumerView> answer) {
        Object identity = new Object();
        return (LearnerCalls) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LearnerCalls.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "consumer" -> answer.call();
                    case "equals" -> identity.toString().equals(String.valueOf(arguments[0]));
                    default -> method.invoke(identity);
                });
    }

    private LearnerCalls refusing(int status) {
        return learner(() -> {
            throw new LearnerException(status, "refused");
        });
    }

    private static ConsumerReply call(ConsumerAction action, LearnerCalls... learners) throws InterruptedException {
        return new ConsumerClient(() -> new Learners(List.of(learners)), "billing").call(action, Duration.ofHours(1));
    }

    @Test
    void aRenewalDoesNotWaitForAHungLearner() throws InterruptedException {
        CompletableFuture<ConsumerView> never = new CompletableFuture<>();
        try {
            assertThat(call(new ConsumerAction.Renew(7, null, ""), learner(never::get), learner(() -> VIEW)))
                    .isEqualTo(new ConsumerReply.Done(VIEW));
        } finally {
            never.complete(VIEW);
        }
    }

    @Test
    void aClaimPassesLearnersThatAreDeadOrCutOff() throws InterruptedException {
        LearnerCalls dead = learner(() -> {
            throw new IOException("down");
        });
        assertThat(call(CLAIM, dead, refusing(503), learner(() -> VIEW))).isEqualTo(new ConsumerReply.Done(VIEW));
        assertThat(call(CLAIM, dead, refusing(504))).isInstanceOf(ConsumerReply.Unanswered.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void aTokenThatMayNotClaimGetsNoOwner(int status) throws InterruptedException {
        assertThat(call(CLAIM, refusing(status))).isInstanceOf(ConsumerReply.Unsupported.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 405})
    void aClaimThatReachesNoLearnerDoesNotRunWithoutAnOwner(int status) throws InterruptedException {
        assertThat(call(CLAIM, refusing(status))).isInstanceOf(ConsumerReply.Unanswered.class);
    }

    @Test
    void aLogThatNeedsAnUpgradeRefusesTheClaim() {
        LearnerCalls learner = learner(() -> {
            throw new LearnerException(409, "run 'synod upgrade'", ProblemType.NOT_UPGRADED.uri().toString());
        });
        assertThatThrownBy(() -> call(CLAIM, learner)).isInstanceOf(Failure.class)
                .hasMessageContaining("synod upgrade");
    }
}
