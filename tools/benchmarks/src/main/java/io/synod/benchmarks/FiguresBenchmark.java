package io.synod.benchmarks;

import io.synod.benchmarks.harness.Jvm;
import io.synod.benchmarks.harness.Span;
import io.synod.benchmarks.harness.Testbed;
import io.synod.benchmarks.harness.TestbedBenchmark;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tools/benchmarks/run figures}. */
@Command(name = "figures", description = {
        "Measures the headline tables, and writes each into the manual with its commit, machine and transport.",
        "It needs root for an MTU of 1,500, and PostgreSQL. All tables take about 20 minutes."
})
final class FiguresBenchmark extends TestbedBenchmark {

    static final String PAGE = "docs/reference/benchmarks.md";

    private static final String END = "<!-- end of figures -->";
    private static final Span TABLE_MAX = Span.seconds(3_600);

    /** A part of the page, and the command whose output it shows. */
    enum Table {
        EVENTS("by URL", "tools/benchmarks/run events"),
        PEERS("over UDP", "tools/benchmarks/run peers --against jgroups,kafka,nats --storage durable --turns 2"
                + " --seconds 9 --replicas 3"),
        FAILOVER("over UDP", "./synod failover --kills 10 --replicas 3");

        private final String transport;
        private final String command;

        Table(String transport, String command) {
            this.transport = transport;
            this.command = command;
        }
    }

    @Parameters(paramLabel = "TABLE", description = "events, peers or failover. Default: all.")
    private List<Table> tables = List.of(Table.values());

    @Override
    protected void check() {
        if (!Files.isWritable(Jvm.CHECKOUT.resolve(PAGE))) {
            throw new CommandFailure(ExitStatus.USAGE, PAGE + " cannot be written");
        }
    }

    @Override
    protected void run(Testbed testbed) throws IOException, InterruptedException {
        String commit = git(testbed, "rev-parse", "--short=8", "HEAD");
        if (!git(testbed, "status", "--porcelain", "--", ":!*.md").isEmpty()) {
            throw new CommandFailure(ExitStatus.REFUSED, "figures name their commit, so commit the changes first");
        }
        String machine = machine(testbed.directory());
        Path page = Jvm.CHECKOUT.resolve(PAGE);
        for (Table table : tables) {
            System.err.println(table.command);
            String text = "`%s` at commit `%s`, %s, on %s:%n%n%s".formatted(table.command, commit, table.transport,
                    machine, measure(testbed, table));
            System.out.println(text);
            Files.writeString(page, replaced(Files.readString(page), table, text));
        }
    }

    private static String measure(Testbed testbed, Table table) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(table.command.split(" ", -1)));
        if (table != Table.FAILOVER) {
            words.addAll(2, List.of("--data", testbed.directory().getParent() + "/"));
        }
        words.set(0, Jvm.CHECKOUT.resolve(words.getFirst()).toString());
        words.addAll(0, List.of(Jvm.CHECKOUT.resolve("tools/benchmarks/network/within").toString(), "--mtu", "1500",
                "--"));
        String output = testbed.start(table.command, words, Map.of("SYNOD_BUILD", "skip")).await(TABLE_MAX).strip();
        return output.startsWith("|") ? output : "```text\n" + output + "\n```";
    }

    private static String git(Testbed testbed, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("git", "-C", Jvm.CHECKOUT.toString()));
        words.addAll(List.of(arguments));
        return testbed.start("git", words, Map.of()).await(Span.NONE).strip();
    }

    private static String machine(Path disk) throws IOException {
        String processor = Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                .filter(line -> line.startsWith("model name")).map(line -> line.replaceFirst(".*?:", "").strip())
                .findFirst().orElse(System.getProperty("os.arch"));
        return "%d cores (%s) with %s and JDK %d".formatted(Runtime.getRuntime().availableProcessors(), processor,
                Files.getFileStore(disk).type(), Runtime.version().feature());
    }

    /** Returns the page with another text between the marks of a table. */
    static String replaced(String page, Table table, String text) {
        String begin = "<!-- figures: " + table.name().toLowerCase(Locale.ROOT) + " -->";
        int from = page.indexOf(begin);
        int to = page.indexOf(END, from);
        if (from < 0 || to < 0) {
            throw new CommandFailure(ExitStatus.FAILED, PAGE + " needs the lines " + begin + " and " + END);
        }
        return page.substring(0, from) + begin + "\n\n" + text + "\n\n" + page.substring(to);
    }
}
