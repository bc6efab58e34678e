package io.synod.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.ReadResult;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.response.RetentionStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares inputs with a log that is a list of values. */
class ImportComparisonTests {

    private final List<AtomicAppend.Value> log = new ArrayList<>();
    private boolean isComplete = true;
    private boolean hasErased;
    private boolean isLimited;
    private Undecided.Decision inDoubt = Undecided.Decision.REFUSE;

    private ReadResult read(List<String> streams, LogFeed.Consumer consumer) {
        if (isLimited && streams.isEmpty()) {
            throw new Failure.Denied("the token is limited");
        }
        log.stream().filter(value -> value.labels().streams().containsAll(streams)).forEach(value -> consumer.labeled(2,
                0, Objects.requireNonNull(LabeledValue.of(value.labels().attachTo(value.bytes())))));
        return new ReadResult(LogId.UNKNOWN, new LogPosition(3, 0), 3, isComplete, hasErased, false, 0);
    }

    private static ImportInput inputOf(String lines) throws IOException {
        return new ImportInput(new ByteArrayInputStream(lines.getBytes(UTF_8)), 8_192);
    }

    private String run(String lines, int recorded, boolean isSeparate) throws Exception {
        ImportComparison comparison = new ImportComparison(new HeldValues(this::read, Set.of()), recorded, false,
                new ImportComparison.Choice(isSeparate, inDoubt));
        ImportInput input = inputOf(lines);
        for (ImportInput.Step step = input.next(); step != null; step = input.next()) {
            comparison.judge(step, input.linesOfStep());
        }
        if (!comparison.undecided().isEmpty()) {
            return comparison.undecided().question();
        }
        input = inputOf(lines);
        for (ImportInput.Step step = input.next(); step != null; step = input.next()) {
            ImportInput.Step rest = comparison.remainderOf(step);
            assertThat(rest.after()).isEqualTo(step.after());
            if (step.after().values() > recorded) {
                log.addAll(ImportComparison.valuesOf(rest));
            }
        }
        return comparison.summary();
    }

    private String run(String lines) throws Exception {
        return run(lines, 0, false);
    }

    private static String rows(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(i -> "{'headers':{'id':" + i + "},'streams':['s" + i + "'],'value':" + i + "}\n")
                .collect(Collectors.joining()).replace('\'', '"');
    }

    private String values() {
        return log.stream().map(value -> value.bytes().utf8()).collect(Collectors.joining(" "));
    }

    @Test
    void aDumpADeltaAndAFinalDumpGiveEachEventOnce() throws Exception {
        run(rows(1, 3));
        assertThat(run(rows(4, 5))).isEqualTo("the log has the input's 2 values");
        assertThat(run(rows(1, 6), 3, false)).contains("the input's 6 values").endsWith("in the log: 2 values");
        assertThat(run(rows(0, 6))).contains("after them in the log");
        assertThat(values()).isEqualTo("1 2 3 4 5 6 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void equalLinesAreDifferentEventsInAnyNumberOfStreams(boolean hasLimitedToken) throws Exception {
        isLimited = hasLimitedToken;
        int streams = HeldValues.SINGLE_READS_MAX + 9;
        run(rows(1, streams).repeat(2));
        assertThat(log).hasSize(2 * streams);
        run(rows(1, streams).repeat(3));
        assertThat(log).hasSize(3 * streams);
    }

    @Test
    void aNameOrADecisionAddsWhatMayBeDoubled() throws Exception {
        String tick = "{\"headers\":{\"type\":\"Tick\"},\"value\":0}";
        run(rows(1, 1) + tick);
        assertThat(run(tick)).contains("line 1: no header");
        assertThat(run(rows(1, 1) + tick, 0, true)).contains("added by --name", "2 values");
        isLimited = true;
        assertThat(run(tick)).contains("line 1: the log cannot be read", "the token is limited");
        inDoubt = Undecided.Decision.WRITE;
        run(tick);
        assertThat(values()).isEqualTo("1 0 1 0 0");
    }

    @Test
    void aLongListOfLinesIsCutOff() throws Exception {
        hasErased = true;
        assertThat(run(rows(1, 25).replace("\n", "\n\n"))).contains("lines 1, 3, ", ", 39 and 5 more: ");
    }

    @Test
    void progressDoesNotStandForValuesThatAreGone() throws Exception {
        run(rows(1, 3));
        log.removeFirst();
        hasErased = true;
        inDoubt = Undecided.Decision.WRITE;
        assertThat(run(rows(1, 4), 3, false)).contains("has 3 of the input's 4", "erased since");
        isComplete = false;
        assertThatThrownBy(() -> run(rows(1, 4), 4, false)).hasMessageContainingAll("3 of the input's 4", "Retention");
        assertThat(values()).isEqualTo("2 3 4");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            bytes=20MB,      1, 0,  19, true
            bytes=20MB,      1, 2,  19, false
            bytes=20MB,      9, 20, 19, true
            bytes=20MB,      9, 20, 21, false
            bytes=unlimited, 1, 0,  21, true
            """)
    void retentionMustHaveRoom(String limits, long first, long heldMb, int addedMb, boolean fits) throws IOException {
        RetentionRoom room = new RetentionRoom(
                new RetentionStatus("", limits, limits, "", "", true, first, 0, null, null), heldMb << 20);
        ImportInput.Step step = Objects.requireNonNull(inputOf(rows(1, 1)).next());
        room.add(new ImportInput.Step(1, step.values(), addedMb << 20, step.before(), step.after()));
        assertThat(room.refusal() == null).isEqualTo(fits);
    }
}
