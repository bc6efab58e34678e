package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Each test shows a history that keeps a promise about objects or locks, and the step by which it breaks it. */
class ObjectPromisesTests {

    private final Scene scene = new Scene();
    private final History history = scene.history;

    @Test
    void aQuerySeesEveryUpdateThatAnybodyHasSeen() {
        update("unanswered");
        ObjectCall concurrent = query();
        query().returned(1, "unanswered");
        concurrent.returned(0, "");
        assertThat(scene.broken()).isEmpty();
        query().returned(0, "");
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_OBJECT);
    }

    @Test
    void twoUpdatesDoNotFollowTheSameUpdate() {
        ObjectCall first = update("a");
        ObjectCall second = update("b");
        first.returned(1, "");
        second.returned(1, "");
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_OBJECT);
    }

    @Test
    void anUpdateTakesEffectOnce() {
        update("a").returned(1, "");
        update("b").returned(2, "a");
        assertThat(scene.broken()).isEmpty();
        query().returned(3, "a");
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_OBJECT);
    }

    @Test
    void anUpdateDoesNotTakeEffectBeforeItsCall() {
        update("a");
        update("c").returned(3, "a");
        update("late").returned(1, "");
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_OBJECT);
    }

    @Test
    void neitherARefusedNorAnUnknownUpdateTakesEffect() {
        update("a").refused();
        query().returned(1, "a");
        query().returned(2, "nobody's");
        assertThat(scene.broken()).containsExactly(Promise.LINEARIZABLE_OBJECT, Promise.LINEARIZABLE_OBJECT);
    }

    @Test
    void aHolderKnowsThatItHasLostTheLock() {
        LockCall first = history.acquire("first", "lock");
        LockCall second = history.acquire("second", "lock");
        first.granted(1);
        first.confirm(() -> true);
        second.granted(2);
        first.confirm(() -> false);
        second.confirm(() -> true);
        assertThat(scene.broken()).isEmpty();
        first.confirm(() -> true);
        assertThat(scene.broken()).containsExactly(Promise.LOCK);
    }

    @Test
    void fencingNumbersRise() {
        LockCall slow = history.acquire("slow", "lock");
        history.acquire("quick", "lock").granted(5);
        slow.granted(3);
        assertThat(scene.broken()).isEmpty();
        history.acquire("late", "lock").granted(4);
        assertThat(scene.broken()).containsExactly(Promise.LOCK);
    }

    private ObjectCall update(String id) {
        return history.update("app", "register", id);
    }

    private ObjectCall query() {
        return history.query("app", "register");
    }
}
