package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A later version of a class reads the state of an earlier one by the names of its parts. */
@SuppressWarnings("SameNameButDifferent") // versions of one type
class EvolutionTests {

    /** Of {@link #first}, as the first library of format 3 wrote it. */
    private static final String FORMAT_3_SNAPSHOT =
            "AwACAAcKRmlyc3QACAZhbGwAAgUITGlzdAACAAAEBwpHdWVzdLPXtucEBA5mcmllbmRzAAYFCExpc3QAAgAABAhuYW"
                    + "1lAAgADFN0cmluZwAADGd1ZXN0cwAKBQZNYXAABAAACAAABAhzb2xkAAwABmludAAADnRpY2tldHMADgUITGlzdAAC"
                    + "AAAQBgxUaWNrZXSq+7KYCQoIc2VhdAAMCHVzZXIACAhraW5kABICCEtpbmQABgpDSEVBUAABCERFQVIAAQxVTlVTRU"
                    + "QAAQ5wYXltZW50ABQIDlBheW1lbnQAAghDYXNoABYGCENhc2jUwZi3AwIKY2VudHMADAxleHRyYXMAGAUITGlzdAAC"
                    + "AAAIAAAAAAAAAAAAAAAAAAEBAQEEBQEBAQIFAQEBAggKAQZhbm4BBmJvYggUAQMJBAEGYW5uCBQBBmJvYggKAgEBAQ"
                    + "IFDgEGYW5uAQhERUFSAQhDYXNoBWQBAUECAQh3aW5l";

    interface Hall {}

    static final class First implements Hall {
        enum Kind {
            CHEAP, DEAR, UNUSED
        }

        sealed interface Payment {}

        record Cash(int cents) implements Payment {}

        record Ticket(int seat, String user, Kind kind, Payment payment, List<String> extras) {}

        static final class Guest {
            String name = "";
            List<Guest> friends = new ArrayList<>();
        }

        final List<Guest> all = new ArrayList<>();
        final Map<String, Guest> guests = new TreeMap<>();
        final List<Ticket> tickets = new ArrayList<>();
        int sold;
    }

    @Version(2)
    static final class Second implements Hall, Migration {
        enum Kind {
            FREE, @Formerly("DEAR") PREMIUM, CHEAP
        }

        sealed interface Payment {}

        record Card(String number) implements Payment {}

        @Formerly("Cash")
        record Coins(int cents) implements Payment {}

        record Ticket(Kind kind, @Formerly("user") String guest, int seat, Payment payment, long price,
                Optional<String> note, Set<String> tags) {}

        static final class Guest {
            String name = "";
            List<Guest> friends = new ArrayList<>();
            int credit = 5;
        }

        final Map<String, Guest> guests = new HashMap<>();
        final List<Ticket> tickets = new ArrayList<>();

        @Formerly("sold")
        int count;

        String history = "new";

        @Override
        public void migrate(int from, int to) {
            history += " " + from + " to " + to + " with " + count;
        }
    }

    static final class WithoutANumber implements Hall {
        int sold;
    }

    @Version(2)
    static final class OfAnotherType implements Hall {
        String sold = "";
    }

    private static byte[] first() {
        First hall = new First();
        First.Guest ann = new First.Guest();
        First.Guest bob = new First.Guest();
        ann.name = "ann";
        bob.name = "bob";
        ann.friends.add(bob);
        bob.friends.add(ann);
        hall.all.addAll(List.of(bob, ann));
        hall.guests.putAll(Map.of("ann", ann, "bob", bob));
        hall.tickets.add(new First.Ticket(7, "ann", First.Kind.DEAR, new First.Cash(50), List.of("wine")));
        hall.sold = 1;
        return new LocalCopy<>(Hall.class, hall).save();
    }

    private static <T extends Hall> T restored(T hall, byte[] snapshot) {
        new LocalCopy<>(Hall.class, hall).restore(snapshot);
        return hall;
    }

    @Test
    void partsAreAddedRemovedRenamedAndReordered() {
        Second hall = restored(new Second(), first());

        assertThat(hall.tickets).containsExactly(
                new Second.Ticket(Second.Kind.PREMIUM, "ann", 7, new Second.Coins(50), 0, Optional.empty(), Set.of()));
        assertThat(hall.history).isEqualTo("new 1 to 2 with 1");
    }

    @Test
    void whatWasFirstStoredInARemovedFieldIsStillShared() {
        Map<String, Second.Guest> guests = restored(new Second(), first()).guests;

        Second.Guest ann = Objects.requireNonNull(guests.get("ann"));
        assertThat(ann.credit).isEqualTo(5);
        assertThat(ann.friends).singleElement().isSameAs(guests.get("bob"));
        assertThat(ann.friends.getFirst().friends).singleElement().isSameAs(ann);
    }

    @Test
    void nothingIsDroppedWithoutAHigherNumber() {
        assertThatThrownBy(() -> restored(new WithoutANumber(), first()))
                .hasMessageContainingAll("WithoutANumber.tickets", "@Version", "@Formerly");
    }

    @Test
    void aChangedTypeAndALaterVersionAreNamed() {
        assertThatThrownBy(() -> restored(new OfAnotherType(), first()))
                .hasMessageContaining("OfAnotherType.sold is stored as int, and is String here");
        assertThatThrownBy(() -> restored(new WithoutANumber(), new LocalCopy<>(Hall.class, new Second()).save()))
                .hasMessageContaining("version 2 of the object is active");
    }

    @Test
    void whatWasStoredInFormat3IsRead() {
        Second hall = restored(new Second(), Base64.getDecoder().decode(FORMAT_3_SNAPSHOT));

        assertThat(hall).usingRecursiveComparison().isEqualTo(restored(new Second(), first()));
    }

    @Version(2)
    static final class WithANumber implements Hall {
        int sold;
    }

    @Test
    void aStateWithoutAVersionIsNotTakenForALaterOne() {
        byte[] ofFormat2 = new LocalCopy<>(Hall.class, new WithoutANumber()).saveCanonical();

        assertThatThrownBy(() -> restored(new WithANumber(), ofFormat2)).hasMessageContaining("without versions");
    }
}
