package io.synod.cli.log;

import io.synod.cli.shared.TextTable;
import io.synod.response.ConsumerFailure;
import io.synod.response.ConsumerOwnership;
import io.synod.response.ConsumerStatus;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Prints consumers as text. Names and errors come from applications, so their control characters are escaped. */
final class ConsumerPrinter {

    /** A row of a table has only so many code points of an error. */
    private static final int ERROR_LENGTH_MAX = 100;

    private ConsumerPrinter() {}

    static void list(List<ConsumerStatus> consumers, PrintWriter out) {
        if (consumers.isEmpty()) {
            out.println("the log has no consumer");
            return;
        }
        TextTable table = new TextTable("CONSUMER", "POSITION", "BEHIND", "RETENTION", "MOVED", "STATE", "PARKED",
                "OWNER", "LAST ERROR");
        for (ConsumerStatus one : consumers) {
            ConsumerFailure failure = one.failure();
            table.row(shown(one.name()), one.position(), Objects.requireNonNullElse(one.valuesBehind(), "?"),
                    one.retained() ? Math.round(100 * one.retentionUsed()) + "%" : "passed", shown(one.movedAt()),
                    shown(one.state()).toLowerCase(Locale.ROOT), Objects.requireNonNullElse(one.parked(), 0),
                    shown(one.owner()), failure == null ? "-"
                            : shortened((failure.position() == null ? "" : "at " + failure.position() + " ")
                                    + errorOf(failure)));
        }
        table.print(out);
    }

    static void show(ConsumerOwnership consumer, PrintWriter out) {
        TextTable facts = new TextTable("consumer", shown(consumer.name()));
        facts.row("position", Objects.toString(consumer.position(), "earliest"));
        facts.row("owner", shown(consumer.owner()));
        facts.row("epoch", consumer.epoch());
        if (consumer.skipped() != null) {
            facts.row("last skipped", consumer.skipped());
        }
        ConsumerFailure failure = consumer.failure();
        if (failure != null) {
            facts.row(failure.stuck() ? "stuck since" : "last failed", shown(failure.since()));
            facts.row("  value", shown(failure.position()));
            facts.row("  stream", shown(failure.stream()));
            facts.row("  attempts", failure.attempts());
            facts.row("  error", errorOf(failure));
        }
        facts.print(out);
        if (!consumer.parked().isEmpty()) {
            TextTable parked = new TextTable("PARKED", "STREAM", "SINCE", "ATTEMPTS", "RETRY", "ERROR");
            consumer.parked().forEach(one -> parked.row(one.position(), shown(one.stream()), shown(one.parkedAt()),
                    one.attempts(), one.due() ? "due" : "no", errorOf(one.error(), one.message())));
            out.println();
            parked.print(out);
        }
    }

    private static String errorOf(ConsumerFailure failure) {
        return errorOf(failure.hung() ? "the handler did not return" : failure.error(), failure.message());
    }

    private static String errorOf(@Nullable String type, @Nullable String message) {
        return shown(type) + (message == null ? "" : ": " + shown(message));
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= ERROR_LENGTH_MAX ? text
                : text.substring(0, text.offsetByCodePoints(0, ERROR_LENGTH_MAX)) + "...";
    }

    private static String shown(@Nullable Object text) {
        return text == null ? "-" : ControlCharacters.escape(text.toString());
    }
}
