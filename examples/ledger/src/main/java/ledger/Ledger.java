package ledger;

import io.synod.Command;
import io.synod.Query;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.nio.file.Path;
import java.util.TreeMap;

/** Accounts of which every process has the same copy. */
public final class Ledger {

    interface Accounts {
        @Command
        long deposit(String account, long cents);

        @Query
        long balance(String account);
    }

    static final class InMemoryAccounts implements Accounts {
        private final TreeMap<String, Long> balances = new TreeMap<>();

        @Override
        public long deposit(String account, long cents) {
            return balances.merge(account, cents, Long::sum);
        }

        @Override
        public long balance(String account) {
            return balances.getOrDefault(account, 0L);
        }
    }

    /** Keeps the accounts in a node of its own, or in the cluster whose file is the argument. */
    public static void main(String[] arguments) {
        try (var synod = arguments.length == 0 ? EmbeddedSynod.open(Path.of("ledger-data"))
                : Synod.connect(Path.of(arguments[0]));
                var accounts = synod.replicate("accounts", Accounts.class, new InMemoryAccounts())) {
            long sum = accounts.call().deposit("ann", 500); // decided, run at every copy, and the result comes back
            long now = accounts.read().balance("ann"); // sees every deposit before it, by whichever process
            System.out.println("deposited 5.00, which made it " + sum / 100.0 + "; the balance is " + now / 100.0);
        }
    }
}
