package io.synod.model;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Judges the results in one log: a consumer has one for each of its values, in order, unless the value is erased. */
final class ConsumerJudge {

    private record Step(Entry input, Entry result) {}

    private ConsumerJudge() {}

    static void judge(Content content, Reconstruction known, ErasureJudge erasures, Violations violations) {
        Map<String, Entry> before = new HashMap<>();
        Map<Write.Result, Entry> results = new HashMap<>();
        Map<String, Integer> copies = new HashMap<>();
        Map<Write.Result, Integer> resultCounts = new HashMap<>();
        Map<Write.Consumer, Step> lastSteps = new LinkedHashMap<>();
        for (Entry entry : content.entries()) {
            before.put(entry.id(), entry);
            copies.merge(entry.id(), 1, Integer::sum);
            Write.Result result = entry.member().value().result();
            if (result == null) {
                continue;
            }
            Entry input = before.get(result.input());
            Entry earlier = results.put(result, entry);
            // A value that is in the log twice, as its caller allowed, has a result for each copy.
            if (resultCounts.merge(result, 1, Integer::sum) > copies.getOrDefault(result.input(), 1)) {
                violations.add(Promise.CONSUMER, "%s has two results for '%s': %s and %s", result.consumer().name(),
                        result.input(), earlier, entry);
            } else if (input != null) {
                Step step = new Step(input, entry);
                Step last = lastSteps.put(result.consumer(), step);
                if (last != null) {
                    checkStep(result.consumer(), last, step, content, known, erasures, violations);
                }
            } else if (known.isCovered(content.log, Place.FIRST, entry.place())
                    && !hasNameless(content.select(result.consumer().inputs()), Place.FIRST, entry.place())) {
                violations.add(Promise.CONSUMER, "%s is a result for '%s', which is not in the log before it", entry,
                        result.input());
            }
        }
    }

    private static void checkStep(Write.Consumer consumer, Step last, Step step, Content content, Reconstruction known,
            ErasureJudge erasures, Violations violations) {
        // A value that is in the log twice, as its caller allowed, could be either copy.
        if (step.input.submitted().copiesMax() > 1 || last.input.submitted().copiesMax() > 1) {
            return;
        }
        if (step.input.place().isBefore(last.input.place())) {
            violations.add(Promise.CONSUMER, "%s goes back from %s to %s", consumer.name(), last.input, step.input);
        } else if (known.isCovered(content.log, last.input.place(), step.result.place())
                && !mayHideResults(last, step, content)) {
            content.select(consumer.inputs()).between(last.input.place().plus(1), step.input.place()).stream()
                    .filter(skipped -> !erasures.mayBeErased(skipped, step.result.submitted().began()))
                    .findFirst().ifPresent(skipped -> violations.add(Promise.CONSUMER, "%s has no result for %s",
                            consumer.name(), skipped));
        }
    }

    /** Returns whether results that are known only as erased can lie between those of two steps. */
    private static boolean mayHideResults(Step last, Step step, Content content) {
        return !step.result.streams().isEmpty() && hasNameless(content.select(new Selection(step.result.streams())),
                last.result.place(), step.result.place());
    }

    private static boolean hasNameless(Content.Selected selected, Place from, Place next) {
        return selected.between(from, next).stream().anyMatch(Entry::isNameless);
    }
}
