package io.synod.node.learner.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import io.synod.protocol.stream.StreamFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FollowerIndexTests {

    private static final List<String> NAMES = List.of("a", "ab", "abc", "b", "ba", "ü");
    private static final List<String> PATTERNS = List.of("a", "ab", "abc", "b", "ü", "*", "a*", "ab*", "abcd*", "b*");

    private final SplittableRandom random = new SplittableRandom(1);
    private final FollowerIndex<Integer> index = new FollowerIndex<>();
    private final Map<Integer, Interest> interests = new HashMap<>();

    private SessionId anySession() {
        return new SessionId(1, random.nextInt(3));
    }

    private List<String> some(List<String> all, int count) {
        return random.ints(count, 0, all.size()).mapToObj(all::get).distinct().toList();
    }

    @Test
    void valuesConcernExactlyTheFollowersWhoseFiltersTheyFitWhileFollowersComeAndGo() {
        for (long instance = 1; instance < 3_000; instance += 3) {
            addOrRemove(random.nextInt(12));
            Map<Integer, Long> expected = new HashMap<>();
            for (long next = instance; next < instance + 3; next++) {
                for (int follower : deliver(next)) {
                    expected.putIfAbsent(follower, next);
                }
            }
            Map<Integer, Long> concerned = new HashMap<>();
            index.takeConcerned((follower, first, _) -> concerned.putIfAbsent(follower, first));
            assertThat(concerned).isEqualTo(expected);
        }
        interests.forEach(index::remove);
        assertThat(index.isEmpty()).isTrue();
    }

    private void addOrRemove(int follower) {
        Interest former = interests.remove(follower);
        if (former != null) {
            index.remove(follower, former);
            return;
        }
        int kind = random.nextInt(3);
        Interest interest = Logs.interestIn(kind == 0 ? null : anySession(),
                kind == 1 ? null : StreamFilter.of(some(PATTERNS, 1 + random.nextInt(3))));
        interests.put(follower, interest);
        index.add(follower, interest);
    }

    /** Gives the index a value, and returns the followers that a reader's own filter would give it to. */
    private List<Integer> deliver(long instance) {
        SessionId session = anySession();
        Bytes value = new Labels(some(NAMES, random.nextInt(3)), Map.of()).attachTo(Bytes.ofUtf8("v"));
        LabeledValue labeled = LabeledValue.of(value);
        LogSearch.give(instance, 0, Deliveries.run(session, 1, 0, value), value, labeled, index);
        List<Integer> fitting = new ArrayList<>();
        interests.forEach((follower, interest) -> {
            StreamFilter streams = interest.streams();
            if ((interest.session() == null || session.equals(interest.session()))
                    && (streams == null || streams.matches(labeled))) {
                fitting.add(follower);
            }
        });
        return fitting;
    }

    @Test
    void aFollowerOfAnObjectIsListedAndIsConcernedByItsValues() {
        index.add(7, new Interest(null, null, false, Long.MAX_VALUE, "seats"));
        index.accept(3, 0, anySession(), 1, Bytes.wrap(Arrays.copyOf(ObjectLayout.head("seats", false), 100)));

        List<Integer> given = new ArrayList<>();
        index.takeConcerned((follower, _, _) -> given.add(follower));
        index.forEach(given::add);
        assertThat(given).containsExactly(7, 7);
        assertThat(index.isEmpty()).isFalse();
    }
}
