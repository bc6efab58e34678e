const MOVE_MILLIS = 1000;
const FEW_INSTANCES = 64;
/** Twice the number of consumers that a log may have, so their moves alone never make a lag this large. */
const MANY_INSTANCES = 8192;
const IDLE_MILLIS_MAX = 60_000;
const QUIET_MILLIS = 3_600_000;

/**
 * Decides when a consumer stores its position, by the rules of the Java library. A consumer without values must move
 * too, or retention would overtake it. But each move lengthens the log, so idle consumers that moved whenever the log
 * had grown would feed themselves and each other.
 */
export class Pace {
  #idleMillis = MOVE_MILLIS;

  constructor(private movedAt: number) {}

  /**
   * @param hasHandled whether the consumer has handled a value since its last move
   * @param lag how many instances lie between the stored position and the reader; Infinity for a new consumer
   */
  isDue(hasHandled: boolean, lag: number, now: number): boolean {
    const since = now - this.movedAt;
    if (hasHandled || lag > MANY_INSTANCES) return since >= MOVE_MILLIS;
    return lag > 0 && since >= (lag > FEW_INSTANCES ? this.#idleMillis : QUIET_MILLIS);
  }

  moved(hasHandled: boolean, now: number): void {
    this.movedAt = now;
    this.#idleMillis = hasHandled ? MOVE_MILLIS : Math.min(IDLE_MILLIS_MAX, 2 * this.#idleMillis);
  }
}
