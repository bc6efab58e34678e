package io.synod.cli.log;

import io.synod.cli.remote.CatchUp;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.TimeGate;
import io.synod.internal.Failure;
import io.synod.internal.read.LogFeed;
import io.synod.internal.read.LogPages;
import io.synod.internal.read.learner.LearnerException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.response.ValuePage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Prints what the library reads from one learner at a time. When the learner gives nothing more, the printer asks it
 * for the reason over HTTP, because a WebSocket's close frame has room for only a part of a reason.
 */
final class LogPrinter implements LogFeed.Consumer {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
    private static final int BUSY = 429;
    private static final Bytes ERASED = Bytes.ofUtf8("(erased)");
    private static final String PAUSED = "delivers nothing for now: ";
    /** A learner that restarts may break a connection or two. After so many in a row, something else is wrong. */
    private static final int BREAKS_MAX = 5;
    /** A learner whose log ends before the read index gets so long to bring more. */
    private static final long SHORT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** Where printing ends. */
    enum End {
        /** After all that was acknowledged before the printer began (rule M11). */
        ACKNOWLEDGED,
        /** After all that the learner has delivered. */
        LOCAL,
        /** Nowhere: the printer waits for more. */
        NONE
    }

    /**
     * What the user chose.
     *
     * @param limit how many values to print at most
     */
    record Options(End end, long limit, ValueFormat format, ValueFilter filter) {

        boolean follow() {
            return end == End.NONE;
        }
    }

    /** A value that is to be printed. */
    record Value(long instance, int index, SessionId session, long number, Bytes bytes, long millis, Labels labels,
            boolean isErased) {}

    /** Reads while {@link #hasMore} says so. It is run again when another learner takes over. */
    interface Reading {
        void run() throws InterruptedException;
    }

    private final LearnerFeed source;
    private final Options options;
    private final PositionWriter lines;
    private final PrintWriter err;
    /** A new connection begins at a position, so its learner does not know the time at which printing begins. */
    private final @Nullable TimeGate gate;
    private Consumer<Value> sink = this::write;
    private long left;
    private SessionId session = new SessionId(0, 0);
    private long number;
    private long millis;
    private Labels labels = Labels.NONE;

    /** The last value for the sink. The limit splits no append, whose values share a session and a number. */
    private @Nullable Value last;

    private long readIndex;
    private boolean atEnd;
    /** Whether a value after the end that the user has chosen has come. */
    private boolean isPastFilter;
    private boolean hasToldOtherTimes;
    private boolean hasToldErased;
    /** When the learner has sent all that it had, if that was less than the read index and nothing has come since. */
    private @Nullable Long shortSinceNanos;
    private boolean answered;
    /**
     * Counts the connections that ended since the learner last sent something, and for which the learner gave no
     * reason.
     */
    private int breaks;
    private String told = "";

    LogPrinter(LearnerFeed source, Options options, PositionWriter lines, PrintWriter err) {
        this.source = source;
        this.options = options;
        this.left = options.limit;
        this.lines = lines;
        this.err = err;
        this.gate = TimeGate.at(source.feed().from());
    }

    /**
     * Prints until the end of the log, until the limit, or for ever.
     *
     * @throws CommandFailure if the learner lacks what was asked for, or if it fails and no other takes over
     */
    void run() throws IOException, InterruptedException {
        run(this::write, () -> {
            while (hasMore()) {
                read(WAIT_NANOS);
            }
        });
    }

    /** Runs the caller's own loop, which gets the values and decides when to {@link #write} them. */
    void run(Consumer<Value> values, Reading reading) throws IOException, InterruptedException {
        sink = values;
        while (true) {
            try {
                if (options.end == End.ACKNOWLEDGED && left > 0) {
                    catchUp();
                }
                // A learner that takes over before the first value may have retained another part of the log.
                tellIfIncomplete();
                print(reading);
                return;
            } catch (CommandFailure e) {
                boolean isOfLearner = e.status() == ExitStatus.UNREACHABLE || e.status() == ExitStatus.FAILED;
                if (!isOfLearner || !source.hasSuccessor()) {
                    throw e;
                }
                source.moveOn();
                atEnd = false;
                shortSinceNanos = null;
                breaks = 0;
                tell("takes over, since " + e.getMessage());
            }
        }
    }

    private void catchUp() {
        CatchUp outcome = CatchUp.at(source.learner());
        if (!outcome.isConfirmed()) {
            String name = source.learner().name();
            throw switch (outcome.answer().status()) {
                case 503 -> new CommandFailure(ExitStatus.FAILED, name + " " + outcome.doubt()
                        + ". 'synod tail --local' prints what a learner has, without a quorum");
                case 403 -> new CommandFailure(ExitStatus.REFUSED, name + ": " + outcome.answer().problem());
                default -> new CommandFailure(ExitStatus.FAILED, name + ": " + outcome.answer().problem());
            };
        }
        readIndex = outcome.readIndex();
    }

