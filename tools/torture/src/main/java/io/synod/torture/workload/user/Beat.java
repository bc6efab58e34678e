package io.synod.torture.workload.user;

import io.synod.torture.cluster.Endpoints.Entrance;
import io.synod.torture.workload.http.Http;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * A moment at which all writers act. The writers draw what they do from the beat's number. So under a light load they
 * still make the same kind of call, for the same stream, at the same service and at the same time.
 *
 * @param rivals names the writers that share the seats
 */
public record Beat(long number, Style style, boolean hasKeys, String rivals) {

    /** What writers submit at a beat. */
    public enum Style {
        VALUES,
        APPEND,
        CONTEST
    }

    public static final long MILLIS = 400;
    /** For this many beats the writers stay with keys, or without. */
    private static final int BEATS_A_PHASE = 12;
    /** An unknown write to a stream excuses every later conflict there, so the contest moves on to fresh streams. */
    private static final int BEATS_A_CONTEST = 50;
    private static final int SEATS = 3;
    private static final String PERSON = "person-";
    private static final int PERSONS = 2;
    private static final int BEATS_A_GENERATION = 300;
    private static final long ORIGIN_NANOS = System.nanoTime();

    /** Returns the beat that has come last. */
    public static Beat present() {
        return of(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ORIGIN_NANOS) / MILLIS);
    }

    /** Waits for the next beat. */
    public static Beat await() throws InterruptedException {
        Beat next = of(present().number + 1);
        TimeUnit.NANOSECONDS
                .sleep(ORIGIN_NANOS + TimeUnit.MILLISECONDS.toNanos(next.number * MILLIS) - System.nanoTime());
        return next;
    }

    /** Returns the beat with a number, which is the same for all writers. */
    public static Beat of(long number) {
        Style style = switch (new SplittableRandom(number).nextInt(5)) {
            case 0, 1 -> Style.VALUES;
            case 2 -> Style.APPEND;
            default -> Style.CONTEST;
        };
        return new Beat(number, style, number / BEATS_A_PHASE % 2 == 1, "all");
    }

    /** Returns one of the few streams for which writers contend at this time. */
    public String seat(int offset) {
        return "seat-" + rivals + "-" + number / BEATS_A_CONTEST + "-" + (number + offset) % SEATS;
    }

    /** Draws one of the few streams that are erased at this time. */
    public String person() {
        return PERSON + number / BEATS_A_GENERATION + "-" + User.draw(PERSONS);
    }

    static boolean isPerson(String stream) {
        return stream.startsWith(PERSON);
    }

    /** Returns the service for an attempt, counted from 0. Each further attempt goes to another service. */
    public Entrance service(List<Entrance> services, int attempt) throws IOException {
        return Http.choose(services, number / BEATS_A_PHASE / 2 + attempt);
    }
}
