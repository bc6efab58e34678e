package io.synod.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.transfer.Undecided.Decision;
import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.ReadResult;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what an import says and leaves behind when it does not end well. */
class ImportRunTests {

    private static final String SALE = "{\"time\":\"2026-12-24T08:05:00Z\",\"value\":\"coffee\"}\n";

    private final TransferTests.Log log = new TransferTests.Log();
    private final Set<String> listedErasures = new HashSet<>();
    private final Set<String> erased = new HashSet<>();
    private final Set<String> cut = new HashSet<>();
    private String unanswered = "";
    private boolean isSeparate;
    private Decision inDoubt = Decision.REFUSE;

    private Stream<AtomicAppend.Value> values() {
        return log.appends.stream().flatMap(append -> append.decodedValues().stream());
    }

    private ReadResult read(List<String> streams, LogFeed.Consumer consumer) {
        if (streams.contains(unanswered)) {
            throw new Failure("no learner answers", new ConnectException());
        }
        values().filter(value -> value.labels().streams().containsAll(streams)).forEach(value -> consumer.labeled(2, 0,
                Objects.requireNonNull(LabeledValue.of(value.labels().attachTo(value.bytes())))));
        boolean isComplete = streams.isEmpty() ? cut.isEmpty() : Collections.disjoint(streams, cut);
        return new ReadResult(LogId.UNKNOWN, new LogPosition(3, 0), 3, isComplete,
                !Collections.disjoint(streams, erased), false, 0);
    }

    private void drop(String stream) {
        log.appends.removeIf(
                append -> append.decodedValues().stream().anyMatch(value -> value.labels().streams().contains(stream)));
    }

    private void importAndErase() throws Exception {
        run("dump", rows(1, 2, 3, 4));
        erased.add("b-3");
        drop("b-3");
    }

    private static String rows(int... ids) {
        return IntStream.of(ids)
                .mapToObj(id -> "{'headers':{'id':" + id + "},'streams':['b-" + id + "'],'value':" + id + "}\n")
                .collect(Collectors.joining()).replace('\'', '"');
    }

    private static ImportInput inputOf(String lines) {
        return new ImportInput(new ByteArrayInputStream(lines.getBytes(UTF_8)), 8_192);
    }

    private ImportRun prepare(String name, Supplier<String> lines) throws Exception {
        ImportInput.Step first = Objects.requireNonNull(inputOf(lines.get()).next());
        Importer importer = new Importer(log, ImportRecord.of(isSeparate ? name : "", first.values()), name,
                (_, _) -> {});
        ImportChecks checks = new ImportChecks(List.of(), () -> new HeldValues(this::read, listedErasures), 0,
                new ImportComparison.Choice(isSeparate, inDoubt),
                new ProgressBar(new PrintWriter(Writer.nullWriter()), ProgressBar.Style.NONE, () -> 0));
        return new ImportRun(importer, checks, () -> inputOf(lines.get()));
    }

    private String run(String name, String lines) throws Exception {
        return prepare(name, () -> lines).complete();
    }

    private String written() {
        return values().map(value -> value.bytes().utf8()).collect(Collectors.joining(" "));
    }

    /** Returns the question of an import and of its dry run, neither of which may change the log. */
    private String question(String name, String lines) {
        int before = log.appends.size();
        String question = failure(ExitStatus.REFUSED, () -> run(name, lines));
        assertThat(failure(ExitStatus.REFUSED, () -> prepare(name, () -> lines).rehearse())).isEqualTo(question);
        assertThat(log.appends).hasSize(before);
        assertThat(question).contains("nothing was written", "--in-doubt skip", "--in-doubt write");
        return question;
    }

    private static String failure(ExitStatus status, ThrowingCallable call) {
        CommandFailure failure = assertThatExceptionOfType(CommandFailure.class).isThrownBy(call).actual();
        assertThat(failure.status()).isEqualTo(status);
        return String.valueOf(failure.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"SKIP, 1 2 4 5 6, left out by --in-doubt skip: 1 value",
            "WRITE, 1 2 4 5 3 6, added by --in-doubt write: 1 value"})
    void anErasedEventComesBackOnlyByADecision(Decision decision, String expected, String note) throws Exception {
        importAndErase();
        String delta = rows(4, 5) + "\n" + rows(3, 6);
        assertThat(question("delta", delta)).contains("  line 4: a stream has had an erasure, such as b-3");
        inDoubt = decision;
        assertThat(run("delta", delta)).contains(note, "already in the log: 1 value");
        assertThat(written()).isEqualTo(expected);
    }

    @Test
    void aNameDoesNotBringAnErasedEventBack() throws Exception {
        importAndErase();
        isSeparate = true;
        assertThat(question("move", rows(2, 3, 4))).contains("line 2: a stream").doesNotContain("line 1", "line 3");
    }

    @Test
    void anErasureCountsUnderAnyStreamOfALineButNotForItsNeighbours() throws Exception {
        erased.addAll(Set.of("all", "b-1"));
        run("others", rows(2).replace("[", "[\"all\","));
        assertThat(question("same", rows(1).replace("[", "[\"all\","))).contains("line 1: a stream");
        listedErasures.add("b-1");
        assertThat(question("wider", rows(1).replace("[", "[\"a-new-one\","))).contains("such as b-1");
    }

