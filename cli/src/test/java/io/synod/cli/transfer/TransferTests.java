package io.synod.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cli.log.ValueFilter;
import io.synod.client.output.RefusalReason;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.submission.outcome.AppendOutcome;
import io.synod.submission.outcome.ValueOutcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports lines into a log that only judges the moves of consumers, and exports them again. */
class TransferTests {

    private static final int BYTES_MAX = 8_192;

    static final class Log implements Importer.Target {
        final Map<String, LogPosition> consumers = new HashMap<>();
        final List<AtomicAppend> appends = new ArrayList<>();
        /** Of every so many appends, the first is refused, and the outcome of a later one is lost. */
        int faultPeriod = Integer.MAX_VALUE;
        int submitted = 10;

        @Override
        public List<LogPosition> positionsOf(List<String> names) {
            return names.stream().map(name -> consumers.getOrDefault(name, LogPosition.NOWHERE)).toList();
        }

        @Override
        public Importer.Submitted submit(AtomicAppend append) {
            int turn = submitted++ % faultPeriod;
            if (turn == 0) {
                return () -> new AppendOutcome.Submitted(new ValueOutcome.Refused(RefusalReason.OVERLOADED));
            }
            if (!append.moves().stream()
                    .allMatch(move -> positionsOf(List.of(move.consumer())).contains(move.from()))) {
                return () -> new AppendOutcome.Conflicting(LogId.UNKNOWN, List.of());
            }
            append.moves().forEach(move -> consumers.put(move.consumer(), move.to()));
            appends.add(append);
            return () -> new AppendOutcome.Submitted(turn == 9 ? new ValueOutcome.Unknown(new SessionId(1, 0), 1)
                    : new ValueOutcome.Decided(LogId.UNKNOWN, 2, 0));
        }

        @Override
        public void pause() {}
    }

    private final Log log = new Log();

    private static List<ImportInput.Step> stepsOf(byte[] bytes) throws IOException {
        ImportInput input = new ImportInput(new ByteArrayInputStream(bytes), BYTES_MAX);
        List<ImportInput.Step> steps = new ArrayList<>();
        for (ImportInput.Step step = input.next(); step != null; step = input.next()) {
            steps.add(step);
        }
        return steps;
    }

    private Importer importerOf(List<ImportInput.Step> steps, String name) throws InterruptedException {
        return new Importer(log, ImportRecord.of("", steps.getFirst().values()), name, (_, _) -> {});
    }

    private void importAs(String name, String lines) throws Exception {
        List<ImportInput.Step> steps = stepsOf(lines.getBytes(UTF_8));
        Importer importer = importerOf(steps, name);
        for (ImportInput.Step step : steps) {
            importer.add(step);
        }
        importer.finish(steps.getLast().after().values());
    }

