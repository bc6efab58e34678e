package io.synod;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.internal.state.DeepCopier;
import io.synod.internal.state.reflect.Declarations;
import io.synod.lock.internal.LockTable;
import io.synod.lock.internal.LocksInMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import kotlin.Pair;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Java 26 warns when reflection sets a final field, so the library does without that for ordinary classes. */
class FinalFieldsTests {

    private static int tickets;

    private final Logger logger = Logger.getLogger("io.synod.internal.state.StateField");
    private final List<String> setByReflection = new CopyOnWriteArrayList<>();

    @BeforeEach
    void listen() {
        long thread = Thread.currentThread().threadId();
        logger.setLevel(Level.FINE);
        logger.setFilter(line -> {
            if (line.getLongThreadID() == thread) {
                setByReflection.add(line.getMessage().replaceAll("The final field (\\S+) .*", "$1"));
            }
            return false;
        });
    }

    @AfterEach
    void stopListening() {
        logger.setFilter(null);
        logger.setLevel(null);
    }

    static class Named {
        final String name;

        Named(String name) {
            this.name = Objects.requireNonNull(name, "name");
        }
    }

    /** Its parameters of one type come in another order than its fields. */
    static final class Item extends Named {
        final long cents;
        final long count;
        final Pair<String, List<String>> origin;
        final Map<String, Long> sales = new HashMap<>();
        final AtomicLong views = new AtomicLong();
        int stars = 3;

        Item(long count, long cents, Pair<String, List<String>> origin, String name) {
            super(name);
            this.count = count;
            this.cents = cents;
            this.origin = origin;
        }
    }

    static final class Basket {
        final List<Item> items = new ArrayList<>();
        final List<String> steps = List.of("pick", "pay");
        final Totals totals = new Totals();
    }

    static final class Totals {
        final long[] byDay = new long[7];
        final BitSet days = new BitSet();
    }

    static final class Node {
        final String name;
        final List<Node> neighbours = new ArrayList<>();

        Node(String name) {
            this.name = name;
        }
    }

    interface Shop {
        @Command
        void add(Item item);
    }

    static final class InMemoryShop implements Shop {
        final Map<String, Basket> baskets = new HashMap<>();
        final List<Node> nodes = new ArrayList<>();
        final List<String> towns = ImmutableList.of("Bern");
        final List<String> colours = Arrays.asList("red", "green");
        final Set<String> units = Set.of("kg", "m", "l");
        final AtomicLong sold = new AtomicLong();
        final Named owner = new Named("ann");
        final Totals totals = new Totals();
        Map<String, Long> watched = Map.of();

        @Override
        public void add(Item item) {
            Basket basket = baskets.computeIfAbsent(item.name, name -> new Basket());
            basket.items.add(item);
            basket.totals.byDay[1] += item.cents;
            totals.days.set(1);
            sold.incrementAndGet();
            watched = item.sales;
        }
    }

    private static Item item(String name) {
        Item item = new Item(2, 150, new Pair<>("farm", List.of("organic")), name);
        item.sales.put("May", 4L);
        item.views.set(9);
        item.stars = 5;
        return item;
    }

    /** Saves a state, tries the snapshot out, and loads it into another object. */
    private static <T> void carryOver(Class<T> type, T from, Runnable change, T to) {
        var machine = new ObjectMachine<>(Annotations.copyOf(type, from), ObjectMachine.Observer.NONE);
        machine.define(machine.copy().schema());
        change.run();
        ObjectMachine.Saved saved = machine.save();
        saved.check().run();
        new LocalCopy<>(type, to).restore(saved.bytes());
    }

    @Test
    void aCommandAndAnEventSetNone() {
        InMemoryShop shop = new InMemoryShop();
        LocalCopy<Shop> copy = new LocalCopy<>(Shop.class, shop);

        copy.apply(copy.record(to -> to.add(item("pear"))).getFirst());
        Object event = new DeepCopier(Declarations.NONE).copy(item("pear"));

        assertThat(List.of(shop.baskets.values().iterator().next().items.getFirst(), event))
                .allSatisfy(read -> assertThat(read).usingRecursiveComparison().isEqualTo(item("pear")));
        assertThat(setByReflection).isEmpty();
    }

    @Test
    void aSnapshotAndItsTrialSetNone() {
        InMemoryShop saved = new InMemoryShop();
        InMemoryShop other = new InMemoryShop();

        carryOver(Shop.class, saved, () -> saved.add(item("pear")), other);

        assertThat(other).usingRecursiveComparison().isEqualTo(saved);
        assertThat(other.watched).isSameAs(other.baskets.values().iterator().next().items.getFirst().sales);
        assertThat(setByReflection).isEmpty();
    }

    @Test
    void aLargeSnapshotAndItsTrialSetNone() {
        InMemoryShop saved = new InMemoryShop();
        InMemoryShop other = new InMemoryShop();

        carryOver(Shop.class, saved, () -> {
            Item item = item("pear");
            for (long i = 0; i < 2_000; i++) {
                item.sales.put(i + "x".repeat(1_000), i);
            }
            saved.add(item);
        }, other);

        assertThat(other.watched).hasSize(2_001);
        assertThat(setByReflection).isEmpty();
    }

