package io.synod.model;

import java.util.List;

/** Judges a read against the log that answered it. */
final class ReadJudge {

    private ReadJudge() {}

    static void judge(Read read, Content content, Logs logs, Violations violations) {
        Place from = read.ranges().getFirst().from();
        if (logs.isForeign(read.namedLog, from, content.log)) {
            violations.add(Promise.ONE_LOG, "%s names %s of the log %s, and is answered by the log %s, which has not "
                    + "inherited that place", read, from, String.valueOf(read.namedLog), read.log);
        }
        Content.Selected selected = content.select(read.selection);
        for (Read.Range range : read.ranges()) {
            // Every value that the reader returned is among these entries, so equal numbers mean equal values.
            List<Entry> due = selected.between(range.from(), range.next());
            if (due.size() > range.count()) {
                List<Entry> unread = due.stream().filter(entry -> !entry.read()).toList();
                if (unread.isEmpty()) {
                    violations.add(Promise.COMPLETE_READ, "%s returns %d of the %d values from %s to %s", read,
                            range.count(), due.size(), range.from(), range.next());
                } else {
                    violations.add(Promise.ACKNOWLEDGED, "%s was told %s, and %s does not return it",
                            unread.getFirst().witness(), unread.getFirst(), read);
                }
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
}
