package io.synod.health;

import io.synod.protocol.RoleType;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the wall clocks of the services with the log's time. The observer's own clock plays no part. */
final class ClockHealth {

    /** The answers of one survey may lie some seconds apart. */
    private static final long ERROR_MILLIS_MAX = 30_000;

    /** A proposer that has hung for longer may have missed a correction of the time. */
    private static final long VIEW_AGE_MILLIS_MAX = 5_000;

    private ClockHealth() {}

    /** Names the services whose clocks are far off, in whole sentences; empty if none is known to be. */
    static String wrong(ClusterReport now) {
        String wrong = now.services().stream().map(service -> describe(service, errorMillis(now, service)))
                .filter(text -> !text.isEmpty()).collect(Collectors.joining("; the clock of "));
        return wrong.isEmpty() ? ""
                : "The clock of " + wrong + ". A majority of the acceptors' clocks sets the log's time, so correct each"
                        + " wrong clock before another goes wrong.";
    }

    /** Returns how far a service's clock is ahead; 0 if it does not show its clock, or no proposer has the time. */
    private static long errorMillis(ClusterReport now, ServiceReport service) {
        long clock = service.view().number("/node/clockMillis", 0);
        // The service's own proposer comes first, since its time is of the same moment.
        return clock == 0 ? 0 : Stream.concat(Stream.of(service), now.with(RoleType.PROPOSER).stream())
                .mapToLong(ClockHealth::logMillis).filter(time -> time != 0).map(time -> clock - time).findFirst()
                .orElse(0);
    }

    /** Returns the log's time at a service's answer; 0 unless its proposer has that time from a majority. */
    private static long logMillis(ServiceReport service) {
        long millis = service.view().number("/roles/proposer/timeMillis", 0);
        long ageMillis = service.view().number("/viewAgeMillis", 0);
        return millis == 0 || ageMillis > VIEW_AGE_MILLIS_MAX ? 0 : millis + ageMillis;
    }

    private static String describe(ServiceReport service, long errorMillis) {
        return Math.abs(errorMillis) <= ERROR_MILLIS_MAX ? ""
                : service.name() + " is " + inWords(Math.abs(errorMillis)) + (errorMillis > 0 ? " ahead" : " behind");
    }

    private static String inWords(long millis) {
        TimeUnit unit = Stream.of(TimeUnit.DAYS, TimeUnit.HOURS, TimeUnit.MINUTES)
                .filter(one -> millis >= one.toMillis(2)).findFirst().orElse(TimeUnit.SECONDS);
        return Math.round((double) millis / unit.toMillis(1)) + " " + ServiceReport.inWords(unit.name());
    }
}
