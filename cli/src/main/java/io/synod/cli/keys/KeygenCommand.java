package io.synod.cli.keys;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.SecretFile;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.property.Ranges;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.KeyScope;
import io.synod.protocol.seal.SealKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code synod keygen}: makes the keys that datagrams are sealed with, and takes a file of them through a rotation. */
@Command(
        name = "keygen",
        description = {
                "Makes or rotates the key that seals (encrypts and authenticates) datagrams.",
                "Give the key file to every node, as paxos.security.key-file. Give clients a file made with --client. "
                        + "To rotate the key, run --add, --promote and --retire in that order, and distribute the "
                        + "files after each step. A step out of order is refused."
        })
public final class KeygenCommand extends Subcommand {

    /** What is done instead of making a key. */
    static final class Step {

        @Option(
                names = "--add",
                description = "Rotation step 1: add a new key to FILE. Nodes accept that key, but do not seal with it "
                        + "yet.")
        boolean add;

        @Option(names = "--promote",
                description = "Rotation step 2: seal with the new key, and still accept the old key.")
        boolean promote;

        @Option(names = "--retire",
                description = "Rotation step 3: drop the old key.")
        boolean retire;

        @Option(
                names = "--client",
                paramLabel = "FROM",
                description = "Derive client keys from the cluster keys in the file FROM. If FILE already holds client "
                        + "keys, they are replaced.")
        @Nullable
        Path from;

        /** Which step is asked for, where no file is derived. */
        RotationStep rotation() {
            return add ? RotationStep.ADD : promote ? RotationStep.PROMOTE : RotationStep.RETIRE;
        }
    }

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The key file to write, readable only by you. A cluster key in it is never overwritten. "
                    + "Default: standard output.")
    private @Nullable Path file;

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "The key's number in datagrams, " + SealKey.ID_MIN + " to " + SealKey.ID_MAX
                    + " (default: 1). With --add it must be one of the " + RotationStep.LATER_IDS
                    + " numbers after the existing key's, where "
                    + SealKey.ID_MIN + " follows " + SealKey.ID_MAX + " (default: the next).")
    private @Nullable Integer id;

    @ArgGroup(exclusive = true)
    private @Nullable Step step;

    @Override
    protected void execute() {
        if (id != null && step != null && !step.add) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--id is given, but this step makes no key; leave the option out");
        }
        if (step == null) {
            make(KeyRing.of(SealKey.draw(number(1), new SecureRandom())));
        } else if (step.from != null) {
            derive(step.from);
        } else {
            change(step.rotation());
        }
    }

    /** Returns the text of a key file for a new cluster. */
    public static String newKeys() {
        return KeyFile.text(KeyRing.of(SealKey.draw(SealKey.ID_MIN, new SecureRandom())));
    }

    private void make(KeyRing ring) {
        if (file == null) {
            KeyFile.text(ring).lines().forEach(out()::println);
            return;
        }
        SecretFile.create(file, KeyFile.text(ring));
        report(file, ring);
    }

    private void derive(Path from) {
        KeyRing ring = ofCluster("--client", from).forClients();
        if (file == null || !Files.exists(file)) {
            make(ring);
            return;
        }
        if (KeyFile.read("--file", file).scope() != KeyScope.CLIENT) {
            throw new CommandFailure(ExitStatus.REFUSED,
                    file + " holds keys of the cluster, which are never overwritten; name another file");
        }
        SecretFile.replace(file, KeyFile.text(ring));
        report(file, ring);
    }

    private void change(RotationStep step) {
        if (file == null) {
            throw new CommandFailure(ExitStatus.USAGE,
                    "--file is missing: --add, --promote and --retire change a file");
        }
        KeyRing ring = ofCluster("--file", file);
        requireTurn(step, ring, file);
        KeyRing next = id == null ? step.take(ring) : added(ring.sending(), file);
        SecretFile.replace(file, KeyFile.text(next));
        report(file, next);
    }

    private static void requireTurn(RotationStep step, KeyRing ring, Path file) {
        RotationStep next = RotationStep.next(ring);
        if (step != next) {
            throw new CommandFailure(ExitStatus.REFUSED, step.option() + " is out of turn: " + file + " "
                    + described(ring) + "; " + standing(next, ring) + "; next is " + next.option());
        }
    }

    private static String standing(RotationStep next, KeyRing ring) {
        return switch (next) {
            case ADD -> "no rotation is under way";
            case PROMOTE -> ring.keys().getLast() + " was added and is not promoted yet";
            case RETIRE -> ring.sending() + " was promoted and " + ring.keys().getLast() + " is not retired yet";
        };
    }

    private KeyRing added(SealKey present, Path file) {
        int added = number(RotationStep.idAfter(present.id(), 1));
        if (!RotationStep.isLater(added, present.id())) {
            throw new CommandFailure(ExitStatus.USAGE, "--id is " + added + ", and " + file + " has " + present
                    + "; a newer key needs a higher id, because the ids tell the steps of a rotation apart:"
                    + " --id must be "
                    + RotationStep.laterIds(present.id()));
        }
        return KeyRing.of(present, SealKey.draw(added, new SecureRandom()));
    }

    private static KeyRing ofCluster(String option, Path source) {
        KeyRing ring = KeyFile.read(option, source);
        if (ring.scope() != KeyScope.CLUSTER) {
            throw new CommandFailure(ExitStatus.USAGE,
                    source + " holds keys for clients, which are derived from the "
                            + "cluster's keys; name the file with the cluster's keys");
        }
        return ring;
    }

    private int number(int otherwise) {
        return id == null ? otherwise : Ranges.within("--id", id, SealKey.ID_MIN, SealKey.ID_MAX);
    }

    private void report(Path file, KeyRing ring) {
        out().println(file + ": " + described(ring));
    }

    private static String described(KeyRing ring) {
        String taken = ring.keys().stream().skip(1).map(SealKey::toString).collect(Collectors.joining(", "));
        return "seals with " + ring.sending() + (taken.isEmpty() ? "" : ", takes " + taken + " too");
    }
}
