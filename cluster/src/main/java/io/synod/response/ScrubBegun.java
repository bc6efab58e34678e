package io.synod.response;

/** The response to {@code POST /actuator/scrub}. */
public record ScrubBegun(
        @JsonDoc("The pass has ended when history.scrub.passes of GET /actuator/paxos reaches this") long pass) {}
