package io.synod.cli.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.learner.LearnerException;
import io.synod.internal.read.learner.Learners;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code synod tail} against a learner that answers as the test says. */
@Timeout(60)
class LogPrinterTests {

    private static final long LOG = 0xAB;
    private static final String OF_LOG = "&log=00000000000000ab";
    private static final String LOCAL = "&linearizable=false";
    private static final long ALL = Long.MAX_VALUE;
    private static final byte[] FIRST = frame(LOG, 2, 1, "one", "\u00ff");
    private static final byte[] SECOND = frame(LOG, 4, 3, "tab\there");
    private static final byte[] END = frame(LOG, 6, 0);
    private static final String EMPTY_PAGE = "{\"values\":[],\"next\":\"6:0\"}";

    private final ScriptedLearner learner;
    private final StringWriter err = new StringWriter();

    LogPrinterTests() throws IOException {
        learner = new ScriptedLearner();
    }

    @AfterEach
    void stopLearner() throws IOException {
        learner.close();
    }

    /**
     * Returns a frame with one run of session 1/0, whose values have a byte for each character. A run without values
     * marks the end.
     */
    private static byte[] frame(long log, long instance, long number, String... values) {
        ByteBuffer frame = ByteBuffer.allocate(133).put((byte) 2).putLong(log).putLong(instance).putInt(0)
                .putLong(1).putInt(0).putLong(number).putLong(0).putInt(values.length);
        for (String value : values) {
            frame.putInt(value.length()).put(value.getBytes(StandardCharsets.ISO_8859_1));
        }
        return Arrays.copyOf(frame.array(), frame.position());
    }

    /** Returns a frame of {@code synod.binary.v2} with one value of one byte. */
    private static byte[] timedFrame(long instance, long millis, char value) {
        return ByteBuffer.allocate(58).put((byte) 2).putLong(LOG).putLong(instance).putInt(0).putLong(1).putInt(0)
                .putLong(instance).putLong(millis).putInt(1).putInt(1).put((byte) value).array();
    }

    private static String pageWith(String field, String text) {
        return EMPTY_PAGE.replace("\"next\"", "\"" + field + "\":\"" + text + "\",\"next\"");
    }

    private String tail(String from, boolean follow, long limit, ValueFormat format) throws Exception {
        return tail(from, new LogPrinter.Options(follow ? LogPrinter.End.NONE : LogPrinter.End.LOCAL, limit, format,
                ValueFilter.NONE));
    }

    private String tailAcknowledged() throws Exception {
        return tail("1", new LogPrinter.Options(LogPrinter.End.ACKNOWLEDGED, ALL, ValueFormat.RAW, ValueFilter.NONE));
    }

    private String tail(String from, LogPrinter.Options options) throws Exception {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        ServiceCalls calls = ServiceCalls.plain();
        try (LearnerFeed feed =
                new LearnerFeed(new JsonCalls("learner-0", learner.address(), calls), from, List.of(), null)) {
            new LogPrinter(feed, options, new PositionWriter(lines), new PrintWriter(err, true)).run();
        } finally {
            calls.closeClient();
        }
        return lines.toString(StandardCharsets.ISO_8859_1);
    }

    private void assertFails(String from, boolean follow, ExitStatus status, String message) {
        assertThatThrownBy(() -> tail(from, follow, ALL, ValueFormat.TEXT))
                .isInstanceOfSatisfying(CommandFailure.class, failure -> assertThat(failure.status()).isEqualTo(status))
                .hasMessageContaining(message);
    }

