package io.synod.cluster.property;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type of a property's value, together with its allowed range. Each type accepts the same spellings of a value as
 * Spring Boot does.
 *
 * @param <T> the Java type of the values
 */
public sealed interface ValueType<T> {

    /**
     * Reads a value.
     *
     * @param name the property's name, for the exception
     * @throws ConfigurationException if the text is not a value of this type, or the value is out of bounds
     */
    T parse(String name, String text);

    /** Any text, including the empty text. */
    record Text() implements ValueType<String> {
        @Override
        public String parse(String name, String text) {
            return text;
        }
    }

    /** A list, written on one line with commas, or as one property for each element. */
    record TextList() implements ValueType<List<String>> {
        @Override
        public List<String> parse(String name, String text) {
            return text.isBlank() ? List.of() : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        }
    }

    /** True or false. */
    record Flag() implements ValueType<Boolean> {
        @Override
        public Boolean parse(String name, String text) {
            return switch (text.strip().toLowerCase(Locale.ROOT)) {
                case "true", "yes", "on", "1" -> true;
                case "false", "no", "off", "0" -> false;
                default -> throw new ConfigurationException(name, text, "must be true or false");
            };
        }
    }

    /** One of the constants of an enum, in upper or lower case. */
    record Choice<E extends Enum<E>>(Class<E> constants) implements ValueType<E> {
        @Override
        public E parse(String name, String text) {
            for (E constant : constants.getEnumConstants()) {
                if (PropertyNames.letters(constant.name()).equals(PropertyNames.letters(text))) {
                    return constant;
                }
            }
            throw new ConfigurationException(name, text, "must be one of " + String.join(", ", names()));
        }

        /** Returns the constants as users write them. */
        public List<String> names() {
            return Arrays.stream(constants.getEnumConstants()).map(each -> each.name().toLowerCase(Locale.ROOT))
                    .toList();
        }
    }

    /** A 32-bit whole number from {@code min} to {@code max}. */
    record Whole(int min, int max) implements ValueType<Integer> {

        /**
         * Accepts any number. It is for properties whose bounds depend on other properties and are checked elsewhere.
         */
        public static final Whole ANY = new Whole(Integer.MIN_VALUE, Integer.MAX_VALUE);

        @Override
        public Integer parse(String name, String text) {
            return (int) Ranges.within(name, whole(name, text), min, max);
        }
    }

    /** A 64-bit whole number that is at least {@code min}. */
    record Count(long min) implements ValueType<Long> {
        @Override
        public Long parse(String name, String text) {
            return Ranges.atLeast(name, whole(name, text), min);
        }
    }

    /**
     * A number of bytes from {@code min} to {@code max}. A kilobyte has 1,024 bytes, and a number without a unit means
     * bytes.
     */
    record Size(long min, long max) implements ValueType<Long> {

        /** Each unit is 1,024 times the one before it. */
        public static final List<String> UNITS = List.of("B", "KB", "MB", "GB", "TB");

        private static final Pattern TEXT = Pattern.compile("([+-]?\\d+)([KMGT]?B)?");

        @Override
        public Long parse(String name, String text) {
            Matcher size = TEXT.matcher(text.replaceAll("\\s", "").toUpperCase(Locale.ROOT));
            try {
                if (size.matches()) {
                    int unit = size.group(2) == null ? 0 : UNITS.indexOf(size.group(2));
                    return Ranges.bytes(name, Math.multiplyExact(Long.parseLong(size.group(1)), 1L << 10 * unit), min,
                            max);
                }
            } catch (NumberFormatException | ArithmeticException ignored) {
                // A number that is too large for 64 bits is refused below.
            }
            throw new ConfigurationException(name, text, "must be a size, such as 1MB or 65536B");
        }
    }

    /**
     * A duration above 0. If {@code zeroAllowed} is set, 0 is accepted too. A number without a unit means milliseconds.
     */
    record Time(boolean zeroAllowed) implements ValueType<Duration> {

        private static final Pattern TEXT = Pattern.compile("([+-]?\\d+)(ns|us|ms|s|m|h|d|)");
        private static final Map<String, ChronoUnit> UNITS = Map.of("ns", ChronoUnit.NANOS, "us", ChronoUnit.MICROS,
                "ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES,
                "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

        @Override
        public Duration parse(String name, String text) {
            Duration time;
            try {
                Matcher simple = TEXT.matcher(text.strip().toLowerCase(Locale.ROOT));
                time = simple.matches()
                        ? Duration.of(Long.parseLong(simple.group(1)),
                                UNITS.getOrDefault(simple.group(2), ChronoUnit.MILLIS))
                        : Duration.parse(text.strip());
            } catch (DateTimeException | NumberFormatException | ArithmeticException ignored) {
                throw new ConfigurationException(name, text, "must be a time, such as 50ms or 3s");
            }
            if (zeroAllowed && time.isNegative()) {
                throw new ConfigurationException(name, text, "must be a time such as 5s, or 0 for never");
            }
            return zeroAllowed ? time : Ranges.positive(name, time);
        }
    }

    /**
     * A limit that can be switched off with the word "unlimited". Parsing that word gives the component
     * {@code unlimited}, a value too large ever to be reached. Any other text is parsed by {@code limited}.
     */
    record Limit<T>(ValueType<T> limited, T unlimited) implements ValueType<T> {
        @Override
        public T parse(String name, String text) {
            return text.strip().equalsIgnoreCase("unlimited") ? unlimited : limited.parse(name, text);
        }
    }

    /**
     * Parses a whole number. The number may be written with a fractional part of zero, because YAML turns {@code 1e6}
     * into {@code 1000000.0}.
     */
    private static long whole(String name, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException notPlain) {
            // Plain digits are tried first, because the other spellings need regular expressions and BigDecimal. Using
            // those for every number would take 5% of an embedded node's startup time.
            return wholeInOtherSpelling(name, text);
        }
    }

    private static long wholeInOtherSpelling(String name, String text) {
        String digits = text.replaceAll("\\s", "");
        try {
            return digits.matches("-?(0[xX]|#).*") ? Long.decode(digits) : new BigDecimal(digits).longValueExact();
        } catch (NumberFormatException | ArithmeticException ignored) {
            throw new ConfigurationException(name, text, "must be a whole number");
        }
    }
}
