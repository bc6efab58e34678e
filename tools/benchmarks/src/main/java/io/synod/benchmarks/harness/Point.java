package io.synod.benchmarks.harness;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/**
 * The shape of a load, written as {@code 100x64}.
 *
 * @param outstanding how many operations are kept under way
 * @param valueBytes the size of a value
 */
public record Point(int outstanding, int valueBytes) {

    /** The load that warms a cluster soonest. */
    public static final Point BUSY = of(1_000);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,7})x(\\d{1,7})");
    private static final int OUTSTANDING_MAX = 16_384;
    private static final int VALUE_BYTES_MAX = 1 << 20;

    /** Returns a point with the usual values of 64 bytes. */
    public static Point of(int outstanding) {
        return new Point(outstanding, 64);
    }

    /** Reads a point from the command line. A value has room for a time stamp at least. */
    public static Point parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (matcher.matches()) {
            Point point = new Point(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
            if (point.outstanding >= 1 && point.outstanding <= OUTSTANDING_MAX && point.valueBytes >= Long.BYTES
                    && point.valueBytes <= VALUE_BYTES_MAX) {
                return point;
            }
        }
        throw new TypeConversionException("no such point: " + text + " (1 to " + OUTSTANDING_MAX + " outstanding, x, "
                + Long.BYTES + " to " + VALUE_BYTES_MAX + " bytes, as in 100x64)");
    }

    @Override
    public String toString() {
        return outstanding + "x" + valueBytes;
    }
}
