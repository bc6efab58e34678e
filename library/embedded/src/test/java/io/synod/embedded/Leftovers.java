package io.synod.embedded;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a node has left in this process. */
final class Leftovers {

    /** The JDK shares these threads among all who use virtual threads, timeouts or HTTP, and ends them by itself. */
    private static final Pattern OF_THE_JDK =
            Pattern.compile("ForkJoinPool.*|VirtualThread-unp.*|(Read|Write|Master)-?Poller.*"
                    + "|CompletableFutureDelayScheduler|Keep-Alive-Timer|awaitility.*|junit.*|process reaper.*");

    private final Set<Thread> threads = Thread.getAllStackTraces().keySet();
    private final Set<String> sockets = sockets();

    /** Returns the names of the threads that have begun since this object was made, and still run. */
    List<String> newThreads() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> !threads.contains(thread))
                .map(Thread::getName).filter(name -> !OF_THE_JDK.matcher(name).matches()).toList();
    }

    /** The same for sockets, where the system lists them. */
    List<String> newSockets() {
        return sockets().stream().filter(socket -> !sockets.contains(socket)).toList();
    }

    private static Set<String> sockets() {
        Set<String> found = new HashSet<>();
        for (File descriptor : Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
            try {
                found.add(Files.readSymbolicLink(descriptor.toPath()).toString());
            } catch (IOException _) {
                // The descriptor of the listing itself is closed by now.
            }
        }
        // The JDK keeps a socket of the Unix domain for itself, which is in none of these tables.
        String tables = Stream.of("tcp", "tcp6", "udp", "udp6").map(Leftovers::table).collect(Collectors.joining());
        found.removeIf(link -> !link.startsWith("socket:") || !tables.contains(" " + link.replaceAll("\\D", "") + " "));
        return found;
    }

    private static String table(String name) {
        try {
            return Files.readString(Path.of("/proc/self/net", name));
        } catch (IOException _) {
            return "";
        }
    }
}