    @ParameterizedTest
    @CsvSource({"SKIP, 1 coffee 2", "WRITE, 1 coffee 2 coffee"})
    void anEqualSaleWithoutAnIdNeedsADecision(Decision decision, String expected) throws Exception {
        run("till-1", rows(1) + SALE);
        assertThat(question("till-2", rows(2) + SALE)).contains("line 2: no header \"id\", and the log has an equal");
        inDoubt = decision;
        run("till-2", rows(2) + SALE);
        assertThat(written()).isEqualTo(expected);
    }

    @Test
    void equalLinesOfOneInputAreAllWrittenAlsoAfterAnInterruption() throws Exception {
        run("till", SALE.repeat(2));
        run("till", SALE.repeat(4));
        assertThat(values()).hasSize(4);
    }

    @Test
    void anotherFileThatBeginsWithTheSameSalesIsNoContinuation() throws Exception {
        run("till-1", SALE.repeat(2));
        assertThat(question("till-2", SALE.repeat(3))).contains("lines 1-2: no header", "--name NAME");
        inDoubt = Decision.WRITE;
        question("till-2", SALE.repeat(3));
        isSeparate = true;
        run("till-2", SALE.repeat(3));
        assertThat(values()).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "event-id"})
    void anIdPassesALineOverOnlyWithTheSameContent(String header) throws Exception {
        run("monday", rows(1, 2).replace("id", header));
        String tuesday = rows(2, 3).replace("id", header);
        assertThat(question("tuesday", tuesday.replace("value\":2", "value\":9"))).contains("line 1: the log has the");
        run("tuesday", tuesday);
        run("another table", rows(2).replace("id", header).replace("b-2", "c"));
        assertThat(written()).isEqualTo("1 2 3 2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, HeldValues.SINGLE_READS_MAX})
    void onlyAStreamThatRetentionHasCutIsInDoubt(int others) throws Exception {
        run("dump", rows(1, 2));
        drop("b-1");
        cut.add("b-1");
        String before = rows(IntStream.range(10, 11 + others).toArray());
        assertThat(question("delta", before + rows(1, 2)).lines().filter(line -> line.startsWith("  ")))
                .singleElement().asString().startsWith("  line " + (others + 2) + ": retention has dropped");
    }

    @Test
    void whatAnotherRunOfTheImportWritesMeanwhileIsNoDoubt() throws Exception {
        ImportRun late = prepare("till", () -> SALE.repeat(3));
        run("till", SALE.repeat(2));
        late.complete();
        assertThat(values()).hasSize(3);
    }

    @Test
    void linesThatAFileGainsAfterTheCheckAreNotWritten() throws Exception {
        importAndErase();
        Iterator<String> versions = List.of(rows(5), rows(5), rows(5, 3)).iterator();
        prepare("delta", versions::next).complete();
        assertThat(written()).isEqualTo("1 2 4 5");
    }

    @Test
    void aPipeCanBeReadAgainAndLeavesNoFile(@TempDir Path folder) throws IOException {
        byte[] bytes = rows(IntStream.range(0, 1_000).toArray()).getBytes(UTF_8);
        try (ImportSource source = ImportSource.keeping(new ByteArrayInputStream(bytes), folder)) {
            assertThat(source.fromTheStart().readNBytes(7)).hasSize(7);
            assertThat(source.fromTheStart().readAllBytes()).isEqualTo(bytes);
            assertThat(source.fromTheStart().readAllBytes()).isEqualTo(bytes);
            assertThat(folder).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAdviceFinishesADumpWithoutTheErasedStream(boolean isLonger) throws Exception {
        importAndErase();
        String dump = isLonger ? rows(1, 2, 4, 5, 6) : rows(1, 2, 4);
        String message = failure(ExitStatus.REFUSED, () -> run("dump", dump));
        assertThat(message).doesNotContain("--name", "goes on after");
        Pattern.compile("synod consumers delete (.+)").matcher(message).results()
                .forEach(command -> log.consumers.remove(command.group(1)));
        run("dump", dump);
        assertThat(values().map(value -> value.bytes().utf8()).collect(Collectors.joining()))
                .isEqualTo(isLonger ? "12456" : "124");
    }

    @Test
    void aRefusedInputLeavesNoName() throws Exception {
        run("k1", rows(1, 2, 3));
        Map<String, LogPosition> before = Map.copyOf(log.consumers);
        failure(ExitStatus.REFUSED, () -> run("k2", rows(1, 3)));
        failure(ExitStatus.REFUSED, () -> run("k2", rows(1, 3, 4, 5)));
        assertThat(log.consumers).isEqualTo(before);
        isSeparate = true;
        run("k2", rows(1, 3));
        assertThat(values()).hasSize(5);
    }

    @Test
    void aSilentLearnerEndsTheImportWithAHint() {
        unanswered = "b-5";
        assertThat(failure(ExitStatus.UNREACHABLE, () -> run("dump", rows(1, 2, 3, 4, 5))))
                .contains("no learner answers", "the same command goes on");
    }

    @Test
    void valuesThatRetentionHasDroppedAreGone() throws Exception {
        run("dump", rows(1, 2, 3));
        drop("b-1");
        cut.add("b-1");
        assertThat(failure(ExitStatus.GONE, () -> run("dump", rows(1, 2, 3, 4)))).contains("3 of the input's 4");
    }
}