    @Test
    void objectsThatHoldEachOtherComeBackSo() {
        InMemoryShop saved = new InMemoryShop();
        InMemoryShop other = new InMemoryShop();

        carryOver(Shop.class, saved, () -> {
            saved.nodes.addAll(List.of(new Node("a"), new Node("b")));
            saved.nodes.getFirst().neighbours.add(saved.nodes.getLast());
            saved.nodes.getLast().neighbours.add(saved.nodes.getFirst());
        }, other);

        assertThat(other.nodes.getFirst().neighbours).containsExactly(other.nodes.getLast());
        assertThat(other.nodes.getLast().neighbours).containsExactly(other.nodes.getFirst());
        assertThat(setByReflection).isEmpty();
    }

    private static LocksInMemory locks() {
        return new LocksInMemory(holder -> {}, new LocksInMemory.Clocks() {
            @Override
            public long logMillis() {
                return 1;
            }

            @Override
            public boolean isReplay() {
                return false;
            }
        });
    }

    @Test
    void theLockTableSetsNone() {
        LocksInMemory saved = locks();
        LocksInMemory other = locks();

        carryOver(LockTable.class, saved, () -> {
            saved.acquire("door", 1, 1, 1_000, true);
            saved.acquire("door", 2, 1, 1_000, true);
        }, other);

        assertThat(other.holder("door")).isNotNull().isEqualTo(saved.holder("door"));
        assertThat(setByReflection).isEmpty();
    }

    static final class Ticket {
        final String owner;

        Ticket(String owner) {
            this.owner = owner;
            tickets++;
        }
    }

    /** Its constructor stores almost every argument as it is. */
    static final class Capped {
        final int number;

        Capped(int number) {
            this.number = number == 7 ? 8 : number;
        }
    }

    static final class Parent {
        final Child child;

        Parent(Child child) {
            this.child = child;
        }
    }

    static final class Child {
        @Nullable
        Parent parent;
    }

    record Odd(Ticket ticket, Capped capped, Parent parent) {}

    @Test
    void aConstructorThatDoesMoreThanStoreIsNotCalled() {
        Odd odd = new Odd(new Ticket("ann"), new Capped(1), new Parent(new Child()));
        odd.parent.child.parent = odd.parent;
        int before = tickets;

        Odd copy = (Odd) new DeepCopier(Declarations.NONE).copy(odd);

        assertThat(copy).usingRecursiveComparison().isEqualTo(odd);
        assertThat(copy.parent.child.parent).isSameAs(copy.parent);
        assertThat(tickets).isEqualTo(before);
        assertThat(setByReflection).containsExactly("Ticket.owner", "Capped.number", "Parent.child");
    }

    static final class Tagged {
        final Set<String> tags;

        Tagged() {
            this(new TreeSet<>());
        }

        Tagged(Set<String> tags) {
            this.tags = tags;
        }
    }

    interface Tags {
        @Command
        void put(Tagged tagged);
    }

    static final class InMemoryTags implements Tags {
        Tagged last = new Tagged();

        @Override
        public void put(Tagged tagged) {
            last = tagged;
        }
    }

    /** Release 0.3.0 filled the set of the constructor without arguments, and a replay of its log must agree. */
    @Test
    void anArgumentStillGetsTheContainersOfItsConstructorWithoutArguments() {
        InMemoryTags tags = new InMemoryTags();
        LocalCopy<Tags> copy = new LocalCopy<>(Tags.class, tags);

        copy.apply(copy.record(to -> to.put(new Tagged(Set.of("b", "a")))).getFirst());

        assertThat(tags.last.tags).isInstanceOf(TreeSet.class).containsExactly("a", "b");
        assertThat(setByReflection).isEmpty();
    }

    static final class Audit {
        final AtomicLong created;
        final AtomicLong updated;

        Audit() {
            created = new AtomicLong();
            updated = created;
        }

        Audit(AtomicLong created, AtomicLong updated) {
            this.created = created;
            this.updated = updated;
        }
    }

    /** One of the fields that share a value belongs to another object. */
    static final class Span {
        final long[] from;
        final long[] to;
        final AtomicLong count;
        final Audit audit;

        Span() {
            from = new long[1];
            to = from;
            count = new AtomicLong();
            audit = new Audit(count, new AtomicLong());
        }

        Span(long[] from, long[] to, AtomicLong count, Audit audit) {
            this.from = from;
            this.to = to;
            this.count = count;
            this.audit = audit;
        }
    }

    interface Audits {
        @Command
        void add(Audit audit);
    }

    static final class InMemoryAudits implements Audits {
        final List<Audit> audits = new ArrayList<>();
        final List<Span> spans = new ArrayList<>();

        @Override
        public void add(Audit audit) {
            audits.add(audit);
        }
    }

    private static Audit audit() {
        return new Audit(new AtomicLong(1), new AtomicLong(2));
    }

