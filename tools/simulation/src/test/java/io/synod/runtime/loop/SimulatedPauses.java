package io.synod.runtime.loop;

/** Sums up the pauses of a simulated host with the product's {@link LoopPauses}. */
public final class SimulatedPauses {

    private final LoopPauses pauses = new LoopPauses();

    /** Notes that the loop runs. */
    public void onRun(long nowNanos) {
        pauses.onRead(nowNanos);
    }

    public long sumNanos() {
        return pauses.sumNanos();
    }
}
