package bookings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import bookings.BoxOffice.TakenException;
import bookings.Event.Booked;
import bookings.Event.Cancelled;
import bookings.Event.Counted;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Synod;
import io.synod.SynodException;
import io.synod.spring.JacksonCodec;
import io.synod.testing.SynodTest;
import io.synod.testing.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

@SynodTest(members = 3)
@Timeout(120)
class BookingsTests {

    private static final int SEATS = 40;
    private static final int GUESTS = 8;
    private static final Duration SOON = Duration.ofSeconds(60);

    private static Log<Event> events(Synod synod) {
        return synod.log(JacksonCodec.events(JsonMapper.shared(), Event.class));
    }

    private static SortedSet<Integer> seats(Integer... seats) {
        return new TreeSet<>(List.of(seats));
    }

    @Test
    void aBookingGetsAllItsSeatsOrNoneAndMayBeRepeated(Synod synod) {
        BoxOffice office = new BoxOffice(events(synod));
        office.book("tosca", seats(2), "ann", 50, null);
        office.book("tosca", seats(2), "ann", 50, null);

        assertThatThrownBy(() -> office.book("tosca", seats(1, 2), "bob", 60, null)).isInstanceOf(TakenException.class);
        assertThatThrownBy(() -> office.cancel("tosca", 2, "bob", null)).isInstanceOf(TakenException.class);
        assertThat(office.eventsOf("bob")).isEmpty();

        office.cancel("tosca", 2, "ann", null);
        office.cancel("tosca", 2, "ann", null);
        office.book("tosca", seats(1, 2), "bob", 60, null);

        assertThat(office.eventsOf("ann")).containsExactly(new Booked("tosca", 2, "ann", 50),
                new Cancelled("tosca", 2, "ann", 50));
        assertThat(office.eventsOf("bob")).containsExactly(new Booked("tosca", 1, "bob", 60),
                new Booked("tosca", 2, "bob", 60));
    }

    @Test
    void eachSeatIsSoldOnceWhileGuestsCompeteAndTheLeaderDies(TestCluster cluster) {
        List<Log<Event>> processes = List.of(events(cluster.synod()), events(cluster.connect()));
        Log<Event> log = processes.getFirst();
        List<CompletableFuture<Void>> guests = IntStream.range(0, GUESTS).mapToObj(guest -> CompletableFuture
                .runAsync(() -> bookAll(new BoxOffice(processes.get(guest % 2)), "g" + guest),
                        Thread::startVirtualThread))
                .toList();
        await().pollInterval(Duration.ofMillis(5)).atMost(SOON)
                .until(() -> !log.stream(Streams.seat("tosca", 1)).readLast(1).isEmpty());
        cluster.kill(cluster.leader());
        guests.forEach(CompletableFuture::join);

        assertThat(log.streamsWithPrefix("seat/").read().values()).map(event -> ((Booked) event).seat())
                .containsExactlyElementsOf(IntStream.rangeClosed(1, SEATS).boxed().toList());
    }

    private static void bookAll(BoxOffice office, String guest) {
        int seat = 1;
        while (seat <= SEATS) {
            try {
                office.book("tosca", seats(seat), guest, 50, null);
                seat++;
            } catch (TakenException e) {
                seat++;
            } catch (SynodException e) {
                // The outcome may be unknown, so the guest asks for the same seat again.
            }
        }
    }

    @Test
    void whatVersion040HasStoredIsReadAndWrittenAlike() {
        Codec<Event> codec = JacksonCodec.events(JsonMapper.shared(), Event.class);
        Map.of("{'type':'Booked','show':'s','seat':7,'guest':'g','cents':45}", new Booked("s", 7, "g", 45),
                "{'type':'Cancelled','show':'s','seat':7,'guest':'g','cents':45}", new Cancelled("s", 7, "g", 45),
                "{'type':'Counted','sold':1,'cancelled':2,'cents':45}", new Counted(1, 2, 45))
                .forEach((json, event) -> {
                    byte[] stored = Codec.TEXT.encode(json.replace('\'', '"'));
                    assertThat(codec.decode(stored)).isEqualTo(event);
                    assertThat(codec.encode(event)).isEqualTo(stored);
                });
    }
}
