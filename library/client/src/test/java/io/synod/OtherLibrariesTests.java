package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import io.synod.internal.replicate.ObjectMachine;
import io.synod.internal.state.Declarations;
import io.synod.internal.state.Detachment;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import kotlin.Pair;
import kotlin.Unit;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import kotlin.collections.SetsKt;
import org.junit.jupiter.api.Test;

/**
 * The collections of Guava and Kotlin, and Kotlin's objects, come back from commands and snapshots. What needs Kotlin's
 * compiler is in the sample {@code tools/system-tests/samples/kotlin}.
 */
class OtherLibrariesTests {

    interface Empty {}

    /** Unlike the collections of Guava, it lets itself be cleared, because it is empty. */
    static final class NoLimits extends AbstractMap<String, Integer> {
        @Override
        public Set<Entry<String, Integer>> entrySet() {
            return Set.of();
        }
    }

    static final class Defaults {
        List<String> guava = ImmutableList.of("new");
        List<Integer> fixedSize = Ints.asList(1, 2);
        Set<String> kotlin = SetsKt.emptySet();
        List<String> built = CollectionsKt.build(CollectionsKt.createListBuilder());
        Map<String, Integer> own = new NoLimits();

        void change() {
            guava = ImmutableList.of("red", "green");
            fixedSize = Ints.asList(3);
            kotlin = ImmutableSet.of("one");
            built = ImmutableList.of("two");
            own = ImmutableMap.of("ann", 3);
        }
    }

    interface Shelf {
        @Command
        void put(Defaults defaults);
    }

    static final class InMemoryShelf implements Shelf {
        final List<Defaults> all = new ArrayList<>();
        final Defaults own = new Defaults();

        @Override
        public void put(Defaults defaults) {
            all.add(defaults);
        }
    }

    private static <T extends Empty> T reloaded(T fresh, T saved, Runnable change) {
        LocalCopy<Empty> copy = new LocalCopy<>(Empty.class, saved);
        change.run();
        new LocalCopy<>(Empty.class, fresh).restore(copy.save());
        return fresh;
    }

    @Test
    void readOnlyInitialValuesGiveWayToWhatIsStored() {
        InMemoryShelf saved = new InMemoryShelf();
        LocalCopy<Shelf> copy = new LocalCopy<>(Shelf.class, saved);
        Defaults changed = new Defaults();
        changed.change();
        copy.apply(copy.record(to -> to.put(changed)).getFirst());
        saved.all.add(new Defaults());
        saved.own.change();
        InMemoryShelf other = new InMemoryShelf();
        LocalCopy<Shelf> loading = new LocalCopy<>(Shelf.class, other);

        loading.restore(copy.save());

        assertThat(List.of(other.own, other.all.getFirst())).allSatisfy(defaults -> assertThat(defaults)
                .extracting("guava", "fixedSize", "kotlin", "built", "own").containsExactly(List.of("red", "green"),
                        List.of(3), Set.of("one"), List.of("two"), Map.of("ann", 3)));
        assertThat(other.all.getLast().guava).containsExactly("new");
    }

    static final class Ordered implements Empty {
        Set<String> names = SetsKt.emptySet();
        Map<String, Integer> ranks = new HashMap<>();
        SortedSet<String> sorted = ImmutableSortedSet.of();
        SortedSet<String> byLength = new ImmutableSortedSet.Builder<>(Comparator.comparing(String::length)).build();
        final Queue<String> latest = EvictingQueue.create(2);
    }

    @Test
    void setsAndMapsKeepTheirOrder() {
        Ordered saved = new Ordered();

        Ordered other = reloaded(new Ordered(), saved, () -> {
            saved.names = ImmutableSet.of("z", "a", "m");
            saved.ranks = ImmutableMap.of("z", 1, "a", 2);
            saved.sorted = ImmutableSortedSet.of("a", "z").descendingSet();
            saved.byLength = ImmutableSortedSet.copyOf(saved.byLength.comparator(), List.of("aaa", "z"));
        });

        assertThat(other.names).containsExactly("z", "a", "m");
        assertThat(other.ranks.keySet()).containsExactly("z", "a");
        assertThat(other.sorted).containsExactly("z", "a");
        assertThat(other.byLength).containsExactly("z", "aaa");
    }

    @Test
    void aCollectionThatCanBeChangedIsFilledAgain() {
        Ordered saved = new Ordered();
        Ordered other = reloaded(new Ordered(), saved, () -> saved.latest.addAll(List.of("a", "b")));

        other.latest.add("c");

        assertThat(other.latest).containsExactly("b", "c");
    }

    record Ranked(Set<String> names, Unit unit) {}

    @Test
    void anEventKeepsItsOrderAndItsKotlinObject() {
        Ranked copy = (Ranked) new Detachment(Declarations.NONE)
                .copy(new Ranked(ImmutableSet.of("z", "a", "m"), Unit.INSTANCE));

        assertThat(copy.names).containsExactly("z", "a", "m");
        assertThat(copy.unit).isSameAs(Unit.INSTANCE);
    }

    interface Pairs {
        @Command
        void add(Pair<String, Unit> pair);
    }

    static class InMemoryPairs implements Pairs {
        final List<Pair<String, Unit>> pairs = new ArrayList<>();
        Map<String, String> notes = MapsKt.emptyMap();

        @Override
        public void add(Pair<String, Unit> pair) {
            pairs.add(pair);
        }
    }

    @Test
    void aKotlinObjectKeepsItsIdentityThroughACommandAndASnapshot() {
        InMemoryPairs saved = new InMemoryPairs();
        LocalCopy<Pairs> copy = new LocalCopy<>(Pairs.class, saved);
        InMemoryPairs other = new InMemoryPairs();

        copy.apply(copy.record(to -> to.add(new Pair<>("ann", Unit.INSTANCE))).getFirst());
        new LocalCopy<>(Pairs.class, other).restore(copy.save());

        assertThat(saved.pairs.getFirst().getSecond()).isSameAs(Unit.INSTANCE);
        assertThat(other.pairs.getFirst().getSecond()).isSameAs(Unit.INSTANCE);
    }

    static final class WithMoreNotes extends InMemoryPairs {
        Map<String, String> more = MapsKt.emptyMap();
    }

    @Test
    void aNewFieldMayBeginWithTheSameEmptyMapAsAnOlderOne() {
        WithMoreNotes newer = new WithMoreNotes();
        var machine = new ObjectMachine<>(Annotations.copyOf(Pairs.class, newer), ObjectMachine.Observer.NONE);

        machine.define(Annotations.copyOf(Pairs.class, new InMemoryPairs()).schema());

        assertThat(newer.more).isEmpty();
    }

    static final class Declared implements Empty {
        ImmutableList<String> tags = ImmutableList.of();
    }

    @Test
    void aCollectionThatIsDeclaredByItsOwnClassIsRefusedWithARemedy() {
        assertThatThrownBy(() -> new LocalCopy<>(Empty.class, new Declared()))
                .hasMessageContainingAll("Declared.tags", "ImmutableList", "declare it by its interface", "List, Set");
    }
}
