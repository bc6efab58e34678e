package io.synod.benchmarks.load;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.UUID;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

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
    /** The size of the last member without its digits, and of the closing brace. */
    private static final int END_BYTES = 12;
    private static final JsonFactory JSON = new JsonFactory();

    private final SplittableRandom random;
    private final ByteArrayOutputStream event = new ByteArrayOutputStream();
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
        event.reset();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), event)) {
            json.writeStartObject().writeStringProperty("id", new UUID(random.nextLong(), random.nextLong()).toString())
                    .writeStringProperty("type", oneOf(TYPES)).writeStringProperty("at", time())
                    .writeStringProperty("customer", name(2) + ' ' + name(3))
                    .writeNumberProperty("amount", amount(2_000)).writeStringProperty("currency", oneOf(CURRENCIES));
            items(json, bytes - END_BYTES);
            // Random digits fill the rest, because blanks would flatter a compressor.
            char[] trace = new char[bytes - END_BYTES - written(json)];
            for (int at = 0; at < trace.length; at++) {
                trace[at] = Character.forDigit(random.nextInt(16), 16);
            }
            json.writeName("trace").writeString(trace, 0, trace.length).writeEndObject();
        }
        return event.toByteArray();
    }

    private void items(JsonGenerator json, int end) {
        if (written(json) + ITEM_BYTES_MAX > end) {
            return;
        }
        json.writeArrayPropertyStart("items");
        do {
            json.writeStartObject().writeNumberProperty("sku", random.nextInt(10_000_000, 100_000_000))
                    .writeStringProperty("name", oneOf(WORDS) + ' ' + oneOf(WORDS))
                    .writeNumberProperty("quantity", random.nextInt(1, 6)).writeNumberProperty("price", amount(300))
                    .writeEndObject();
        } while (written(json) + ITEM_BYTES_MAX <= end);
        json.writeEndArray();
    }

    private int written(JsonGenerator json) {
        return event.size() + json.streamWriteOutputBuffered();
    }

    private String time() {
        millis += random.nextInt(40);
        if (millis / 1_000 != second) {
            second = millis / 1_000;
            secondText = Instant.ofEpochSecond(second).toString().replace('Z', '.');
        }
        return secondText + (millis / 100 % 10) + (millis / 10 % 10) + (millis % 10) + 'Z';
    }

    private String name(int syllables) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < syllables; i++) {
            name.append(oneOf(SYLLABLES));
        }
        name.setCharAt(0, Character.toUpperCase(name.charAt(0)));
        return name.toString();
    }

    private BigDecimal amount(int below) {
        return BigDecimal.valueOf(100L * random.nextInt(below) + 10L * random.nextInt(10) + random.nextInt(10), 2);
    }

    private String oneOf(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
