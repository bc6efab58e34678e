package io.synod.cli.log;

import io.synod.DeniedException;
import io.synod.Member;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.shared.TextTable;
import io.synod.internal.attach.Attachment;
import io.synod.lock.LockStatus;
import io.synod.lock.Locks;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code synod locks}: lists who holds the locks of a set, and who waits. */
@Command(name = "locks", description = {
        "Lists the held locks of a set, each with its holder and its waiters in their order.",
        "A holder that has died is listed until a waiter takes the lock. The token needs the right to use the set."
})
public final class LocksCommand extends Subcommand {

    /** The command reports a stopped copy in its own words. The field keeps the logger, and so its level, alive. */
    private static final Logger COPY_LOG = Logger.getLogger("io.synod.internal.replicate");

    @Mixin
    private AccessOption cluster = new AccessOption();

    @Parameters(paramLabel = "SET", description = "The name of the set of locks, as 'synod objects' lists it.")
    private String set = "";

    @Override
    protected void execute() throws InterruptedException {
        COPY_LOG.setLevel(Level.OFF);
        try (ClusterAccess access = cluster.openToWrite()) {
            requireKnown(access);
            try (Synod synod = connect(access.attach()); Locks locks = new Locks(synod, set)) {
                print(locks.list());
            } catch (SynodException e) {
                // A copy refuses with that exception a state that its class cannot take.
                boolean isOtherObject = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                        .anyMatch(IllegalArgumentException.class::isInstance);
                throw new CommandFailure(e instanceof DeniedException ? ExitStatus.REFUSED : ExitStatus.FAILED,
                        ControlCharacters.escape(isOtherObject ? "the object '" + set + "' is not a set of locks"
                                : "the locks of '" + set + "' cannot be read: " + e.getMessage()),
                        e);
            }
        }
    }

    /** Opening a set makes it, so a mistyped name would leave an object behind. */
    private void requireKnown(ClusterAccess access) throws InterruptedException {
        List<String> objects = ObjectsCommand.storedNames(access);
        if (!objects.contains(set)) {
            throw new CommandFailure(ExitStatus.FAILED, ControlCharacters.escape("no set of locks named '" + set
                    + "' has a snapshot; "
                    + (objects.isEmpty() ? "either nobody has used it, or the learners have no disks"
                            : "the objects are " + String.join(", ", objects))));
        }
    }

    /** The constructor is private, so that it is no part of the library's API. */
    private static Synod connect(Attachment attachment) {
        try {
            Constructor<Synod> constructor = Synod.class.getDeclaredConstructor(Attachment.class, Member.class);
            constructor.setAccessible(true);
            return constructor.newInstance(attachment, null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the command line and synod-client must have the same version", e);
        }
    }

    private void print(List<LockStatus> locks) {
        if (locks.isEmpty()) {
            out().println("no lock of '" + ControlCharacters.escape(set) + "' is held");
            return;
        }
        TextTable table = new TextTable("LOCK", "HOLDER", "FENCING NUMBER", "WAITING");
        locks.forEach(lock -> table.row(ControlCharacters.escape(lock.key()), ControlCharacters.escape(lock.holder()),
                lock.fencingNumber(), lock.waiters().isEmpty() ? "-"
                        : lock.waiters().stream().map(ControlCharacters::escape).collect(Collectors.joining(", "))));
        table.print(out());
    }
}
