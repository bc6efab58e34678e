package io.synod.benchmarks.load;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Generates the events of a shop as JSON. Keys and words recur as they do in real events, while ids, times and amounts
 * are new in each event, so that no two events are equal. The same seed gives the same events. For one thread.
 */
public final class JsonEvents {

    /** The least size that {@link #next(int)} takes. */
    public static final int BYTES_MIN = 200;

    private static final String[] TYPES = {"OrderPlaced", "OrderPaid", "OrderShipped", "OrderReturned", "CartChanged",
            "RefundIssued", "InvoiceSent", "PaymentFailed"};
    private static final String[] CURRENCIES = {"EUR", "EUR", "USD", "USD", "GBP", "CHF", "SEK", "JPY"};
    private static final String[] SYLLABLES = ("an ber ca del e fi gor ha in jo ka li mar no o pe qui ro sa ten u va"
            + " wil xi ya zo son man ri ta el mi").split(" ", -1);
    private static final String[] WORDS = ("blue red green black white small large light steel oak cotton glass lamp"
            + " chair table shirt cable mug shelf towel knife case desk boot clock frame pan brush set pack mini pro")
            .split(" ", -1);
    private static final int ITEM_BYTES_MAX = 90;
    private static final String BEFORE_TRACE = ",\"trace\":\"";

    private final SplittableRandom random;
    private final StringBuilder text = new StringBuilder();
    private long millis = 1_750_000_000_000L;
    private long second;
    private String secondText = "";

    public JsonEvents(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns an event of 200 to 600 bytes. */
    public byte[] next() {
        return next(random.nextInt(BYTES_MIN, 601));
    }

    /** Returns an event of exactly this size, at least {@link #BYTES_MIN}. A larger event has more items. */
    public byte[] next(int bytes) {
        if (bytes < BYTES_MIN) {
            throw new IllegalArgumentException("A JSON event has at least " + BYTES_MIN + " bytes, not " + bytes);
        }
        text.setLength(0);
        text.append("{\"id\":\"").append(new UUID(random.nextLong(), random.nextLong()));
        text.append("\",\"type\":\"").append(oneOf(TYPES)).append("\",\"at\":\"");
        time();
        text.append("\",\"customer\":\"");
        name(2);
        text.append(' ');
        name(3);
        text.append("\",\"amount\":");
        amount(2_000);
        text.append(",\"currency\":\"").append(oneOf(CURRENCIES)).append('"');
        items(bytes - BEFORE_TRACE.length() - 2);
        text.append(BEFORE_TRACE);
        // Random digits fill the rest, because blanks would flatter a compressor.
        byte[] event = Arrays.copyOf(text.toString().getBytes(StandardCharsets.ISO_8859_1), bytes);
        for (int at = text.length(); at < bytes - 2; at++) {
            event[at] = (byte) "0123456789abcdef".charAt(random.nextInt(16));
        }
        event[bytes - 2] = '"';
        event[bytes - 1] = '}';
        return event;
    }

    private void items(int end) {
        boolean any = false;
        while (text.length() + ITEM_BYTES_MAX <= end) {
            text.append(any ? "," : ",\"items\":[").append("{\"sku\":").append(random.nextInt(10_000_000, 100_000_000));
            text.append(",\"name\":\"").append(oneOf(WORDS)).append(' ').append(oneOf(WORDS));
            text.append("\",\"quantity\":").append(random.nextInt(1, 6)).append(",\"price\":");
            amount(300);
            text.append('}');
            any = true;
        }
        if (any) {
            text.append(']');
        }
    }

    private void time() {
        millis += random.nextInt(40);
        if (millis / 1_000 != second) {
            second = millis / 1_000;
            secondText = Instant.ofEpochSecond(second).toString().replace('Z', '.');
        }
        text.append(secondText).append(millis / 100 % 10).append(millis / 10 % 10).append(millis % 10).append('Z');
    }

    private void name(int syllables) {
        int first = text.length();
        for (int i = 0; i < syllables; i++) {
            text.append(oneOf(SYLLABLES));
        }
        text.setCharAt(first, Character.toUpperCase(text.charAt(first)));
    }

    private void amount(int below) {
        text.append(random.nextInt(below)).append('.').append(random.nextInt(10)).append(random.nextInt(10));
    }

    private String oneOf(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
