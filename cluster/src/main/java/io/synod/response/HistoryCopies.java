package io.synod.response;

/** How well the least protected range of the kept log is protected. */
public record HistoryCopies(
        @JsonDoc("How many learners hold the range soundly on a disk") int count,
        @JsonDoc("How many learners are meant to") int wanted,
        @JsonDoc("How many further learners answer, but do not say what they hold") int uncounted,
        long firstInstance,
        long lastInstance) {}
