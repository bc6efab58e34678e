package io.synod.model;

import java.util.List;

/** Judges a read against the log that answered it. */
final class ReadJudge {

    private ReadJudge() {}

    static void judge(Read read, Content content, Reconstruction known, Logs logs, ErasureJudge erasures,
            Violations violations) {
        Place from = read.ranges().getFirst().from;
        if (logs.isForeign(read.namedLog, from, content.log)) {
            violations.add(Promise.ONE_LOG, "%s names %s of the log %s, and is answered by the log %s, which has not "
                    + "inherited that place", read, from, String.valueOf(read.namedLog), read.log);
        }
        Content.Selected selected = content.select(read.selection);
        Place listed = read.listed;
        if (listed != null && selected.between(listed, from).isEmpty() && known.isCovered(content.log, listed, from)) {
            violations.add(Promise.COMPLETE_READ, "%s is told of a last value at %s, and there is none", read, listed);
        }
        selected.between(Place.FIRST, read.beginning).stream().findFirst()
                .ifPresent(dropped -> violations.add(Promise.COMPLETE_READ,
                        "%s passes for whole from %s on, and has lost %s", read, read.beginning, dropped));
        for (Read.Range range : read.ranges()) {
            List<Entry> due = selected.between(range.from, range.next);
            // Every value that the reader returned is among these entries, so equal numbers mean equal values.
            if (due.size() > range.count()) {
                checkMissed(read, range, due, erasures, violations);
            }
            if (read.update != null) {
                checkDecision(read.update, range, due, erasures, violations);
            }
            if (range.delivered > 0) {
                checkHidden(read, range, due, erasures, violations);
            }
        }
        if (!read.isLinearizable) {
            return;
        }
        if (read.began > content.log.ended) {
            violations.add(Promise.LINEARIZABLE_READ, "%s is answered by the log %s, which had ended", read, read.log);
        }
        for (Entry missed : selected.knownBefore(read.began, read.next())) {
            violations.add(Promise.LINEARIZABLE_READ, "%s ends at %s, and began after %s had been told %s", read,
                    read.next(), missed.witness(), missed);
        }
    }

    /** Only a reader of streams leaves out what is erased. */
    private static void checkMissed(Read read, Read.Range range, List<Entry> due, ErasureJudge erasures,
            Violations violations) {
        List<Entry> missed = due.stream()
                .filter(entry -> !range.whole.contains(entry.place()) && !range.erased.contains(entry.place()))
                .filter(entry -> read.selection.equals(Selection.ALL) || !erasures.mayBeErased(entry, range.ended))
                .toList();
        if (read.isUnerased) {
            due.stream().filter(entry -> !range.whole.contains(entry.place()) && !range.erased.contains(entry.place()))
                    .filter(entry -> !missed.contains(entry)).findFirst()
                    .ifPresent(erased -> violations.add(Promise.COMPLETE_READ,
                            "%s passes for whole, and has lost %s to an erasure", read, erased));
        }
        List<Entry> unread = missed.stream().filter(entry -> !entry.read()).toList();
        if (!unread.isEmpty()) {
            violations.add(Promise.ACKNOWLEDGED, "%s was told %s, and %s does not return it",
                    unread.getFirst().witness(), unread.getFirst(), read);
        } else if (!missed.isEmpty()) {
            violations.add(Promise.COMPLETE_READ, "%s returns %d of the %d values from %s to %s, and lacks %s", read,
                    range.count(), due.size(), range.from, range.next, missed.getFirst());
        }
    }

    private static void checkDecision(Read update, Read.Range range, List<Entry> due, ErasureJudge erasures,
            Violations violations) {
        for (Entry entry : due) {
            erasures.acknowledgedBefore(entry, update.began).filter(_ -> range.whole.contains(entry.place()))
                    .ifPresent(call -> violations.add(Promise.ERASURE,
                            "%s decides on %s, and was called after %s was acknowledged", update, entry, call));
        }
    }

    private static void checkHidden(Read read, Read.Range range, List<Entry> due, ErasureJudge erasures,
            Violations violations) {
        for (Entry entry : due) {
            erasures.hiding(entry, range.delivered).filter(_ -> range.whole.contains(entry.place()))
                    .ifPresent(call -> violations.add(Promise.ERASURE,
                            "%s returns %s from a learner that had delivered %s in instance %d", read, entry, call,
                            call.instance));
        }
    }
}
