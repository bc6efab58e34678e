package io.synod.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.internal.Failure;
import io.synod.internal.read.learner.ErasureState;
import io.synod.internal.read.learner.LearnerCalls;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.LogId;
import io.synod.read.LogPage;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Erasures at learners that answer as the test says. */
@Timeout(60)
class ErasureClientTests {

    private static final LogId LOG = new LogId(0xAB);

    private final List<String> requests = new ArrayList<>();

    private static ErasureState missing(String... members) {
        return new ErasureState(LOG, 61, members.length == 0, List.of(members), null);
    }

    private static IOException refusal(int status) {
        return new LearnerException(status, "it answers " + status);
    }

    /** Returns a learner that gives these answers, or throws them. Its log grows with each request to erase. */
    private LearnerCalls learner(Object... answers) {
        Queue<Object> script = new ConcurrentLinkedQueue<>(List.of(answers));
        return (LearnerCalls) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LearnerCalls.class},
                (self, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return System.identityHashCode(self) == System.identityHashCode(arguments[0]);
                    }
                    if (method.getDeclaringClass().equals(Object.class)) {
                        return method.invoke(script);
                    }
                    if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(self, method, arguments);
                    }
                    if (method.getName().equals("page")) {
                        long last = 60L + requests.size();
                        return LogPage.read(
                                ByteBuffer.allocate(45).putLong(last + 1).putInt(0).putLong(1).putLong(last)
                                        .putLong(LOG.value()).array());
                    }
                    if (method.getName().equals("erase")) {
                        requests.add(Arrays.toString(arguments));
                    }
                    Object answer = script.size() > 1 ? script.remove() : script.element();
                    if (answer instanceof IOException failure) {
                        throw failure;
                    }
                    return answer;
                });
    }

    private static ErasureClient at(LearnerCalls... learners) {
        return new ErasureClient(new Learners(List.of(learners)));
    }

    private static ErasureState erase(LearnerCalls... learners) throws InterruptedException {
        return at(learners).erase("user-17", LogId.UNKNOWN, null);
    }

    @Test
    void everyAttemptNamesTheSameLastPosition() throws InterruptedException {
        assertThat(erase(learner(new IOException("reset")), learner(refusal(404)), learner(missing())))
                .isEqualTo(missing());
        assertThat(requests).isNotEmpty().containsOnly("[user-17, 00000000000000ab, 60:999999999]");
    }

    @Test
    void aRefusalNamesItsCause() {
        assertThatThrownBy(() -> erase(learner(refusal(401)))).isInstanceOf(Failure.Denied.class)
                .hasMessageContaining("an operator's token");
        assertThatThrownBy(() -> erase(learner(refusal(403)))).isInstanceOf(Failure.Denied.class)
                .hasMessageContaining("an operator's token");
        assertThatThrownBy(() -> erase(learner(refusal(404)), learner(refusal(404))))
                .isInstanceOf(Failure.Denied.class).hasMessageContaining("it answers 404");
    }

    @Test
    void aLearnerWithoutADiskIsPassedButAnotherConflictIsFinal() throws InterruptedException {
        IOException noDisk =
                new LearnerException(409, "no disk", "urn:synod:problem:no-store");
        LearnerCalls passed = learner(noDisk, missing());
        assertThat(erase(passed, passed)).isEqualTo(missing());
        IOException other =
                new LearnerException(409, "it has paxos.learner.storage=memory", "urn:synod:problem:not-upgraded");
        LearnerCalls conflicting = learner(other, missing());
        assertThatThrownBy(() -> erase(conflicting, conflicting)).isInstanceOf(Failure.Denied.class);
    }

    @Test
    void aRefusalAfterAnUnknownOutcomeIsStillAnUnknownOutcome() {
        LearnerCalls first = learner(refusal(504), refusal(403));
        assertThatThrownBy(() -> erase(first, first)).isInstanceOf(Failure.OutcomeUnknown.class)
                .hasMessageContaining("504");
    }

    @Test
    void aWaitOutlastsALearnersRestartAndTellsEachChangeOnce() throws InterruptedException {
        List<ErasureState> news = new ArrayList<>();
        ErasureClient calls =
                at(learner(missing("learner 2"), new IOException("down"), missing("learner 2"), missing()));

        assertThat(calls.await(missing("acceptor 2", "learner 2"), Duration.ofSeconds(30), news::add).isComplete())
                .isTrue();
        assertThat(news).containsExactly(missing("learner 2"));
    }

    @Test
    void anotherLogDoesNotCompleteAnErasure() {
        ErasureClient calls = at(learner(new ErasureState(new LogId(0xCD), 61, true, List.of(), null)));
        assertThatThrownBy(() -> calls.await(missing("learner 2"), Duration.ofSeconds(30), _ -> {}))
                .isInstanceOf(Failure.LogGone.class).hasMessageContaining("erase the stream again");
    }

    @Test
    void anAnswerIsReadWholeOrRefused() throws IOException {
        String json = "{\"instance\":61,\"logId\":\"00000000000000ab\",\"complete\":false,"
                + "\"missing\":[\"acceptor 2\",\"learner 2\"],\"found\":null}";
        assertThat(parse(json)).isEqualTo(missing("acceptor 2", "learner 2"));
        assertThat(parse(json.replace("null", "false")).found()).isFalse();
        assertThatIOException().isThrownBy(() -> parse(json.substring(0, json.indexOf(']'))));
    }

    private static ErasureState parse(String json) throws IOException {
        return ErasureState.parse(json.getBytes(StandardCharsets.UTF_8));
    }
}
