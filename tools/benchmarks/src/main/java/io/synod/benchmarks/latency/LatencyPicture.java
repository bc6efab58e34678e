package io.synod.benchmarks.latency;

import static io.synod.benchmarks.latency.LatencyResults.format;

import java.math.BigDecimal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Draws p99 and p99.9 against the offered rate, as an SVG picture that needs no other file. The picture follows the
 * reader's light or dark theme. It has its own background, because the page around it may have the other theme.
 */
public final class LatencyPicture {

    private static final int WIDTH = 880;
    private static final int HEIGHT = 450;
    private static final int MARGIN = 20;
    private static final int TOP = 116;
    private static final int BOTTOM = 376;
    private static final int PANEL_WIDTH = 350;
    private static final int LEFT_PANEL = 76;
    private static final int RIGHT_PANEL = 510;
    /** The highest rate lies so far inside its panel. */
    private static final int INSET = 24;
    /** Labels of rates that are closer than this would overlap. */
    private static final int LABEL_WIDTH = 44;
    private static final double MILLIS_MIN = 0.001;
    /** Each system has a shape beside its colour, for readers who cannot tell the colours apart. */
    private static final List<String> SHAPES = List.of("m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0z", "m-4-4h8v8h-8z",
            "m0-5.5l5.5 9.5h-11z", "m0-5.5l5.5 5.5l-5.5 5.5l-5.5-5.5z");
    private static final String STYLE = """
            <style>
            svg{--paper:#fff;--ink:#1f2328;--faint:#59636e;--grid:#d8dee4;
            --s0:#0060c0;--s1:#c25100;--s2:#007f5f;--s3:#9c4fa0}
            @media(prefers-color-scheme:dark){svg{--paper:#0d1117;--ink:#e6edf3;--faint:#9aa4b0;--grid:#30363d;
            --s0:#58a6ff;--s1:#ffa14f;--s2:#3fcf9f;--s3:#dd9be0}}
            text{font:13px system-ui,sans-serif;fill:var(--ink)}
            .head{font-size:16px;font-weight:600}.faint{fill:var(--faint)}
            .paper{fill:var(--paper)}.grid{stroke:var(--grid)}.minor{opacity:.45}
            .s0{color:var(--s0)}.s1{color:var(--s1)}.s2{color:var(--s2)}.s3{color:var(--s3)}
            .line,.mark{stroke:currentColor;stroke-width:2;fill:currentColor}.s0 .line{stroke-width:3}
            .line.behind{stroke-dasharray:3 4;stroke-width:1.5}.mark.behind{fill:var(--paper)}
            </style>
            """;

    private final LatencyResults results;
    private final List<Integer> rates;
    /** The axis of latencies reaches from ten to this power of milliseconds up to ten to the next field's. */
    private final int lowPower;
    private final int highPower;
    private final StringBuilder svg = new StringBuilder();

    private LatencyPicture(LatencyResults results) {
        this.results = results;
        this.rates = results.rates();
        DoubleSummaryStatistics millis = new DoubleSummaryStatistics();
        for (int system = 0; system < results.systems().size(); system++) {
            for (int rate : rates) {
                Latency cell = results.of(system, rate);
                if (cell != null) {
                    millis.accept(Math.max(MILLIS_MIN, cell.p99Millis()));
                    millis.accept(Math.max(MILLIS_MIN, cell.p999Millis()));
                }
            }
        }
        lowPower = (int) Math.floor(Math.log10(millis.getMin()));
        highPower = Math.max(lowPower + 1, (int) Math.ceil(Math.log10(millis.getMax())));
    }

    /**
     * Returns the picture.
     *
     * @param results of up to four systems, with at least one turn at a fixed rate
     * @param setting a line that says what was measured; neither it nor the systems' names may hold markup
     */
    public static String draw(LatencyResults results, String setting) {
        return new LatencyPicture(results).draw(setting);
    }

