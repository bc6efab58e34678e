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

    private static Synod open(String[] arguments) {
        if (arguments.length > 0) {
            return arguments[0].contains("://") ? Synod.connect(arguments[0]) : Synod.connect(Path.of(arguments[0]));
        }
        String url = System.getenv("SYNOD_URL"); // unlike an argument, a variable hides the token from other users
        return url == null ? EmbeddedSynod.open(Path.of("ledger-data")) : Synod.connect(url);
    }

    /** Keeps the accounts in the cluster that a URL or a cluster file names, or else in a node of its own. */
    public static void main(String[] arguments) {
        try (var synod = open(arguments);
                var accounts = synod.replicate("accounts", Accounts.class, new InMemoryAccounts())) {
            long sum = accounts.call().deposit("ann", 500); // decided, run at every copy, and the result comes back
            long now = accounts.read().balance("ann"); // sees every deposit before it, by whichever process
            System.out.println("deposited 5.00, which made it " + sum / 100.0 + "; the balance is " + now / 100.0);
        }
    }
}
