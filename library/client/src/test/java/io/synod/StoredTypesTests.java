package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What commands and snapshots hold comes back as it was, or stops the copy. */
@SuppressWarnings("SameNameButDifferent") // versions of one type
class StoredTypesTests {

    /** Of {@link #filledBank}, and the two commands that filled it, in format 1. */
    private static final String FORMAT_1_SNAPSHOT =
            "ChBhY2NvdW50c0RMaXN0PEFjY291bnRbbG9uZyBjZW50c10+IGFjY291bnRzAQECAQoKYm9va3NATGlzdDxNYXA8SW"
                    + "50ZWdlciwgU3RyaW5nPj4gYm9va3MBAQAMYnJhbmNoHkJyYW5jaFtdIGJyYW5jaAEMb3JkZXJzJExpc3Q8T3JkZXI+"
                    + "IG9yZGVycwEBAgEQVHJhbnNmZXIBAQZhbm4BBmJvYgxxdWV1ZXNATGlzdDxDb2xsZWN0aW9uPEludGVnZXI+PiBxdW"
                    + "V1ZXMBAQA=";
    private static final List<String> FORMAT_1_COMMANDS =
            List.of("CG9wZW7b5dbZBwEK", "BnJ1buK3y7oDARBUcmFuc2ZlcgEBBmFubgEGYm9i");

    sealed interface Order {}

    record Transfer(String from, String to) implements Order {}

    record Opening(Account account) implements Order {}

    static final class Account {

        final String owner;
        long cents = 5;

        Account() {
            this("nobody");
        }

        Account(String owner) {
            this.owner = owner;
        }
    }

    static final class Branch {

        final String town;

        Branch(String town) {
            this.town = town;
        }
    }

    interface Bank {

        @Command
        void open(Account account);

        @Command
        void run(Order order);

        @Query
        SortedSet<String> owners();
    }

    static final class InMemory implements Bank {

        final List<Account> accounts = new ArrayList<>();
        final List<Order> orders = new ArrayList<>();
        final List<Map<Integer, String>> books = new ArrayList<>();
        final List<Collection<Integer>> queues = new ArrayList<>();
        final Account own = new Account(UUID.randomUUID().toString());
        Branch branch = new Branch("Bern");

        @Override
        public void open(Account account) {
            accounts.add(account);
        }

        @Override
        public void run(Order order) {
            orders.add(order);
        }

        @Override
        public SortedSet<String> owners() {
            SortedSet<String> owners = new TreeSet<>(Comparator.comparingInt(String::length));
            accounts.forEach(account -> owners.add(account.owner));
            return owners;
        }
    }

    interface Swapped {

        sealed interface Order {}

        record Transfer(String to, String from) implements Order {}

        @Command
        void run(Order order);
    }

    interface Longer {

        sealed interface Order {}

        record Transfer(String from, String to, double fee) implements Order {}

        @Command
        void run(Order order);
    }

    private final InMemory bank = new InMemory();
    private final LocalCopy<Bank> copy = new LocalCopy<>(Bank.class, bank);

    private byte[] call(Consumer<Bank> code) {
        return copy.record(code).getFirst();
    }

    private InMemory filledBank() {
        copy.apply(call(to -> to.open(new Account("ann"))));
        copy.apply(call(to -> to.run(new Transfer("ann", "bob"))));
        return bank;
    }

    private InMemory restored() {
        return restored(copy.save());
    }

    private static InMemory restored(byte[] snapshot) {
        InMemory other = new InMemory();
        new LocalCopy<>(Bank.class, other).restore(snapshot);
        return other;
    }

    @Test
    void finalFieldsOfWhatAnObjectHoldsAreKept() {
        filledBank().branch = new Branch("Lugano");

        assertThat(bank.accounts.getFirst().owner).isEqualTo("ann");
        assertThat(restored()).usingRecursiveComparison().ignoringFields("own").isEqualTo(bank);
    }

