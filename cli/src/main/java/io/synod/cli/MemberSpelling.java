package io.synod.cli;

import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Rewrites a member's name, {@code acceptor-0} or {@code acceptor 0}, to the spelling that a command declares. */
final class MemberSpelling implements IParameterPreprocessor {

    private static final String ROLE = "(?i)(acceptor|proposer|learner|client|replica)";
    /** These options take ids, because their role is implied. */
    private static final Map<String, String> ROLE_OF_OPTION = Map.of("--lost", "acceptor", "--proposer", "proposer",
            "--learner", "learner", "--lost-learners", "learner", "--exclude", "learner", "--subscribe", "learner",
            "--trimmer", "learner");

    @Override
    public boolean preprocess(Stack<String> args, CommandSpec command, @Nullable ArgSpec unused,
            Map<String, Object> info) {
        List<String> words = args.reversed();
        boolean awaitsMember = command.positionalParameters().stream().anyMatch(one -> one.paramLabel().equals("ID"));
        boolean optionsEnded = false;
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            optionsEnded |= word.equals("--");
            OptionSpec option = optionsEnded ? null : command.optionsMap().get(word.split("=", 2)[0]);
            if (option != null && option.arity().min() > 0 && (word.contains("=") || ++i < words.size())) {
                rewriteValue(option.longestName(), words, i);
            } else if (awaitsMember && word.matches(ROLE + "(-\\d+)?")) {
                // Only the first name is the member's, because a host that follows may be called replica-3 too.
                awaitsMember = false;
                words.addAll(i, List.of(words.remove(i).split("-", 2)));
            }
        }
        return false;
    }

    private static void rewriteValue(String option, List<String> words, int i) {
        String role = ROLE_OF_OPTION.get(option);
        if (role != null) {
            words.set(i, words.get(i).replaceAll("(?i)(?<=^|[=,])(" + role + "|replica)-(?=\\d+(,|$))", ""));
        } else if (option.equals("--ok-to-stop") && i + 1 < words.size() && words.get(i + 1).matches("\\d+")) {
            words.set(i, words.get(i) + "-" + words.remove(i + 1));
        }
    }
}
