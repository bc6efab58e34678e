package io.synod.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives a dry run the dumps that other programs write. */
class DumpTests {

    private static final String LINE = "{\"value\":\"Zoë\"}\r\n";

    private static String dryRun(InputStream in) throws IOException {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        DryRun.check(new ImportInput(in, 8_192), out::println, new ProgressBar(out, ProgressBar.Style.NONE, () -> 0));
        return text.toString();
    }

    private static String dryRun(String lines) throws IOException {
        return dryRun(new ByteArrayInputStream(lines.getBytes(UTF_8)));
    }

    private static byte[] gzip(byte[]... members) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] member : members) {
            try (GZIPOutputStream out = new GZIPOutputStream(all)) {
                out.write(member);
            }
        }
        return all.toByteArray();
    }

    private static InputStream pipe(byte[] bytes, int bytesARead) {
        return new ByteArrayInputStream(bytes) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, bytesARead));
            }

            @Override
            public synchronized int available() {
                return 0;
            }
        };
    }

    @Test
    void aDryRunShowsTheFirstValuesAndChecksAll() throws IOException {
        String lines = """
                {"time":"2024-03-01 10:00:00+01","streams":["s"],"type":"A","value":{"n": 1.50},"more":true}
                {"type":"B","value":" { }"}
                {"type":"C","value":{"n":{"type":1},"type":"C"}}
                {"value":"/wA=","encoding":"base64"}
                """ + LINE.repeat(3);
        assertThat(dryRun(lines)).isEqualToNormalizingNewlines("""
                value 1: {"type":"A","n": 1.50}
                  stream s
                  header synod-time: 2024-03-01T09:00:00Z
                value 2: {"type":"B" }
                value 3: {"n":{"type":1},"type":"C"}
                value 4, binary, in base64: /wA=
                value 5: Zoë
                the input has 7 values and no bad line; nothing was written
                """);
        assertThatThrownBy(() -> dryRun(lines + "{")).hasMessageStartingWith("line 8: ");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 40, 1_000})
    void gzipIsReadWholeOrRefused(int bytesARead) throws IOException {
        byte[] line = LINE.getBytes(UTF_8);
        byte[] packed = gzip(line, line, line);
        assertThat(dryRun(pipe(gzip(LINE.getBytes(UTF_16)), bytesARead))).isEqualTo(dryRun(LINE));
        int memberBytes = packed.length / 3;
        for (int length = 2; length <= packed.length; length++) {
            InputStream cut = pipe(Arrays.copyOf(packed, length), bytesARead);
            if (length % memberBytes == 0) {
                assertThat(dryRun(cut)).isEqualTo(dryRun(LINE.repeat(length / memberBytes)));
            } else {
                assertThatThrownBy(() -> dryRun(cut), "%d bytes", length).hasMessageContainingAll("gzip", "cut off");
            }
        }
        packed[packed.length - 6]++;
        assertThatThrownBy(() -> dryRun(pipe(packed, bytesARead))).hasMessageContaining("gzip is damaged");
    }

    @Test
    void aLongLineOfUtf16IsRefusedBeforeItIsAllRead() {
        var in = new ByteArrayInputStream((LINE + "x".repeat(1_000_000)).getBytes(UTF_16));
        assertThatThrownBy(() -> dryRun(in)).hasMessageStartingWith("line 2 is longer than");
        assertThat(in.available()).isGreaterThan(1_000_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            seq_id,type,data                         ~ like CSV. Make lines of JSON by: psql
            1;booked;"{""seat"": 7}"                 ~ like CSV
            "{""value"" : 7}"                        ~ quotes of CSV
            1\tbooked\t{"a": 1, "b": 2}              ~ format of COPY
            {"value" : "{\\\\"seat\\\\": 7}"}        ~ COPY, which doubles
            {"value":"a\\\\b","stream":"s"}          ~ did you mean
            1|booked|{}                              ~ table of psql
            json_build_object                        ~ heading
            -- PostgreSQL database dump              ~ pg_dump
            PGDMP                                    ~ archive of pg_dump
            BZh91AY                                  ~ bzip2 -dc
            {"time":{"$date":"2024"},"value":1}      ~ mongoexport
            {"type":"A","value":{"type":"aisle"}}    ~ of its own
            {"type":"A","value":"16401"}             ~ but is "16401"
            {"type":"A","value":"<booked/>"}         ~ but is "<booked/>"
            {"type":"A","value":"{}{}"}              ~ more follows
            {"type":"A","value":"{"}                 ~ one JSON object
            {"type":7,"value":{}}                    ~ must be a string
            """)
    void aRefusalNamesTheCause(String line, String cause) {
        assertThatThrownBy(() -> dryRun(line)).isInstanceOf(ImportInput.BadLineException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"value":{"a":"b\\\\nc"}}                | {"a":"b\\\\nc"} | every backslash
            {"value":"\\\\x7b7d"}                    | \\x7b7d         | the value looks like a bytea
            {"streams":["s"],"value":"16401"}        | 16401           | the value is only a number
            {"number":4711,"value":"paid"}           | paid            | the members
            {"headers":{"type":"A"},"value":{}}      | {}              | the type is only a header
            """)
    void aDoubtfulLineKeepsItsValueAndGetsAWarning(String line, String value, String warning) throws IOException {
        assertThat(dryRun(line + "\n" + line)).contains("value 2: " + value, "warning: line 1 and 1 more: " + warning);
    }

    @Test
    void otherLinesDispelADoubt() throws IOException {
        assertThat(dryRun("""
                {"streams":["s"],"value":16401}
                {"value":"C:\\\\new"}
                {"instance":3,"index":0,"session":"s","number":1,"value":"a\\nb"}
                """)).doesNotContain("warning");
    }
}
