package ledger;

import io.synod.testing.CopySimulation;
import ledger.Ledger.Accounts;
import ledger.Ledger.InMemoryAccounts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LedgerTests {

    @Test
    @Tag("slow")
    void copiesStayEqual() {
        CopySimulation.of(Accounts.class, InMemoryAccounts::new)
                .calls((accounts, random) -> accounts.deposit("account " + random.nextInt(5), random.nextInt(1_000)))
                .calls((accounts, random) -> accounts.balance("account " + random.nextInt(5)))
                .run();
    }
}
