package io.synod.cli.transfer;

import io.synod.cli.log.ControlCharacters;
import io.synod.protocol.Bytes;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Checks all lines of an input, and shows its first values as a reader of the log would get them. */
final class DryRun {

    private static final int SHOWN_VALUES = 5;
    private static final int SHOWN_CHARS_MAX = 1_000;

    private DryRun() {}

    /** @throws ImportInput.BadLineException at the first line that cannot be imported */
    static void check(ImportInput input, Consumer<String> out, ProgressBar bar) throws IOException {
        int shown = 0;
        for (ImportInput.Step step = input.next(); step != null; step = input.next()) {
            for (int i = 0; i < step.values().size() && shown < SHOWN_VALUES; i++) {
                Bytes stored = new AtomicAppend(false, step.values(), List.of(), List.of()).value(i);
                shown++;
                show(shown, Objects.requireNonNull(LabeledValue.of(stored)),
                        line -> out.accept(ControlCharacters.escape(line)));
            }
            if (shown == SHOWN_VALUES) {
                bar.show("checking", input.values(), ProgressBar.UNKNOWN);
            }
        }
        input.warnings().forEach(bar::line);
        bar.line("the input has " + ProgressBar.count(input.values())
                + (input.erased() == 0 ? "" : ", besides " + input.erased() + " erased,")
                + " and no bad line; nothing was written");
    }

    private static void show(int number, LabeledValue stored, Consumer<String> out) {
        Bytes value = stored.value();
        boolean isText = Bytes.ofUtf8(value.utf8()).equals(value);
        String text = isText ? value.utf8() : Base64.getEncoder().encodeToString(value.toByteArray());
        out.accept("value " + number + (isText ? ": " : ", binary, in base64: ")
                + (text.length() <= SHOWN_CHARS_MAX ? text
                        : text.substring(0, SHOWN_CHARS_MAX) + "... (" + value.length() + " bytes)"));
        stored.labels().streams().forEach(stream -> out.accept("  stream " + stream));
        stored.labels().headers().forEach((name, header) -> out.accept("  header " + name + ": " + header));
    }
}
