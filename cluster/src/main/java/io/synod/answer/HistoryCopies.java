package io.synod.answer;

/** How well the least protected range of the kept log is protected. */
public record HistoryCopies(
        @JsonDoc("How many learners hold the range soundly on a disk") int count,
        @JsonDoc("How many learners are meant to") int wanted,
        @JsonDoc("How many further learners are of an earlier version, which does not say what it holds") int uncounted,
        long firstInstance,
        long lastInstance) {}
