package io.synod.health;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says which tokens hold much of what callers share. */
public final class SharingHealth {

    /** A token is worth a note once it holds this part of a resource. */
    private static final int NOTED_DIVISOR = 4;

    private record Use(String text, boolean isRefused, boolean isLarge) {}

    private SharingHealth() {}

    /** Returns a sentence without a full stop for each token that holds much of a resource, or was refused more. */
    public static List<String> notes(ClusterReport cluster) {
        return uses(cluster).filter(use -> use.isRefused || use.isLarge).map(Use::text).toList();
    }

    /** Describes the first token that was refused lately, in sentences; empty if none was. */
    static String refused(ClusterReport cluster) {
        return uses(cluster).filter(Use::isRefused).findFirst()
                .map(use -> use.text + ". Look for a leak in its application.").orElse("");
    }

    private static Stream<Use> uses(ClusterReport cluster) {
        return cluster.services().stream().flatMap(service -> elements(service.view(), "/sharing/", "/unit").flatMap(
                pool -> elements(pool, "/holders/", "/token").map(holder -> use(service.name(), pool, holder))));
    }

    private static Use use(String service, ServiceView pool, ServiceView holder) {
        long held = holder.number("/held", 0);
        long limit = pool.number("/limit", 0);
        boolean isRefused = holder.flag("/refused");
        String text = String.format(Locale.ROOT, "%s %s %,d of %,d %s at %s",
                ServiceReport.quoted(holder.text("/token")), isRefused ? "has used up its share with" : "holds", held,
                limit,
                pool.text("/unit"), service);
        return new Use(text, isRefused, held > limit / NOTED_DIVISOR);
    }

    private static Stream<ServiceView> elements(ServiceView view, String array, String member) {
        return IntStream.iterate(0, i -> !view.text(array + i + member).isEmpty(), i -> i + 1)
                .mapToObj(i -> pointer -> view.text(array + i + pointer));
    }
}
