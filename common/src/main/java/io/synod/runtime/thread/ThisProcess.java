package io.synod.runtime.thread;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Names the running process for people. */
public final class ThisProcess {

    private ThisProcess() {}

    /** Returns words such as {@code process 41 on shop-1}. */
    public static String name() {
        return "process " + ProcessHandle.current().pid() + " on " + hostName();
    }

    /** Asking DNS for this host's name may take seconds, so only what the system tells at once is used. */
    private static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            return Stream.of("COMPUTERNAME", "HOSTNAME").map(System::getenv).filter(Objects::nonNull).findFirst()
                    .orElse("a host without a name");
        }
    }
}