    @Test
    void sortedContainersWithinOthersGoOnSorting() {
        bank.books.addAll(List.of(new TreeMap<>(), new TreeMap<>(Comparator.reverseOrder())));
        bank.books.forEach(book -> book.putAll(Map.of(1, "a", 3, "c")));
        bank.queues.addAll(List.of(new PriorityQueue<>(List.of(2, 3)), new TreeSet<>(List.of(2, 3))));

        InMemory other = restored();
        other.books.forEach(book -> book.put(2, "b"));
        other.queues.forEach(queue -> queue.add(1));

        assertThat(other.books).hasToString("[{1=a, 2=b, 3=c}, {3=c, 2=b, 1=a}]");
        assertThat(((Queue<Integer>) other.queues.getFirst()).poll()).isEqualTo(1);
        assertThat(other.queues.getLast()).containsExactly(1, 2, 3);
    }

    @Test
    void whatLostItsComparatorInFormat2KeepsItsOrderAndTakesNothingNew() {
        bank.books.add(new TreeMap<>(Comparator.comparing(String::valueOf)));
        bank.books.getFirst().putAll(Map.of(9, "a", 10, "b"));
        bank.queues.add(new TreeSet<>(Comparator.comparing(String::valueOf)));

        InMemory other = restored(copy.saveCanonical());

        assertThatThrownBy(copy::save).hasMessageContaining("InMemory.books: the comparator of a TreeMap");
        assertThat(other.books).hasToString("[{10=b, 9=a}]");
        assertThat(new LocalCopy<>(Bank.class, other).saveCanonical()).isEqualTo(copy.saveCanonical());
        assertThatThrownBy(() -> other.books.getFirst().putIfAbsent(1, "c")).isInstanceOf(Error.class)
                .hasMessageContaining("comparator");
        assertThatThrownBy(() -> other.queues.getFirst().add(1)).isInstanceOf(Error.class);
    }

    @Test
    void aHeapWhoseComparatorCannotBeRestoredIsNamed() {
        bank.queues.add(new PriorityQueue<>(Comparator.comparing(String::valueOf)));

        assertThatThrownBy(copy::save).hasMessageContaining("comparator of a PriorityQueue");
        assertThatThrownBy(() -> restored(copy.saveCanonical()))
                .hasMessageContaining("comparator of a Collection<Integer>");
    }

    @Test
    void whatEachProcessMakesItselfKeepsItsConstants() {
        bank.own.cents = 9;

        InMemory other = restored();

        assertThat(other.own.cents).isEqualTo(9);
        assertThat(other.own.owner).isNotEqualTo(bank.own.owner);
    }

    @Test
    void aKindWithFinalFieldsHasANameThatFormat1DoesNotKnow() {
        byte[] command = call(to -> to.run(new Opening(new Account("ann"))));
        copy.apply(command);

        assertThat(command).asString(StandardCharsets.ISO_8859_1).contains("Opening+");
        assertThat(((Opening) bank.orders.getFirst()).account().owner).isEqualTo("ann");
    }

    @Test
    void aResultKeepsItsComparator() {
        bank.accounts.addAll(List.of(new Account("ann"), new Account("jo")));

        assertThat(copy.apply(call(Bank::owners)).value()).hasToString("[jo, ann]");
    }

    @Test
    void aRecordWithOtherComponentsIsNeverTakenForTheOldOne() {
        LocalCopy<Swapped> swapped = new LocalCopy<>(Swapped.class, _ -> {});
        LocalCopy<Longer> longer = new LocalCopy<>(Longer.class, _ -> {});
        byte[] transfer = call(to -> to.run(new Transfer("ann", "bob")));
        byte[] withFee = longer.record(to -> to.run(new Longer.Transfer("ann", "bob", 1))).getFirst();

        assertThatThrownBy(() -> swapped.apply(transfer)).hasMessageContaining("other components");
        assertThatThrownBy(() -> longer.apply(transfer)).hasMessageContaining("other components");
        assertThatThrownBy(() -> copy.apply(withFee)).hasMessageContaining("other components");
        assertThat(bank.orders).isEmpty();
    }

    @Test
    void whatWasStoredInFormat1IsRead() {
        copy.restore(Base64.getDecoder().decode(FORMAT_1_SNAPSHOT));
        FORMAT_1_COMMANDS.forEach(command -> copy.apply(Base64.getDecoder().decode(command)));

        assertThat(bank.orders).hasSize(2).containsOnly(new Transfer("ann", "bob"));
        assertThat(bank.accounts).extracting(account -> account.owner + account.cents)
                .containsExactly("nobody5", "nobody5");
    }
}