    private String draw(String setting) {
        svg.append(format("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%1$d\" height=\"%2$d\""
                + " viewBox=\"0 0 %1$d %2$d\" role=\"img\">\n<title>Latency against offered load</title>\n%3$s"
                + "<rect class=\"paper\" width=\"%1$d\" height=\"%2$d\" rx=\"6\"/>\n", WIDTH, HEIGHT, STYLE));
        text("head", "start", MARGIN, 28, "Latency against offered load (lower is better)");
        text("faint", "start", MARGIN, 48, setting);
        double x = MARGIN;
        for (int system = 0; system < results.systems().size(); system++) {
            String name = results.systems().get(system);
            svg.append(format("<g class=\"s%d\">\n", system));
            line("line", x, 70, x + 28, 70);
            mark(system, true, x + 14, 70);
            svg.append("</g>\n");
            text("name", "start", x + 36, 74, name);
            x += 64 + 7.5 * name.length();
        }
        panel(LEFT_PANEL, "p99", Latency::p99Millis);
        panel(RIGHT_PANEL, "p99.9", Latency::p999Millis);
        text("faint", "start", MARGIN, HEIGHT - 12, "A latency counts from the moment at which its value was due."
                + " Hollow marks: the system did not keep up with the rate.");
        return svg.append("</svg>\n").toString();
    }

    private void panel(int left, String title, ToDoubleFunction<Latency> millis) {
        text("head", "start", left, TOP - 10, title);
        axes(left);
        // The first system is drawn last, so that no other one covers it.
        for (int system = results.systems().size() - 1; system >= 0; system--) {
            svg.append(format("<g class=\"s%d\">\n", system));
            curve(left, system, millis);
            svg.append("</g>\n");
        }
    }

    private void axes(int left) {
        for (int power = lowPower; power <= highPower; power++) {
            double decade = Math.pow(10, power);
            line("grid", left, y(decade), left + PANEL_WIDTH, y(decade));
            text("faint", "end", left - 8, y(decade) + 4, power < 3
                    ? BigDecimal.ONE.scaleByPowerOfTen(power).toPlainString() + " ms"
                    : format("%,.0f s", decade / 1e3));
            for (int times = 2; power < highPower && times < 10; times++) {
                line("grid minor", left, y(times * decade), left + PANEL_WIDTH, y(times * decade));
            }
        }
        double labelled = Double.NEGATIVE_INFINITY;
        for (int rate : rates) {
            line("grid", x(left, rate), TOP, x(left, rate), BOTTOM);
            if (x(left, rate) - labelled >= LABEL_WIDTH) {
                labelled = x(left, rate);
                text("faint", "middle", labelled, BOTTOM + 18, format("%,d", rate));
            }
        }
        text("faint", "middle", left + PANEL_WIDTH / 2.0, BOTTOM + 38, "offered values a second");
    }

    /** Each mark is drawn after both of its lines, so that a hollow mark stays hollow. */
    private void curve(int left, int system, ToDoubleFunction<Latency> millis) {
        for (int i = 0; i < rates.size(); i++) {
            Latency here = results.of(system, rates.get(i));
            if (here == null) {
                continue;
            }
            double x = x(left, rates.get(i));
            double y = y(millis.applyAsDouble(here));
            Latency next = i + 1 < rates.size() ? results.of(system, rates.get(i + 1)) : null;
            if (next != null) {
                line(here.keptUp() && next.keptUp() ? "line" : "line behind", x, y, x(left, rates.get(i + 1)),
                        y(millis.applyAsDouble(next)));
            }
            mark(system, here.keptUp(), x, y);
        }
    }

    private double x(int left, int rate) {
        return left + (double) (PANEL_WIDTH - INSET) * rate / rates.getLast();
    }

    private double y(double millis) {
        return BOTTOM - (BOTTOM - TOP) * (Math.log10(Math.max(MILLIS_MIN, millis)) - lowPower) / (highPower - lowPower);
    }

    private void mark(int system, boolean keptUp, double x, double y) {
        svg.append(format("<path class=\"%s\" d=\"M%.1f %.1f%s\"/>\n", keptUp ? "mark" : "mark behind", x, y,
                SHAPES.get(system)));
    }

    private void line(String style, double fromX, double fromY, double toX, double toY) {
        svg.append(format("<path class=\"%s\" d=\"M%.1f %.1fL%.1f %.1f\"/>\n", style, fromX, fromY, toX, toY));
    }

    private void text(String style, String anchor, double x, double y, String words) {
        svg.append(format("<text class=\"%s\" text-anchor=\"%s\" x=\"%.1f\" y=\"%.1f\">%s</text>\n", style, anchor, x,
                y, words));
    }
}