    @Test
    void fieldsThatBeginWithOneValueGetTheirOwnFromACommand() {
        InMemoryAudits audits = new InMemoryAudits();
        LocalCopy<Audits> copy = new LocalCopy<>(Audits.class, audits);

        copy.apply(copy.record(to -> to.add(audit())).getFirst());

        assertThat(audits.audits.getFirst().created).hasValue(1);
        assertThat(audits.audits.getFirst().updated).hasValue(2);
    }

    @Test
    void fieldsThatBeginWithOneValueGetTheirOwnInATrial() {
        InMemoryAudits saved = new InMemoryAudits();
        InMemoryAudits other = new InMemoryAudits();

        carryOver(Audits.class, saved,
                () -> saved.spans.add(new Span(new long[] {3}, new long[] {4}, new AtomicLong(5), audit())), other);

        assertThat(other.spans.getFirst()).extracting("from", "to").containsExactly(new long[] {3}, new long[] {4});
        assertThat(other.spans.getFirst().count).hasValue(5);
        assertThat(other.spans.getFirst().audit.created).hasValue(1);
    }

    interface Empty {}

    static final class Quota {
        static final AtomicLong USUAL = new AtomicLong(10);

        final AtomicLong limit;

        /** Because of the comparator, a load keeps the object that the constructor has made. */
        final Set<String> users = new TreeSet<>(Comparator.comparingInt(String::length));

        Quota() {
            this(USUAL);
        }

        Quota(AtomicLong limit) {
            this.limit = limit;
        }
    }

    static final class Limited implements Empty {
        Quota quota = new Quota();
    }

    @Test
    void aLoadLeavesTheSharedDefaultOfAKeptObjectUnchanged() {
        Limited saved = new Limited();
        Limited other = new Limited();

        carryOver(Empty.class, saved, () -> saved.quota = new Quota(new AtomicLong(99)), other);

        assertThat(other.quota.limit).hasValue(99);
        assertThat(Quota.USUAL).hasValue(10);
    }

    static final class Row {
        static final List<String> BLANK = Arrays.asList("", "");

        final List<String> cells;

        Row() {
            cells = BLANK;
        }

        Row(String cell) {
            cells = Arrays.asList(cell, cell);
        }
    }

    static final class Sheet implements Empty {
        final List<Row> rows = new ArrayList<>();
        final List<String> defaults = List.of("a");
        List<String> current = defaults;
        final List<String> first = List.of("b");
        List<String> latest = first;
    }

    @Test
    void aSharedDefaultDoesNotTakeThePlaceOfAnEqualList() {
        Sheet saved = new Sheet();
        Sheet other = new Sheet();

        carryOver(Empty.class, saved, () -> saved.rows.add(new Row("")), other);

        assertThat(other.rows.getFirst().cells).isEqualTo(Row.BLANK).isNotSameAs(Row.BLANK);
    }

    /** Fields are stored in the order of their names, so the final one comes last in one pair only. */
    @Test
    void aReadOnlyListIsStillSharedAfterALoad() {
        Sheet other = new Sheet();

        carryOver(Empty.class, new Sheet(), () -> {}, other);

        assertThat(other.current).isSameAs(other.defaults);
        assertThat(other.latest).isSameAs(other.first);
        assertThat(setByReflection).doesNotContain("Sheet.first");
    }

    static final class Crate {
        static final List<List<String>> OF_DEFAULTS = new CopyOnWriteArrayList<>();

        final String label;
        final List<String> items = new ArrayList<>();

        Crate() {
            this("");
            OF_DEFAULTS.add(items);
        }

        Crate(String label) {
            this.label = label;
        }
    }

    @Test
    void aListWhoseElementsWereMovedDoesNotKeepThem() {
        Crate crate = new Crate("fruit");
        crate.items.add("pear");

        Crate copy = (Crate) new DeepCopier(Declarations.NONE).copy(crate);

        assertThat(copy.items).containsExactly("pear");
        assertThat(Crate.OF_DEFAULTS).isNotEmpty().allMatch(List::isEmpty);
    }

    static final class Inbox {
        final List<String> all;
        final List<String> unread;

        Inbox() {
            all = new ArrayList<>();
            unread = all;
        }

        Inbox(List<String> unread) {
            this.all = new ArrayList<>();
            this.unread = unread;
        }
    }

    interface Mail {
        @Command
        void put(Inbox inbox);
    }

    static final class InMemoryMail implements Mail {
        Inbox last = new Inbox();

        @Override
        public void put(Inbox inbox) {
            last = inbox;
        }
    }

    /** Release 0.3.0 filled the one list twice, and a replay of its log must agree. */
    @Test
    void listsThatBeginAsOneAreStillOneInACommand() {
        InMemoryMail mail = new InMemoryMail();
        LocalCopy<Mail> copy = new LocalCopy<>(Mail.class, mail);

        copy.apply(copy.record(to -> to.put(new Inbox(List.of("hello")))).getFirst());

        assertThat(mail.last.unread).containsExactly("hello").isSameAs(mail.last.all);
    }
}
