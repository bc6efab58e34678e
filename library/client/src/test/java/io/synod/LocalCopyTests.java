package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LocalCopyTests {

    interface Names {

        @Command
        int add(String name);

        @Command("remove")
        boolean drop(String name);

        @Query
        List<String> all();
    }

    static class NamesInMemory implements Names {

        private final List<String> names = new ArrayList<>();

        @Override
        public int add(String name) {
            if (name.isEmpty()) {
                throw new IllegalStateException("no name");
            }
            names.add(name);
            return names.size();
        }

        @Override
        public boolean drop(String name) {
            return names.remove(name);
        }

        @Override
        public List<String> all() {
            return names;
        }
    }

    interface OldNames {

        @Command
        int add(String name);
    }

    interface OtherNames {

        @Command
        int add(String name, int times);

        @Command
        boolean remove(String name);
    }

    private static <T> byte[] call(LocalCopy<T> copy, Consumer<T> code) {
        return copy.record(code).getFirst();
    }

    private static LocalCopy<Names> names() {
        return new LocalCopy<>(Names.class, new NamesInMemory());
    }

    @Test
    void copiesThatRunTheSameCommandsAreEqual() {
        LocalCopy<Names> one = names();
        LocalCopy<Names> two = names();
        for (String name : List.of("ann", "bob")) {
            byte[] command = call(one, names -> names.add(name));
            assertThat(two.apply(command)).isEqualTo(one.apply(command));
        }
        assertThat(one.saveCanonical()).isEqualTo(two.saveCanonical());
        LocalCopy<Names> three = names();
        three.restore(one.save());
        assertThat(three.apply(call(three, Names::all)).value()).isEqualTo(List.of("ann", "bob"));
    }

    @Test
    void whatACommandThrowsIsItsOutcome() {
        LocalCopy<Names> copy = names();
        Outcome outcome = copy.apply(call(copy, names -> names.add("")));
        assertThat(outcome.failure()).isInstanceOf(IllegalStateException.class).hasMessage("no name");
    }

    @Test
    void aResultIsNoPartOfTheState() {
        LocalCopy<Names> copy = names();
        copy.apply(call(copy, names -> names.add("ann")));
        Object all = copy.apply(call(copy, Names::all)).value();
        ((List<?>) Objects.requireNonNull(all)).clear();
        assertThat(copy.apply(call(copy, Names::all)).value()).isEqualTo(List.of("ann"));
    }

    @Test
    void aCommandThatACopyDoesNotHaveStopsIt() {
        byte[] removal = call(names(), names -> names.drop("ann"));
        LocalCopy<OldNames> older = new LocalCopy<>(OldNames.class, name -> 1);
        assertThatThrownBy(() -> older.apply(removal)).hasMessageContaining("'remove'").hasMessageContaining("older");
    }

    @Test
    void otherParametersAreNeverTakenForTheOldOnes() {
        byte[] addition = call(names(), names -> names.add("ann"));
        LocalCopy<OtherNames> other = new LocalCopy<>(OtherNames.class, new OtherNames() {
            @Override
            public int add(String name, int times) {
                return times;
            }

            @Override
            public boolean remove(String name) {
                return true;
            }
        });
        assertThatThrownBy(() -> other.apply(addition)).hasMessageContaining("add[String, int]");
        byte[] removal = call(names(), names -> names.drop("ann"));
        assertThat(other.apply(removal).value()).as("a renamed method keeps its name in the log").isEqualTo(true);
    }

    interface Unmarked {
        int add(String name);
    }

    @Test
    void everyMethodIsACommandOrAQuery() {
        assertThatThrownBy(() -> new LocalCopy<>(Unmarked.class, name -> 1))
                .hasMessageContaining("Unmarked.add").hasMessageContaining("@Command");
    }

    static class Sum implements StateMachine {

        private int sum;

        @Override
        public byte[] apply(byte[] command) {
            sum += command[0];
            return new byte[] {(byte) sum};
        }

        @Override
        public byte[] query(byte[] question) {
            return new byte[] {(byte) sum};
        }

        @Override
        public void save(OutputStream out) throws IOException {
            out.write(sum);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            sum = in.read();
        }
    }

    @Test
    void aStateMachineBringsItsOwnBytes() {
        LocalCopy<StateMachine> one = new LocalCopy<>(StateMachine.class, new Sum());
        one.apply(call(one, sum -> sum.apply(new byte[] {5})));
        LocalCopy<StateMachine> two = new LocalCopy<>(StateMachine.class, new Sum());
        two.restore(one.save());
        assertThat(two.apply(call(two, sum -> sum.query(new byte[0]))).value()).isEqualTo(new byte[] {5});
    }
}