    private String export() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        LineWriter writer = new LineWriter(out, ValueFilter.NONE, (_, _) -> {});
        writer.time(1_000);
        for (int number = 0; number < log.appends.size(); number++) {
            AtomicAppend append = log.appends.get(number);
            for (int i = 0; i < append.values().size(); i++) {
                writer.origin(new SessionId(1, 0), number);
                writer.labeled(2, i, Objects.requireNonNull(LabeledValue.of(append.value(i))));
            }
        }
        writer.finish();
        return out.toString(UTF_8);
    }

    private static String lines(int count) {
        return IntStream.range(0, count).mapToObj(i -> "{\"time\":null,\"value\":\"v" + i + "\"}\n")
                .collect(Collectors.joining());
    }

    @Test
    void anExportOfImportedLinesEqualsThem() throws Exception {
        String lines = """
                {"time":"2024-03-01T09:00:00.123456Z","streams":["b","a"],"value":"é\\n\\u009b","more":true}
                {"time":null,"headers":{"z":"1","a":""},"value":"/wA=","encoding":"base64"}
                {"headers":{"synod-time":"an application's"},"value":""}
                """;
        importAs("file", lines);
        assertThat(export()).isEqualTo(lines);
    }

    @Test
    void linesOfOtherProgramsAreUnderstood() throws Exception {
        importAs("file", """
                {"value" : {"a": [1.50, "é}"]} , "time":"2024-03-01 10:00:00+01","headers":{"n":7,"none":null}}
                {"instance":3,"index":0,"value":"","erased":true}
                {"value":"/w\\nA=","encoding":"base64","streams":null}
                """);
        assertThat(export()).isEqualTo("""
                {"time":"2024-03-01T09:00:00Z","headers":{"n":"7"},"value":"{\\"a\\": [1.50, \\"é}\\"]}"}
                {"time":"1970-01-01T00:00:01Z","value":"/wA=","encoding":"base64"}
                """);
    }

    @Test
    void theWayAFileWasSavedDoesNotCount() throws IOException {
        String saved = lines(3).replace("\n", "\r\n \r\n").strip();
        for (byte[] bytes : List.of(("\uFEFF" + saved).getBytes(UTF_8), saved.getBytes(UTF_16))) {
            assertThat(stepsOf(bytes).getLast().after()).isEqualTo(stepsOf(lines(3).getBytes(UTF_8)).getLast().after());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"value":"a"                                | cut off
            {"value":"a"}{"value":"b"}                  | a line of its own
            [{"value":"a"}]                             | array
            {"value":"a","value":"b"}                   | it repeats the name of a member near column 21
            {"value":NaN}                               | it is not valid JSON near column 13
            {"value":"a","stream":"s"}                  | did you mean "streams"
            {"value":null}                              | missing or null
            {"value":"a","streams":["s*"]}              | ends in *
            {"value":"a","time":"2024-03-01 10:00:00"}  | offset
            {"value":"a!","encoding":"base64"}          | not base64
            {"value":"\\ud800"}                         | surrogate
            {"value":"sx6XXAjkYgE=","encoding":"base64"}| replicated object
            {"value":"a","more":true}                   | the input ends
            """)
    void aBadLineIsNamed(String line, String why) {
        assertThatThrownBy(() -> stepsOf((lines(1) + "\n" + line).getBytes(UTF_8))).hasMessageStartingWith("line 3: ")
                .hasMessageContaining(why);
    }

    @Test
    void theLargestValueFillsAnAppendExactly() throws Exception {
        int room = BYTES_MAX - stepsOf("{\"value\":\"\"}".getBytes(UTF_8)).getFirst().bytes();
        importAs("file", "{\"value\":\"" + "x".repeat(room) + "\"}");
        assertThat(log.appends.getLast().toBytes().length()).isEqualTo(BYTES_MAX);
        assertThatThrownBy(() -> importAs("other", "{\"value\":\"" + "x".repeat(room + 1) + "\"}"))
                .hasMessageContaining("line 1: its value takes 8193 bytes");
    }

    @Test
    void refusalsAndLostOutcomesLeaveEachValueOnceAndInOrder() throws Exception {
        log.faultPeriod = 37;
        importAs("file", lines(500));
        assertThat(export()).isEqualTo(lines(500));
    }

    @Test
    void aStepThatAlwaysFailsEndsTheImport() throws Exception {
        importAs("file", lines(2));
        log.faultPeriod = 1;
        assertThatThrownBy(() -> importAs("file", lines(3))).hasMessageContainingAll("line 3", "had no room");
    }

    @Test
    void twoImportsAtOnceWriteEachValueOnce() throws Exception {
        List<ImportInput.Step> steps = stepsOf(lines(200).getBytes(UTF_8));
        List<Importer> both = new ArrayList<>(List.of(importerOf(steps, "file"), importerOf(steps, "file")));
        for (ImportInput.Step step : steps) {
            both.getFirst().add(step);
            both.getLast().add(step);
            both = step.line() % 30 == 0 ? both.reversed() : both;
        }
        both.getFirst().flush();
        both.getLast().flush();
        assertThat(export()).isEqualTo(lines(200));
    }

    @Test
    void anImportGoesOnUnderAnyNameButNotWithAChangedInput() throws Exception {
        importAs("file", lines(5));
        importAs("renamed", lines(8));
        importAs("file", lines(8));
        assertThatThrownBy(() -> importAs("file", lines(9).replace("v3", "w3"))).hasMessageContaining("has changed");
        assertThatThrownBy(() -> importAs("file", lines(9).replace("v0", "w0"))).hasMessageContaining("another value");
        assertThatThrownBy(() -> importAs("file", lines(7))).hasMessageContaining("cut off");
        assertThat(export()).isEqualTo(lines(8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BAR   | importing [######------------------] 25%, 5,000 values, 1,000/s
            LINES | importing 25%, 5,000 values, 1,000/s
            """)
    void onlyATerminalGetsABar(ProgressBar.Style style, String expected) {
        StringWriter err = new StringWriter();
        AtomicLong nowNanos = new AtomicLong();
        ProgressBar bar = new ProgressBar(new PrintWriter(err), style, nowNanos::get);
        bar.show("importing", 0, 0);
        nowNanos.set(5_000_000_000L);
        bar.show("importing", 5_000, 0.25);
        assertThat(err.toString().replaceAll("\u001b\\[(K|\\?7[lh])", "").strip()).isEqualTo(expected);
    }
}
