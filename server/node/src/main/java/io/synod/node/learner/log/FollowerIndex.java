package io.synod.node.learner.log;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamFilter;
import io.synod.protocol.stream.StreamFilter.Pattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the followers that new values concern. A value costs a few look-ups by its session and its streams, however
 * many followers there are. The caller reads the values into this index, and then calls {@link #takeConcerned}. Not
 * thread-safe.
 *
 * @param <F> the type of followers
 */
final class FollowerIndex<F> implements DeliveredLog.ValueConsumer {

    /** Takes a follower, and the first and the last instance that had values of one of its sessions or patterns. */
    interface Concerned<F> {
        void accept(F follower, long first, long last);
    }

    /** What a value must have; a null part allows anything. */
    private record Key(@Nullable SessionId session, @Nullable Pattern pattern, @Nullable String object) {

        Key(@Nullable SessionId session, @Nullable Pattern pattern) {
            this(session, pattern, null);
        }
    }

    /** The followers of one key. */
    private static final class Group<F> {
        final Set<F> followers = new HashSet<>();
        /** The first instance with a value of the key since the last {@link #takeConcerned}; 0 if there is none. */
        long first;
        long last;
    }

    private final Map<Key, Group<F>> groups = new HashMap<>();
    /** Says for each length how many keys have a prefix of that length. Only those lengths are looked up. */
    private final TreeMap<Integer, Integer> prefixLengths = new TreeMap<>();
    /** The groups that have new values, in the order of their first values. */
    private final List<Group<F>> concerned = new ArrayList<>();

    private int keysWithSession;
    private int keysWithObject;

    /** Adds a follower whose interest has a filter. */
    void add(F follower, Interest interest) {
        for (Key key : keysOf(interest)) {
            Group<F> group = groups.get(key);
            if (group == null) {
                group = new Group<>();
                groups.put(key, group);
                count(key, 1);
            }
            group.followers.add(follower);
        }
    }

    /** Removes a follower, if it is there. */
    void remove(F follower, Interest interest) {
        for (Key key : keysOf(interest)) {
            Group<F> group = groups.get(key);
            if (group != null && group.followers.remove(follower) && group.followers.isEmpty()) {
                groups.remove(key);
                count(key, -1);
            }
        }
    }

    private static List<Key> keysOf(Interest interest) {
        StreamFilter streams = interest.streams();
        return streams == null ? List.of(new Key(interest.session(), null, interest.object()))
                : streams.patterns().stream().map(pattern -> new Key(interest.session(), pattern)).toList();
    }

    private void count(Key key, int change) {
        keysWithSession += key.session() == null ? 0 : change;
        keysWithObject += key.object() == null ? 0 : change;
        Pattern pattern = key.pattern();
        if (pattern != null && pattern.isPrefix()) {
            int length = pattern.name().length();
            prefixLengths.merge(length, change, Integer::sum);
            prefixLengths.remove(length, 0);
        }
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Gives every follower to an action, once for each of its patterns. */
    void forEach(Consumer<F> action) {
        groups.values().forEach(group -> group.followers.forEach(action));
    }

    @Override
    public void accept(long instance, int index, SessionId session, long number, Bytes value) {
        if (keysWithSession > 0) {
            mark(new Key(session, null), instance);
        }
        String object = keysWithObject == 0 ? null : ObjectLayout.objectOf(value);
        if (object != null) {
            mark(new Key(null, null, object), instance);
        }
    }

    @Override
    public void acceptLabeled(long instance, int index, SessionId session, long number, LabeledValue value) {
        accept(instance, index, session, number, value.whole());
        for (Bytes stream : value.streams()) {
            mark(session, new Pattern(stream, false), instance);
            for (int length : prefixLengths.keySet()) {
                if (length > stream.length()) {
                    break;
                }
                mark(session, new Pattern(stream.slice(0, length), true), instance);
            }
        }
    }

    private void mark(SessionId session, Pattern pattern, long instance) {
        mark(new Key(null, pattern), instance);
        if (keysWithSession > 0) {
            mark(new Key(session, pattern), instance);
        }
    }

    private void mark(Key key, long instance) {
        Group<F> group = groups.get(key);
        if (group != null) {
            if (group.first == 0) {
                group.first = instance;
                concerned.add(group);
            }
            group.last = instance;
        }
    }

    /**
     * Gives out the followers that the values since the last call concern. A follower with several patterns may come
     * several times, and then comes with its earliest instance first.
     */
    void takeConcerned(Concerned<F> action) {
        for (Group<F> group : concerned) {
            for (F follower : group.followers) {
                action.accept(follower, group.first, group.last);
            }
            group.first = 0;
        }
        concerned.clear();
    }
}
