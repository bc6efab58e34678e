package io.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParameterException;

class MemberSpellingTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stop acceptor-0                                  | acceptor 0
            stop acceptor 0                                  | acceptor 0
            stop acceptor                                    | acceptor
            stop -- client-1                                 | client 1
            restart --timeout=5 Proposer-12                  | 5 Proposer 12
            logs -f learner-1 -n 5                           | true learner 1 5
            rejoin replica-2                                 | replica 2
            members move acceptor-1 acceptor-1:7701          | move acceptor 1 acceptor-1:7701
            status --ok-to-stop replica 1                    | replica-1
            status --ok-to-stop=replica 1                    | replica-1
            status --ok-to-stop replica-1                    | replica-1
            trim -l learner-1 --exclude=learner-2,3 7        | 1 2 3 7
            recover --lost acceptor-0,acceptor-1             | 0 1
            recover --lost-learners replica-2                | 2
            client -p proposer-1 -s learner-2                | 1 2
            up --trimmer learner-1                           | 1
            """)
    void aMemberIsNamedInEitherSpelling(String line, String expected) {
        assertThat(values(line)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stop --data replica-1 replica-2                  | replica-1 replica 2
            members replace replica 1 replica-3              | replace replica 1 replica-3
            members replace replica-1 replica-3              | replace replica 1 replica-3
            learner -d learner-1:8801                        | learner-1:8801
            submit -s learner-1 acceptor-0                   | learner-1 acceptor-0
            submit -- --proposer=proposer-1                  | --proposer=proposer-1
            token client-1 reader                            | client-1 reader
            """)
    void whatOnlyLooksLikeAMemberStaysAsItIs(String line, String expected) {
        assertThat(values(line)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"start acceptor-3", "stop acceptor-", "stop acceptor-0 1", "tail -l acceptor-1", "tail -l"})
    void aNameIsNoCountAndMustBeWholeAndOfTheRightRole(String line) {
        assertThatThrownBy(() -> values(line)).isInstanceOf(ParameterException.class);
    }

    private static String values(String line) {
        String[] args = line.split(" ", -1);
        return SynodCommand.commandLineFor(args).parseArgs(args).subcommand().matchedArgs().stream()
                .flatMap(arg -> arg.stringValues().stream()).collect(Collectors.joining(" "));
    }
}
