package io.synod.cli.keys;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells how far a rotation of keys is, by the keys that the services of a cluster have. */
public final class RotationProgress {

    /**
     * The keys of one service, by their ids.
     *
     * @param sending the key that it seals with
     * @param accepted all keys that it opens datagrams with
     */
    public record Keys(String service, int sending, Set<Integer> accepted) {}

    private RotationProgress() {}

    /**
     * Returns a sentence with the step and what to do next; null unless the services have exactly two keys among them.
     */
    public static @Nullable String of(List<Keys> services) {
        List<Integer> ids = services.stream().flatMap(keys -> keys.accepted().stream()).distinct().toList();
        if (ids.size() != 2) {
            return null;
        }
        boolean isLastNewer = RotationStep.isLater(ids.getLast(), ids.getFirst());
        int older = isLastNewer ? ids.getFirst() : ids.getLast();
        int newer = isLastNewer ? ids.getLast() : ids.getFirst();
        return "the rotation from key " + older + " to key " + newer + " " + standing(services, older, newer);
    }

    private static String standing(List<Keys> services, int older, int newer) {
        String lacking = names(services, keys -> !keys.accepted().contains(newer));
        if (!lacking.isEmpty()) {
            return "is in step 1 of 3: key " + newer + " is missing at " + lacking;
        }
        if (services.stream().allMatch(keys -> keys.sending() == older)) {
            return "has done step 1 of 3; when applications have both keys too, synod keygen --promote is next";
        }
        String sealing = names(services, keys -> keys.sending() == older);
        if (!sealing.isEmpty()) {
            return "is in step 2 of 3: key " + older + " still seals at " + sealing;
        }
        if (services.stream().allMatch(keys -> keys.accepted().contains(older))) {
            return "has done step 2 of 3; when applications seal with key " + newer
                    + " too, synod keygen --retire is next";
        }
        return "is in step 3 of 3: key " + older + " is still accepted at "
                + names(services, keys -> keys.accepted().contains(older));
    }

    private static String names(List<Keys> services, Predicate<Keys> which) {
        return services.stream().filter(which).map(Keys::service).collect(Collectors.joining(", "));
    }
}