    /** Returns how many more values the limit allows. */
    long left() {
        return left;
    }

    /** Prints the newest values, the newest first. */
    void runBackwards(LogPages pages) throws IOException, InterruptedException {
        try {
            if (left > 0 && !pages.readBackwards(this::wantedBackwards, this).isComplete()) {
                tellIncomplete();
            }
            lines.flush();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (Failure e) {
            throw failureOf(e);
        }
    }

    /** A filter may leave out most values of a page, and small pages would then cost a round trip for each. */
    private long wantedBackwards() {
        return left == 0 || options.filter.headers().selectsAll() ? left : Long.MAX_VALUE;
    }

    /**
     * Says so if the read is to begin with values that retention has dropped, since a part of the log must not be taken
     * for the whole (rule T10). A read from a position fails instead.
     */
    private void tellIfIncomplete() {
        String from = source.feed().from();
        if (from.equals("earliest") || TimeGate.at(from) != null) {
            ValuePage page = pageAt(from);
            if (page != null && !page.complete()) {
                tellIncomplete();
            }
            tellOtherTimes(page != null && page.otherTimes() != null);
        }
        if (options.filter.end().isTime()) {
            ValuePage page = pageAt(options.filter.endTime());
            tellOtherTimes(page != null && page.otherTimes() != null);
        }
    }

    private @Nullable ValuePage pageAt(String from) {
        try {
            return source.learner().getLocal(firstValueAt(from), ANSWER_MAX).ifOk(ValuePage.class);
        } catch (IOException e) {
            throw source.learner().unreachable(e);
        }
    }

    private void tellOtherTimes(boolean areMet) {
        if (areMet && !hasToldOtherTimes) {
            hasToldOtherTimes = true;
            tell(ValueFilter.OTHER_TIMES);
        }
    }

    private String firstValueAt(String from) {
        return ValueFilter.firstValueAt(from, source.streams());
    }

    private CommandFailure failureOf(Failure cause) {
        return new CommandFailure(switch (cause) {
            case Failure.LogGone _ -> ExitStatus.GONE;
            case Failure.Denied _ -> ExitStatus.REFUSED;
            default -> ExitStatus.FAILED;
        }, source.learner().name() + ": " + cause.getMessage(), cause);
    }

    private void tellIncomplete() {
        tell("has dropped the beginning of the log, so earlier values may be missing");
    }

    boolean hasMore() {
        return left > 0 && !isPastFilter && (options.follow() || !atEnd);
    }

    void read(long waitNanos) throws InterruptedException {
        if (source.feed().read(waitNanos, this)) {
            answered = true;
            breaks = 0;
            told = told.startsWith(PAUSED) ? told : "";
            flush();
        } else if (source.isOutrun() && source.hasSuccessor()) {
            throw new CommandFailure(ExitStatus.UNREACHABLE,
                    source.learner().name() + " brings nothing, while other learners go on");
        } else if (shortSinceNanos != null && System.nanoTime() - shortSinceNanos > SHORT_NANOS_MAX) {
            throw new CommandFailure(ExitStatus.FAILED, source.learner().name() + " has nothing from "
                    + source.feed().from() + " on, but the log reaches instance " + readIndex);
        }
    }

    void flush() {
        try {
            lines.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns where a later run would read on; null if no learner has answered. */
    @Nullable
    LogPosition next() {
        return left == 0 && last != null ? new LogPosition(last.instance, last.index + 1) : source.feed().next();
    }

    private void print(Reading reading) throws IOException, InterruptedException {
        try {
            reading.run();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (Failure e) {
            throw e instanceof Failure.Fenced ? e : failureOf(e);
        }
        if (left > 0 && !isPastFilter) {
            // The end of a learner that has stopped is not the end of the log.
            askWhyNothingComes();
        }
    }

    @Override
    public void origin(SessionId submittedIn, long firstNumber) {
        session = submittedIn;
        number = firstNumber;
    }

    @Override
    public void time(long ofInstance) {
        millis = ofInstance;
    }

    @Override
    public void labeled(long instance, int index, LabeledValue value) {
        labels = value.labels();
        print(instance, index, value.value(), value.isErased());
        labels = Labels.NONE;
    }

    @Override
    public void value(long instance, int index, ByteBuffer bytes) {
        print(instance, index, Bytes.read(bytes, bytes.remaining()), false);
    }

    private void print(long instance, int index, Bytes value, boolean isErased) {
        shortSinceNanos = null;
        boolean isEarly = gate != null && !gate.admits(millis);
        isPastFilter |= options.filter.end().isBefore(instance, millis);
        if (!isEarly && !isPastFilter && isSelected(isErased)
                && (left > 0 || last != null && number == last.number && session.equals(last.session))) {
            left = Math.max(0, left - 1);
            told = "";
            last = new Value(instance, index, session, number, value, millis, labels, isErased);
            sink.accept(last);
        }
        number++;
    }

    private boolean isSelected(boolean isErased) {
        tellOtherTimes((gate != null || options.filter.end().isTime())
                && labels.headers().containsKey(Labels.ORIGINAL_TIME));
        boolean isSelected = options.filter.headers().selects(labels);
        if (isErased && !isSelected && !hasToldErased) {
            hasToldErased = true;
            tell("has erased values here, which have no headers any more, and are left out");
        }
        return isSelected;
    }

    void write(Value value) {
        long instance = value.instance;
        int index = value.index;
        Bytes shown = value.isErased ? ERASED : value.bytes;
        try {
            switch (options.format) {
                case TEXT -> lines.write(instance, index, shown);
                case LONG -> lines.writeLong(instance, index, shown, value.millis, value.labels);
                case JSON -> lines.writeJson(instance, index, value.session, value.number, value.bytes, value.millis,
                        value.labels, value.isErased);
                case RAW -> {
                    if (value.isErased) {
                        // An empty line would be taken for an empty value.
                        err.println("synod: the value at " + instance + ":" + index + " was erased, and is left out");
                    } else {
                        lines.writeLine(value.bytes);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void complete(long next) {
        // A learner that has restarted, or another one behind the same address, may have less than was confirmed.
        atEnd = next > readIndex;
        isPastFilter |= next > options.filter.end().instance() || hasLogPassedEnd(next);
        shortSinceNanos = atEnd ? null : System.nanoTime();
    }

    /** The followed streams may get no further value whose time would show the end, so the learner is asked. */
    private boolean hasLogPassedEnd(long next) {
        if (!options.follow() || System.currentTimeMillis() <= options.filter.end().millis()) {
            return false;
        }
        ValuePage page = source.learner()
                .tryGet(firstValueAt(Long.toString(next)) + "&to=" + options.filter.endTime(), ANSWER_MAX)
                .ifOk(ValuePage.class);
        // A linearizable page reaches at least as far as this feed, unless the end cuts it short.
        return page != null && page.lastInstance() < next - 1;
    }

    @Override
    public void disconnected(LearnerException why) {
        if (why.isLoss()) {
            throw new Failure.LogGone(why.reason());
        }
        if (askWhyNothingComes() || ++breaks < BREAKS_MAX) {
            return;
        }
        if (!options.follow() || source.hasSuccessor()) {
            throw new CommandFailure(ExitStatus.FAILED, source.learner().name() + " cannot be read: " + why.reason());
        }
        tell("cannot be read; trying again: " + why.reason());
    }

    /** The token's file may be missing for a moment while it is replaced. */
    @Override
    public void tokenUnreadable(IOException why) {
        if (!options.follow() || !answered) {
            LogFeed.Consumer.super.tokenUnreadable(why);
        }
        tell("cannot be asked without the token; trying again: " + why.getMessage());
    }

    /**
     * Throws if reading cannot go on, and tells the user if it can go on later. Returns false if the learner knows of
     * no hindrance.
     */
    private boolean askWhyNothingComes() {
        JsonCalls learner = source.learner();
        LogFeed feed = source.feed();
        JsonCalls.Response answer;
        try {
            answer = learner.getLocal(firstValueAt(feed.from()) + (feed.log().isKnown() ? "&log=" + feed.log() : ""),
                    ANSWER_MAX);
        } catch (IOException e) {
            if (!options.follow() || !answered || source.hasSuccessor()) {
                throw learner.unreachable(e);
            }
            tell("does not answer; trying again" + (learner.isByUrl() ? ": " + e.getMessage() : ""));
            return true;
        }
        answered = true;
        if (answer.status() == BUSY) {
            return false;
        }
        ValuePage page = answer.as(ValuePage.class);
        if (!answer.isOk() || page.next().isEmpty()) {
            throw new CommandFailure(switch (answer.status()) {
                case 400 -> ExitStatus.USAGE;
                case 403 -> ExitStatus.REFUSED;
                case 410 ->
                        answer.body().has("elsewhere") && source.hasSuccessor() ? ExitStatus.FAILED : ExitStatus.GONE;
                default -> ExitStatus.FAILED;
            }, learner.name() + ": " + answer.problem());
        }
        if (page.stopped() != null && page.values().isEmpty()) {
            throw new CommandFailure(ExitStatus.FAILED,
                    learner.name() + " delivers nothing more: " + page.stopped());
        }
        boolean paused = page.paused() != null && page.values().isEmpty();
        if (paused && options.follow() && source.hasDeliveringSuccessor()) {
            throw new CommandFailure(ExitStatus.FAILED,
                    learner.name() + " " + PAUSED + page.paused());
        } else if (paused) {
            tell(PAUSED + page.paused());
        } else if (told.startsWith(PAUSED)) {
            told = "";
        }
        return paused;
    }

    /** Says something about the learner, unless the same was said last and has held since. */
    private void tell(String news) {
        if (!news.equals(told)) {
            told = news;
            err.println("synod: " + source.learner().name() + " " + news);
        }
    }
}
