package io.synod.torture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A rule of {@code iptables} that drops packets until it is closed, or until this process ends. Needs root. */
final class FirewallRule implements AutoCloseable {

    private static final Path IPTABLES = Path.of("/usr/sbin/iptables");
    private static final int COMMAND_SECONDS_MAX = 60;

    private final List<String> rule;
    private final MachineChange insertion;

    /** @param matches the chain, followed by the options that select the packets */
    FirewallRule(List<String> matches) {
        rule = List.copyOf(matches);
        insertion = new MachineChange(() -> iptables("-D"));
        insertion.make(() -> iptables("-I"));
    }

    /** Returns whether this process may set rules. */
    static boolean isPossible() {
        return Files.isExecutable(IPTABLES) && run(List.of(IPTABLES.toString(), "-n", "-L", "INPUT")).exit() == 0;
    }

    /** Writes ports as the match {@code multiport} takes them. */
    static String list(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Returns a line for each rule of a chain, which holds {@code -c PACKETS BYTES}. */
    static String listWithCounts(String chain) {
        return run(List.of(IPTABLES.toString(), "-w", "30", "-v", "-S", chain)).output();
    }

    @Override
    public void close() {
        insertion.close();
    }

    private void iptables(String action) {
        List<String> command = new ArrayList<>(List.of(IPTABLES.toString(), "-w", "30", action));
        command.addAll(rule);
        command.addAll(List.of("-j", "DROP"));
        Ended ended = run(command);
        if (ended.exit() != 0) {
            throw new IllegalStateException(command + ": " + ended);
        }
    }

    private record Ended(int exit, String output) {}

    private static Ended run(List<String> command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException(command + " does not end");
            }
            return new Ended(process.exitValue(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
