package io.synod.cli;

import io.synod.cli.backup.BackupCommand;
import io.synod.cli.keys.KeygenCommand;
import io.synod.cli.keys.TokenCommand;
import io.synod.cli.kubernetes.SecretsCommand;
import io.synod.cli.load.BenchCommand;
import io.synod.cli.load.KclientCommand;
import io.synod.cli.load.LearnerCommand;
import io.synod.cli.local.DemoCommand;
import io.synod.cli.local.LogsCommand;
import io.synod.cli.local.RestartCommand;
import io.synod.cli.local.StartCommand;
import io.synod.cli.local.StopCommand;
import io.synod.cli.local.UpCommand;
import io.synod.cli.log.ConsumersCommand;
import io.synod.cli.log.EraseCommand;
import io.synod.cli.log.ErasuresCommand;
import io.synod.cli.log.LocksCommand;
import io.synod.cli.log.ObjectsCommand;
import io.synod.cli.log.RejoinCommand;
import io.synod.cli.log.RetentionCommand;
import io.synod.cli.log.StreamsCommand;
import io.synod.cli.log.SubmitCommand;
import io.synod.cli.log.TailCommand;
import io.synod.cli.log.TrimCommand;
import io.synod.cli.members.MembersCommand;
import io.synod.cli.members.UpgradeCommand;
import io.synod.cli.recovery.RecoverCommand;
import io.synod.cli.recovery.RestoreCommand;
import io.synod.cli.remote.AccessOption;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.repair.RepairCommand;
import io.synod.cli.repair.ScrubCommand;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ContainerMemory;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Subcommand;
import io.synod.cli.site.InitCommand;
import io.synod.cli.status.StatusCommand;
import io.synod.cli.transfer.ExportCommand;
import io.synod.cli.transfer.ImportCommand;
import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.NearestName;
import io.synod.internal.Failure;
import io.synod.runtime.IncompatibleNodeException;
import io.synod.runtime.loop.LoopUnavailableException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The top of the command line, {@code synod}. A command is a {@link Subcommand} that answers an
 * {@link ExitStatus}' code, prints results on its {@code out()} and everything else on {@code err()}, and throws
 * {@link CommandFailure} for what a user can understand.
 */
