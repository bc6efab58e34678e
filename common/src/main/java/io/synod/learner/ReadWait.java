package io.synod.learner;

/**
 * What reads wait for at a learner ({@link Learner#askReadPoint}).
 *
 * @param answers how many acceptors have said what they accepted
 * @param answersNeeded how many acceptors must answer
 * @param instance with enough answers, the instance that must be delivered
 * @param delivered the last instance delivered
 */
public record ReadWait(int answers, int answersNeeded, long instance, long delivered) {

    /** Whether enough acceptors have answered, so that only delivery is waited for. */
    public boolean isAnswered() {
        return answers >= answersNeeded;
    }
}
