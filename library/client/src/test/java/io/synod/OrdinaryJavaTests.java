package io.synod;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What Java programmers write without a thought can be replicated. */
class OrdinaryJavaTests {

    interface Store<V> {
        @Command
        int add(V value);

        @Query
        List<V> all();

        default int addTwice(V value) {
            add(value);
            return add(value);
        }

        @Override
        String toString();
    }

    interface Names extends Store<String> {}

    interface Redeclared extends Store<String> {
        @Command
        @Override
        int add(String value);
    }

    interface Moments extends Store<Values> {}

    record Values(OffsetDateTime offset, ZonedDateTime zoned, OffsetTime time, ZoneId zone, ZoneOffset shift,
            Period period, Year year, YearMonth month, MonthDay day, URI uri, Currency currency) {}

    static class InMemory<V> implements Store<V> {
        private final System.Logger logger = System.getLogger("store");
        private final List<V> values = new ArrayList<>();

        @Override
        @SuppressWarnings("UseCorrectAssertInTests") // applications do write them
        public int add(V value) {
            assert values.size() < 1_000;
            logger.log(System.Logger.Level.TRACE, "adding");
            values.add(value);
            return values.size();
        }

        @Override
        public List<V> all() {
            return values;
        }

        @Override
        public String toString() {
            return values.toString();
        }
    }

    static final class NamesInMemory extends InMemory<String> implements Names, Redeclared {}

    static final class MomentsInMemory extends InMemory<Values> implements Moments {}

    /** Runs calls at one copy, and returns what a second copy has that is restored from the first one's snapshot. */
    private static <T extends Store<?>> @Nullable Object restoredAfter(Class<T> type, Supplier<T> objects,
            Consumer<T> calls) {
        LocalCopy<T> first = new LocalCopy<>(type, objects.get());
        first.record(calls).forEach(call -> assertThat(first.apply(call).failure()).isNull());
        LocalCopy<T> second = new LocalCopy<>(type, objects.get());
        second.restore(first.save());
        return second.apply(second.record(store -> store.all()).getFirst()).value();
    }

    @Test
    void genericParentsAssertsLoggersAndDefaultMethodsWork() {
        assertThat(restoredAfter(Names.class, NamesInMemory::new, names -> names.addTwice("ann")))
                .isEqualTo(List.of("ann", "ann"));
    }

    @Test
    void aCommandThatIsDeclaredAgainIsOneCommandThroughEitherInterface() {
        assertThat(restoredAfter(Redeclared.class, NamesInMemory::new, names -> {
            Store<String> parent = names;
            names.add("ann");
            parent.add("bob");
        })).isEqualTo(List.of("ann", "bob"));
    }

    @Test
    void theValueTypesOfTheJdkComeBackEqual() {
        // The second half past two of a night in which clocks are set back.
        ZonedDateTime zoned = ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]");
        Values values = new Values(zoned.toOffsetDateTime(), zoned, OffsetTime.MAX, zoned.getZone(), ZoneOffset.MIN,
                Period.of(1, -2, 3), Year.of(12_345), YearMonth.of(12_345, 6), MonthDay.of(2, 29),
                URI.create("urn:synod:a%20b"), Currency.getInstance("EUR"));
        assertThat(restoredAfter(Moments.class, MomentsInMemory::new, moments -> moments.add(values)))
                .isEqualTo(List.of(values));
    }
}
