package io.synod.benchmarks.harness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How a program of the benchmarks is started: the options of its JVM, which are part of the method, and its class path.
 */
public record Jvm(List<String> options, String classPath) {

    /** The checkout whose benchmarks run. */
    public static final Path CHECKOUT = Path.of(System.getProperty("synod.root", "."));

    /** Without options. */
    public static final Jvm PLAIN = new Jvm(List.of(), System.getProperty("java.class.path"));

    /** With the options that the script {@code synod} gives to {@code bench}. */
    public static final Jvm LIKE_BENCH = PLAIN.with("-XX:+UseSerialGC", "-XX:Tier4InvocationThreshold=1000",
            "-XX:FreqInlineSize=50", "-XX:InlineSmallCode=500", "-XX:MaxInlineLevel=6");

    /** With the options of a service, but compiling earlier, since such a program is measured after seconds. */
    public static final Jvm LIKE_A_SERVICE =
            PLAIN.with("@" + CHECKOUT.resolve("cli/src/main/resources/io/synod/cli/cluster/local.options"),
                    "-XX:Tier4InvocationThreshold=10000");

    /**
     * Returns the environment in which {@code synod up} gives its services the JVM options of production. What the
     * caller has in the same variable comes later, and wins.
     */
    public static Map<String, String> asInProduction() {
        String variable = "SYNOD_CLI_JAVA_OPTS";
        return Map.of(variable,
                "-Dsynod.options=" + CHECKOUT.resolve("cli/src/main/resources/io/synod/cli/cluster/service.options")
                        + " " + System.getenv().getOrDefault(variable, ""));
    }

    /**
     * Returns this JVM with the options of every system's client in a comparison. The young generation is large, so
     * that the client's own pauses are rare and short: hardly anything of a load lives long enough to be copied.
     */
    public Jvm asComparedClient() {
        return with("-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch", "-Xmn384m")
                .with(LIKE_BENCH.options.toArray(String[]::new));
    }

    /** Returns a JVM with further options, which win over the former ones. */
    public Jvm with(String... more) {
        List<String> all = new ArrayList<>(options);
        all.addAll(List.of(more));
        return new Jvm(all, classPath);
    }

    /** Returns the command that runs a class with the JDK of this process. */
    public List<String> command(String mainClass, List<?> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, mainClass));
        arguments.forEach(argument -> command.add(argument.toString()));
        return command;
    }
}
