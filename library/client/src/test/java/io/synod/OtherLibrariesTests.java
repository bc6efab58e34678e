package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import io.synod.internal.replicate.object.ObjectMachine;
import io.synod.internal.state.DeepCopier;
import io.synod.internal.state.format.StateReader;
import io.synod.internal.state.reflect.Declarations;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import kotlin.Metadata;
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

    /** Holds a {@link Sorted}. */
    private static final String SORTED_BY_RELEASE_030 =
            "AwACAAcMU29ydGVkAAYIZG93bgACBRJTb3J0ZWRTZXQAAgAABAAMU3RyaW5nAAAOaW5kZXhlcwAGBQhMaXN0AAIAAAgH"
                    + "CkluZGV4i8+LyA4CCndvcmRzAAIEdXAACgUGU2V0AAIAAAQAAAAAAAAAAAAAAAAAAQEFAAQBAnoBAmEBAQECBQEJAAQB"
                    + "AmIBAnkBCQAEAQJhAQJ6";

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
        SortedSet<String> byLength = new ImmutableSortedSet.Builder<>(Comparator.comparingInt(String::length)).build();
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
        Ranked copy = (Ranked) new DeepCopier(Declarations.NONE)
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

    static class Tagged implements Empty {
        List<String> tags = CollectionsKt.emptyList();
    }

    @Version(2)
    static final class Labelled extends Tagged {
        List<String> labels = CollectionsKt.emptyList();
        List<Integer> counts = Ints.asList(1, 2);
    }

    @Test
    void aNewFieldDoesNotGetTheElementsOfAnOlderOneThatBeganWithTheSameList() {
        Tagged saved = new Tagged();
        LocalCopy<Empty> copy = new LocalCopy<>(Empty.class, saved);
        saved.tags = new ArrayList<>(List.of("red"));
        Labelled other = new Labelled();
        var machine = new ObjectMachine<>(Annotations.copyOf(Empty.class, other), ObjectMachine.Observer.NONE);

        machine.restore(copy.save(), null);
        other.counts.set(0, 3);

        assertThat(other.tags).containsExactly("red");
        assertThat(other.labels).isEmpty();
        assertThat(other.counts).containsExactly(3, 2);
    }

    @Test
    void aNewFieldDoesNotGetTheElementsOfAnOlderOneFromFormat2() {
        Tagged saved = new Tagged();
        saved.tags = List.of("red");
        Labelled other = new Labelled();
        var machine = new ObjectMachine<>(Annotations.copyOf(Empty.class, other), ObjectMachine.Observer.NONE);

        machine.restoreFormer(new StateReader(new LocalCopy<>(Empty.class, saved).saveCanonical()));

        assertThat(other.tags).containsExactly("red");
        assertThat(other.labels).isEmpty();
    }

    static final class Colour {
        final String name;

        Colour(String name) {
            this.name = name;
        }
    }

    abstract static sealed class Bucket {
        final List<Colour> colours;

        Bucket(List<Colour> colours) {
            this.colours = colours;
        }
    }

    /** This is what Kotlin makes of {@code object Open : Bucket(mutableListOf())}. */
    @Metadata
    static final class Open extends Bucket {
        static final Open INSTANCE = new Open();

        private Open() {
            super(new ArrayList<>());
        }
    }

    @Metadata
    static final class Closed extends Bucket {
        static final Closed INSTANCE = new Closed();

        private Closed() {
            super(CollectionsKt.listOf(new Colour("red"), new Colour("green")));
        }
    }

    static final class Buckets implements Empty {
        final List<Bucket> all = new ArrayList<>();
    }

    @Test
    void aKotlinObjectThatInheritsAChangeableValueIsStored() {
        Buckets saved = new Buckets();

        Buckets other = reloaded(new Buckets(), saved, () -> {
            Open.INSTANCE.colours.add(new Colour("blue"));
            saved.all.addAll(List.of(Open.INSTANCE, Closed.INSTANCE));
        });
        Open.INSTANCE.colours.clear();

        assertThat(other.all.getFirst().colours).extracting("name").containsExactly("blue");
        assertThat(other.all.getLast()).isSameAs(Closed.INSTANCE);
    }

    /** This is what Kotlin makes of {@code object Till { var cents = 0L }}. */
    @Metadata
    static final class Till implements Empty {
        static final Till INSTANCE = new Till();
        static long cents;

        private Till() {}
    }

    @Metadata
    static final class Greeter implements Empty {
        static final Greeter INSTANCE = new Greeter();
        static final String GREETING = "hello";

        private Greeter() {}
    }

    @Test
    void aKotlinObjectIsReplicatedOnlyIfARestartLosesNothing() {
        assertThatThrownBy(() -> new MachineRig<>(Empty.class, Till.INSTANCE))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContainingAll("cents", "Make it a class");
        assertThat(new MachineRig<>(Empty.class, Greeter.INSTANCE).machine().copy().storesFields()).isTrue();
    }

    static final class Index {
        SortedSet<String> words = ImmutableSortedSet.of("a");
    }

    static final class Sorted implements Empty {
        final List<Index> indexes = new ArrayList<>();
        SortedSet<String> down = ImmutableSortedSet.<String>reverseOrder().build();
        Set<String> up = ImmutableSortedSet.of();
    }

    /** Release 0.3.0 took the natural order of Guava and its reverse for comparators of the application. */
    @Test
    void sortedSetsOfRelease030AreLoadedAndSavedAgain() {
        Sorted loaded = new Sorted();
        LocalCopy<Empty> copy = new LocalCopy<>(Empty.class, loaded);
        Sorted other = new Sorted();

        copy.restore(Base64.getDecoder().decode(SORTED_BY_RELEASE_030));
        new LocalCopy<>(Empty.class, other).restore(copy.save());

        assertThat(List.of(loaded, other)).allSatisfy(sorted -> {
            assertThat(sorted.up).isInstanceOf(SortedSet.class).containsExactly("a", "z");
            assertThat(sorted.down).containsExactly("z", "a");
            assertThat(sorted.indexes.getFirst().words).containsExactly("b", "y");
        });
    }

    static final class Glossary {
        SortedSet<String> words = new ImmutableSortedSet.Builder<>(Comparator.comparingInt(String::length))
                .add("aaa", "z").build();
    }

    static final class Glossaries implements Empty {
        final List<Glossary> all = new ArrayList<>();
    }

    @Test
    void aReadOnlySetWithAComparatorIsSavedAgainAfterALoad() {
        Glossaries saved = new Glossaries();
        LocalCopy<Empty> first = new LocalCopy<>(Empty.class, saved);
        saved.all.add(new Glossary());
        LocalCopy<Empty> second = new LocalCopy<>(Empty.class, new Glossaries());
        Glossaries other = new Glossaries();

        second.restore(first.save());
        new LocalCopy<>(Empty.class, other).restore(second.save());

        assertThat(other.all.getFirst().words).containsExactly("z", "aaa");
    }

    static final class Team {
        Set<String> names = new HashSet<>();
    }

    @Test
    void aCopyKeepsAnOrderThatTheInitialValueLacks() {
        Team team = new Team();
        team.names = ImmutableSet.of("z", "a", "m");

        Team copy = (Team) new DeepCopier(Declarations.NONE).copy(team);

        assertThat(copy.names).containsExactly("z", "a", "m");
    }
}