    @Test
    void itPrintsToTheEndAndContinuesWhereAConnectionEnded() throws Exception {
        learner.sends(FIRST).answers(200, EMPTY_PAGE).sends(SECOND, END).answers(200, EMPTY_PAGE);
        assertThat(tail("1", false, ALL, ValueFormat.TEXT)).isEqualTo("2:0\tone\n2:1\t\u00ff\n4:0\ttab\there\n");
        assertThat(learner.requests()).containsExactly(
                "/ws/values?progress=true&from=1%3A0",
                "/api/values?limit=1&from=2%3A2" + OF_LOG + LOCAL,
                "/ws/values?progress=true&from=2%3A2" + OF_LOG,
                "/api/values?limit=1&from=6%3A0" + OF_LOG + LOCAL);
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void m11ItPrintsNothingWithoutAQuorumAndNamesTheWayToAskForLess() {
        learner.answers(503, "{\"detail\":\"too few acceptors\"}").sends(END).answers(200, EMPTY_PAGE);
        assertThatThrownBy(this::tailAcknowledged).isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("too few acceptors", "--local");
    }

    @Test
    void m11TheEndOfALearnerThatHasFallenBackIsNotTheEndOfTheLog() throws Exception {
        learner.answers(200, "{\"instance\":5}").sends(frame(LOG, 3, 0), SECOND, END).answers(200, EMPTY_PAGE);
        assertThat(tailAcknowledged()).isEqualTo("tab\there\n");
    }

    @Test
    void aLearnerThatDoesNotKnowTheParameterIsAskedWithoutIt() throws Exception {
        learner.sends(SECOND, END).answers(400, "{\"detail\":\"there is no parameter 'linearizable'\"}")
                .answers(200, EMPTY_PAGE);
        assertThat(tail("1", false, ALL, ValueFormat.RAW)).isEqualTo("tab\there\n");
    }

    @Test
    void itPrintsJsonAsTheLearnersPagesHaveItALineAValue() throws Exception {
        learner.answers(200, EMPTY_PAGE).sends(FIRST, END).answers(200, EMPTY_PAGE);
        assertThat(tail("earliest", false, ALL, ValueFormat.JSON)).isEqualTo("""
                {"instance":2,"index":0,"session":"1/0","number":1,"value":"one"}
                {"instance":2,"index":1,"session":"1/0","number":2,"value":"/w==","encoding":"base64"}
                """);
    }

    @Test
    void t10ItSaysWhenAReplayWasToBeginWithDroppedValues() throws Exception {
        learner.answers(200, "{\"complete\":true}").sends(SECOND);
        assertThat(tail("earliest", false, 1, ValueFormat.RAW)).isEqualTo("tab\there\n");
        assertThat(err.toString()).isEmpty();

        for (String from : List.of("earliest", "2020-01-01T00:00:00Z")) {
            learner.answers(200, "{\"complete\":false}").sends(SECOND);
            assertThat(tail(from, false, 1, ValueFormat.RAW)).isEqualTo("tab\there\n");
        }
        assertThat(err.toString().lines()).hasSize(2).allMatch(line -> line.contains("has dropped the beginning"));
    }

    @Test
    void itPrintsNothingBeforeAFutureTimeThoughItConnectsAgainByPosition() throws Exception {
        learner.answers(200, EMPTY_PAGE).sends(END).answers(200, EMPTY_PAGE)
                .sends(timedFrame(6, 1_999, 'a'), timedFrame(7, 2_000, 'b'));

        assertThat(tail("1970-01-01T00:00:02Z", true, 1, ValueFormat.RAW)).isEqualTo("b\n");
    }

    @Test
    void itPrintsOneLineAValueOrItsBytes() throws Exception {
        byte[] forged = frame(LOG, 4, 3, "a\n5:0\tforged");
        learner.sends(forged).sends(forged);
        assertThat(tail("1", false, 1, ValueFormat.TEXT)).isEqualTo("4:0\ta\\n5:0\tforged\n");
        assertThat(tail("1", false, 1, ValueFormat.RAW)).isEqualTo("a\n5:0\tforged\n");
    }

    @Test
    void e2NoFormatPrintsAnErasedValueAsAnEmptyOne() throws Exception {
        Bytes value = new Labels(List.of("user-17"), Map.of()).attachTo(Bytes.EMPTY);
        byte[] erased = value.toByteArray();
        Objects.requireNonNull(LabeledValue.of(value)).eraseIn(erased, value);
        byte[] frame = frame(LOG, 4, 3, new String(erased, StandardCharsets.ISO_8859_1), "");
        learner.sends(frame).sends(frame).sends(frame).sends(frame);

        assertThat(tail("1", false, 2, ValueFormat.TEXT)).isEqualTo("4:0\t(erased)\n4:1\t\n");
        assertThat(tail("1", false, 1, ValueFormat.LONG)).isEqualTo("4:0\t-\tuser-17\t-\t(erased)\n");
        assertThat(tail("1", false, 2, ValueFormat.JSON)).isEqualTo("""
                {"instance":4,"index":0,"session":"1/0","number":3,"value":"","streams":["user-17"],"erased":true}
                {"instance":4,"index":1,"session":"1/0","number":4,"value":""}
                """);
        assertThat(err.toString()).isEmpty();
        assertThat(tail("1", false, 2, ValueFormat.RAW)).isEqualTo("\n");
        assertThat(err.toString()).contains("the value at 4:0 was erased");
    }

    @Test
    void itPrintsNoMoreThanTheLimit() throws Exception {
        learner.sends(FIRST, SECOND);
        assertThat(tail("latest", true, 1, ValueFormat.TEXT)).isEqualTo("2:0\tone\n");
        assertThat(learner.requests()).containsExactly("/ws/values?progress=true&from=latest");
    }

    @Test
    void itSaysWhenThePositionIsGone() {
        learner.sends().answers(410, "{\"status\":410,\"detail\":\"the first retained instance is 90\"}");
        assertFails("1", false, ExitStatus.GONE, "the first retained instance is 90");
    }

    @Test
    void begunBeforeTheLogIsFormedItFollowsTheLogThatIs() throws Exception {
        learner.sends(frame(0, 1, 0)).answers(200, EMPTY_PAGE).sends(SECOND);
        assertThat(tail("1", true, 1, ValueFormat.TEXT)).isNotEmpty();
        assertThat(learner.requests()).hasSize(3).noneMatch(request -> request.contains("log="));
    }

    @Test
    void itPassesOnWhateverPositionItIsGiven() {
        String problem = "{\"status\":400,\"detail\":\"from is 'a b'; must be an instance\"}";
        learner.answers(400, problem).answers(400, problem);
        assertFails("a b", false, ExitStatus.USAGE, "from is 'a b'");
        assertThat(learner.requests()).allMatch(request -> request.endsWith("&from=a+b" + LOCAL));
    }

    @Test
    void itSaysWhyALearnerStoppedWhetherItFollowsOrNot() {
        for (boolean follow : List.of(true, false)) {
            learner.sends(END).answers(200, pageWith("stopped", "hash differs"));
            assertFails("1", follow, ExitStatus.FAILED, "delivers nothing more: hash differs");
        }
    }

    @Test
    void itSaysOnceWhyALearnerDeliversNothingForNow() throws Exception {
        String paused = pageWith("paused", "its disk is full");
        learner.sends(END).answers(200, paused).sends(END).answers(200, paused).sends(frame(LOG, 6, 4, "more"));
        assertThat(tail("1", true, 1, ValueFormat.TEXT)).isEqualTo("6:0\tmore\n");
        assertThat(err.toString().lines()).singleElement().asString()
                .endsWith("delivers nothing for now: its disk is full");
    }

    @Test
    void itSaysWhyALearnerThatAnswersTakesNoSubscriber() {
        for (int i = 0; i < 5; i++) {
            learner.answers(503, "{\"detail\":\"no more are taken\"}").answers(200, EMPTY_PAGE);
        }
        assertFails("1", false, ExitStatus.FAILED, "no more are taken");
    }

    @Test
    void aLearnerThatDoesNotAnswerIsNamed() throws IOException {
        String name = "learner-0 (http://" + learner.address() + ")";
        learner.close();
        assertFails("1", true, ExitStatus.UNREACHABLE, name);
    }

    @Test
    void aPositionWithinAnInstanceThatIsNotDeliveredYetOutlivesConnections() throws Exception {
        learner.sends(END).answers(200, EMPTY_PAGE).sends(END).answers(200, EMPTY_PAGE).sends(frame(LOG, 7, 9, "next"));

        assertThat(tail("6:7", true, 1, ValueFormat.TEXT)).isEqualTo("7:0\tnext\n");
        assertThat(learner.requests()).hasSize(5).allMatch(request -> request.contains("from=6%3A7"));
    }

    @Test
    void itSaysEachPauseOfAnIdleLearner() throws Exception {
        String paused = pageWith("paused", "its disk is full");
        learner.sends(END).answers(200, paused).sends(END).answers(200, EMPTY_PAGE).sends(END).answers(200, paused)
                .sends(frame(LOG, 6, 4, "more"));

        assertThat(tail("1", true, 1, ValueFormat.TEXT)).isEqualTo("6:0\tmore\n");
        assertThat(err.toString().lines()).hasSize(2);
    }

    /** The thread is interrupted when the connection has ended, so only a feed that then waits can throw. */
    @Test
    void theFeedPausesAfterAConnectionThatWasClosed() {
        learner.sends();
        LogFeed.Consumer interrupting = new LogFeed.Consumer() {
            @Override
            public void value(long instance, int index, ByteBuffer value) {}

            @Override
            public void complete(long next) {}

            @Override
            public void disconnected(LearnerException why) {
                Thread.currentThread().interrupt();
            }
        };
        try (LogFeed feed = LogFeed.at(Learners.at(ServiceCalls.plain(), List.of(learner.address())), "1")) {
            assertThatThrownBy(() -> feed.read(TimeUnit.SECONDS.toNanos(20), interrupting))
                    .isInstanceOf(InterruptedException.class);
        } finally {
            var _ = Thread.interrupted();
        }
    }
}
