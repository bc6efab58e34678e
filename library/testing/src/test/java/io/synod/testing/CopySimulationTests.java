package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Command;
import io.synod.CommandContext;
import io.synod.Query;
import io.synod.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Objects with the faults that copies have in practice are found, each with a seed that shows it again, and sound ones
 * pass.
 */
class CopySimulationTests {

    interface Accounts {

        @Command
        long deposit(String account, long cents);

        /** Takes cents from accounts until there is enough, and says which it took from. */
        @Command
        List<String> collect(long cents);

        @Query
        long balance(String account);
    }

    static class Sound implements Accounts {

        protected final Map<String, Long> balances = balances();

        protected Map<String, Long> balances() {
            return new TreeMap<>();
        }

        @Override
        public long deposit(String account, long cents) {
            if (cents == 0) {
                throw new IllegalArgumentException("nothing to deposit");
            }
            return balances.merge(account, cents, Long::sum);
        }

        @Override
        public List<String> collect(long cents) {
            List<String> from = new ArrayList<>();
            long left = cents;
            for (Map.Entry<String, Long> account : balances.entrySet()) {
                long taken = Math.min(left, account.getValue());
                if (taken > 0) {
                    from.add(account.getKey());
                    account.setValue(account.getValue() - taken);
                    left -= taken;
                }
            }
            return from;
        }

        @Override
        public long balance(String account) {
            return balances.getOrDefault(account, 0L);
        }
    }

    private static CopySimulation<Accounts> simulation(Supplier<Accounts> copies) {
        return CopySimulation.of(Accounts.class, copies)
                .calls((accounts, random) -> accounts.deposit("account " + random.nextInt(9), random.nextInt(100)))
                .calls((accounts, random) -> accounts.collect(random.nextInt(200)))
                .calls((accounts, random) -> accounts.balance("account " + random.nextInt(9)));
    }

    @Test
    void aSoundObjectPasses() {
        assertThatCode(() -> simulation(Sound::new).run()).doesNotThrowAnyException();
    }

    private static void fails(Supplier<Accounts> copies, String... why) {
        String[] message = new String[1];
        assertThatThrownBy(() -> simulation(copies).run()).isInstanceOf(AssertionError.class)
                .satisfies(error -> message[0] = String.valueOf(error.getMessage())).hasMessageContainingAll(why);
        Matcher seed = Pattern.compile("seed (\\d+)").matcher(message[0]);
        if (seed.find()) {
            assertThatThrownBy(() -> simulation(copies).seed(Long.parseLong(seed.group(1))).run())
                    .isInstanceOf(AssertionError.class);
        }
    }

    @Test
    void theClockIsFound() {
        fails(() -> new Sound() {
            @Override
            public long deposit(String account, long cents) {
                return super.deposit(account, cents) + System.currentTimeMillis() % 2;
            }
        }, "deposit(account");
    }

    @Test
    void aClockOfSecondsIsFound() {
        fails(() -> new Sound() {
            @Override
            public long deposit(String account, long cents) {
                return super.deposit(account, cents) + System.currentTimeMillis() / 1_000;
            }
        }, "deposit(account");
    }

    @Test
    void theOrderOfAHashMapIsFound() {
        fails(() -> new Sound() {
            @Override
            protected Map<String, Long> balances() {
                return new HashMap<>();
            }
        }, "collect(");
    }

    @Test
    void whatASnapshotLeavesOutIsFound() {
        fails(() -> new Sound() {
            private final transient Set<String> known = new HashSet<>();

            @Override
            public long deposit(String account, long cents) {
                return known.add(account) ? super.deposit(account, cents) : -super.deposit(account, cents);
            }
        }, "deposit(account");
    }

    @Test
    void aQueryThatChangesTheStateIsFound() {
        fails(() -> new Sound() {
            @Override
            public long balance(String account) {
                return deposit(account, 1);
            }
        }, "changed its state by the query balance(account");
    }

    @Version(2)
    static class WithAFee extends Sound {
        int fee() {
            return 1;
        }

        @Override
        public long deposit(String account, long cents) {
            return super.deposit(account, cents + fee());
        }
    }

    @Version(2)
    static final class WithAFeeOnceActive extends WithAFee {
        @Override
        int fee() {
            return CommandContext.activeVersion() - 1;
        }
    }

    @Test
    void aNewerVersionThatBehavesOtherwiseBeforeItIsActiveIsFound() {
        assertThatThrownBy(() -> simulation(WithAFee::new).rollingOutOver(simulation(Sound::new)).run())
                .isInstanceOf(AssertionError.class).hasMessageContaining("newer than the active version");
        simulation(WithAFeeOnceActive::new).rollingOutOver(simulation(Sound::new)).seeds(200).run();
    }
}
