package io.synod.node.report;

import io.synod.node.ServerNode;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.RoleType;
import io.synod.response.ErasureRemains;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what a node keeps that no erasure reaches. */
public final class Remains {

    /** A restore, a recovery or damage leaves these folders in a data directory. */
    private static final Pattern SET_ASIDE =
            Pattern.compile("former-\\d+|set-aside[-.].+|restoring|repairing");

    private Remains() {}

    public static ErasureRemains of(ServerNode node) throws IOException {
        NodeDescription description = node.core().description();
        SortedSet<String> folders = new TreeSet<>();
        List<String> checkpoints = List.of();
        if (description.has(RoleType.ACCEPTOR)) {
            folders.addAll(setAsideIn(description.acceptorDirectory()));
        }
        if (description.has(RoleType.LEARNER)) {
            folders.addAll(setAsideIn(description.learnerDirectory()));
            checkpoints = node.learner().hasDisk() ? node.learner().checkpoints().namesOfApplications() : List.of();
        }
        return new ErasureRemains(List.copyOf(folders), checkpoints);
    }

    private static List<String> setAsideIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(path -> SET_ASIDE.matcher(String.valueOf(path.getFileName())).matches())
                    .map(path -> path.toAbsolutePath().normalize().toString()).toList();
        }
    }
}