@Command(
        name = "synod",
        description = "An ordered, replicated log: start a cluster, submit values, read what was decided.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = SynodCommand.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        usageHelpAutoWidth = true)
public final class SynodCommand implements Runnable {

    /** The commands of this jar, in the order of the manual. The commands of the tools follow {@code simulate}. */
    private static final List<Class<?>> COMMANDS = List.of(DemoCommand.class, UpCommand.class, InitCommand.class,
            StartCommand.class,
            StopCommand.class, RestartCommand.class, StatusCommand.class, MembersCommand.class, UpgradeCommand.class,
            LogsCommand.class, SubmitCommand.class, TailCommand.class, TrimCommand.class, StreamsCommand.class,
            EraseCommand.class, ErasuresCommand.class, RetentionCommand.class, ConsumersCommand.class,
            ObjectsCommand.class, LocksCommand.class, ExportCommand.class, ImportCommand.class, RejoinCommand.class,
            ScrubCommand.class, RepairCommand.class,
            RecoverCommand.class, BackupCommand.class, RestoreCommand.class, KeygenCommand.class, BenchCommand.class,
            KclientCommand.class, LearnerCommand.class, SimulatePlaceholder.class, TokenCommand.class,
            SecretsCommand.class, RunCommand.class, CompletionCommand.class, VersionCommand.class, HelpCommand.class);

    /** The help lists the commands under these headings. */
    private static final List<Map.Entry<String, String>> TASKS = List.of(
            Map.entry("Run a cluster on this host", "demo up start stop restart logs"),
            Map.entry("Write and read the log", "submit tail streams consumers objects locks export import"),
            Map.entry("Deploy and secure a cluster", "init run keygen token secrets"),
            Map.entry("Watch and change a cluster", "status members upgrade"),
            Map.entry("Drop and erase values", "retention trim erase erasures"),
            Map.entry("Back up and repair", "backup restore scrub repair rejoin recover"),
            Map.entry("Measure and test", "bench client learner simulate torture"),
            Map.entry("Get help", "help version completion"));

    /**
     * The argument of these commands is a stream's name, which may begin with {@code @}. Picocli would replace such an
     * argument by the words in the file of that name.
     */
    private static final Set<String> TAKE_A_STREAM = Set.of("streams", "erase");

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before anything runs
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "no command given");
    }

    public static void main(String[] args) {
        if (Boolean.getBoolean(TrainingRun.PROPERTY)) {
            TrainingRun.run();
        }
        ContainerMemory.watch();
        Thread.setDefaultUncaughtExceptionHandler(SynodCommand::reportUncaught);
        System.exit(commandLineFor(args).execute(args));
    }

    /** A command that has lost a thread for lack of memory ends, because it might wait for that thread for ever. */
    private static void reportUncaught(Thread thread, Throwable failure) {
        if (!(failure instanceof OutOfMemoryError)) {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(System.err);
            return;
        }
        try {
            System.err.println("synod: out of memory (" + failure.getMessage() + ") with a heap of "
                    + (Runtime.getRuntime().maxMemory() >> 20) + " MB. SYNOD_CLI_JAVA_OPTS=-Xmx1g gives it more");
        } finally {
            // A shutdown hook may be this thread, or wait for it.
            Thread.ofPlatform().name("exit").daemon(false).start(() -> System.exit(ExitStatus.FAILED.code()));
        }
    }

    /** Returns the whole command line, with the commands of the tools that are installed, ready to execute. */
    public static CommandLine commandLine() {
        List<Class<?>> commands = new ArrayList<>(COMMANDS);
        commands.addAll(COMMANDS.indexOf(SimulatePlaceholder.class) + 1, ToolCommands.installed());
        return commandLine(commands);
    }

    /**
     * Returns a command line that has what these arguments need. Reading the options of every command, and opening the
     * jar of the tools, takes time that a single command of this jar need not spend.
     */
    public static CommandLine commandLineFor(String... args) {
        for (Class<?> command : COMMANDS) {
            if (args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0])
                    && command != HelpCommand.class) {
                return commandLine(List.of(command)).setExpandAtFiles(!TAKE_A_STREAM.contains(args[0]));
            }
        }
        return commandLine();
    }

    private static CommandLine commandLine(List<Class<?>> commands) {
        CommandLine commandLine = new CommandLine(new SynodCommand());
        commands.forEach(commandLine::addSubcommand);
        commandLine.setExecutionExceptionHandler((failure, command, parsed) -> reportFailure(failure, command));
        commandLine.setParameterExceptionHandler((mistake, args) -> reportMistake(mistake, args));
        commandLine.setExecutionStrategy(SynodCommand::executeGuarded);
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        describeExitStatuses(commandLine);
        commandLine.getSubcommands().values().forEach(command -> hideStandardOptions(command.getCommandSpec()));
        commandLine.getSubcommands().values()
                .forEach(command -> command.getCommandSpec().preprocessor(new MemberSpelling()));
        commandLine.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        commandLine.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, SynodCommand::listByTask);
        return commandLine;
    }

    private static int executeGuarded(ParseResult parsed) {
        Integer helped = CommandLine.executeHelpRequest(parsed);
        if (helped != null) {
            return helped;
        }
        for (ParseResult command : parsed.subcommands()) {
            try {
                new ClusterGuard(command, ClusterOption::environment).check();
            } catch (RuntimeException | InterruptedException e) {
                return reportFailure(e, command.commandSpec().commandLine());
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static String listByTask(CommandLine.Help help) {
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, String> task : TASKS) {
            Map<String, CommandLine.Help> commands = new LinkedHashMap<>();
            Arrays.stream(task.getValue().split(" ", -1))
                    .forEach(name -> commands.computeIfAbsent(name, help.subcommands()::get));
            text.append(help.createHeading("%n" + task.getKey() + ":%n")).append(help.commandList(commands));
        }
        return text.toString();
    }

    private static int reportFailure(Exception failure, CommandLine command) {
        PrintWriter err = command.getErr();
        if (failure instanceof CommandFailure known) {
            report(known.getMessage(), err);
            return known.status().code();
        }
        if (failure instanceof ConfigurationException wrong) {
            report(wrong.getMessage(), err);
            return ExitStatus.USAGE.code();
        }
        if (failure instanceof IOException io) {
            return reportIoFailure(io, err);
        }
        if (failure instanceof UncheckedIOException unchecked) {
            return reportIoFailure(Objects.requireNonNull(unchecked.getCause()), err);
        }
        if (failure instanceof Failure || failure instanceof IncompatibleNodeException
                || failure instanceof LoopUnavailableException) {
            report(failure.getMessage(), err);
            return (failure instanceof Failure.Denied ? ExitStatus.REFUSED : ExitStatus.FAILED).code();
        }
        // Whatever comes here is a defect of this program, and no state of a cluster.
        err.println("synod: " + failure);
        failure.printStackTrace(err);
        return ExitStatus.FAILED.code();
    }

    /** What the system refuses is for a user to fix; that the reader of the output has gone is nothing to report. */
    private static int reportIoFailure(IOException failure, PrintWriter err) {
        if ("Broken pipe".equals(failure.getMessage())) {
            return ExitStatus.OUTPUT_CLOSED.code();
        }
        report(CommandFailure.text(failure), err);
        return ExitStatus.FAILED.code();
    }

    /** A message may quote a connection string that was given in the wrong place, even as a path with one slash. */
    private static void report(@Nullable String message, PrintWriter err) {
        err.println("synod: " + String.valueOf(message).replaceAll("(synods?:/++)(?!\\[TOKEN@)\\S*@", "$1TOKEN@"));
    }

    private static int reportMistake(ParameterException mistake, String[] args) {
        CommandLine command = mistake.getCommandLine();
        if (AccessOption.needsClusterFile(command.getCommandSpec())
                && Arrays.stream(args).anyMatch(word -> word.split("=", 2)[0].equals(AccessOption.URL))) {
            report(command.getCommandName() + " needs the cluster file, and takes no " + AccessOption.URL
                    + "; give --cluster FILE or --data DIR", command.getErr());
            return ExitStatus.USAGE.code();
        }
        report(mistake instanceof UnmatchedArgumentException unmatched ? unmatched(unmatched) : mistake.getMessage(),
                command.getErr());
        command.getErr().println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return ExitStatus.USAGE.code();
    }

    /** Says what is not understood, and what may be meant. */
    private static String unmatched(UnmatchedArgumentException mistake) {
        CommandLine command = mistake.getCommandLine();
        String typed = mistake.getUnmatched().getFirst().replaceFirst("^([^:=]*)=.*", "$1");
        boolean asCommand = !command.getSubcommands().isEmpty() && !typed.startsWith("-");
        String near = NearestName.among(
                asCommand ? command.getSubcommands().keySet() : command.getCommandSpec().optionsMap().keySet(), typed);
        return (asCommand ? "no such command: " + typed : mistake.getMessage())
                + (near == null ? "" : "; did you mean " + near + "?");
    }

    private static void describeExitStatuses(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        usage.exitCodeListHeading("%nExit status:%n");
        if (usage.exitCodeList().isEmpty()) {
            usage.exitCodeList(ExitStatus.meanings());
        }
        usage.footer("", "Every command has -h, --help and -V, --version.");
        command.getSubcommands().values().forEach(SynodCommand::describeExitStatuses);
    }

    /**
     * Every command takes {@code --help} and {@code --version}; one line for both, at the end of each help, is enough.
     */
    private static void hideStandardOptions(CommandSpec command) {
        for (String name : List.of("--help", "--version")) {
            OptionSpec option = command.findOption(name);
            if (option != null) {
                command.remove(option);
                command.addOption(OptionSpec.builder(option).hidden(true).build());
            }
        }
    }

    /** Says which build this is, from the jar's manifest. */
    static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() {
            @Nullable String version = SynodCommand.class.getPackage().getImplementationVersion();
            return new String[] {
                    "synod " + (version == null ? "(development build)" : version),
                    "Java " + Runtime.version()
            };
        }
    }
}
