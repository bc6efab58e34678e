import type { Appender } from './appender.js';
import { loopTime } from './clock.js';
import type { Cluster } from './cluster.js';
import type { Codec } from './codec.js';
import { Cursor, type Start } from './cursor.js';
import { decodeEntry, type Entry } from './entry.js';
import { InvalidRequestError, type UnavailableError } from './errors.js';
import { Position } from './position.js';

export interface FollowOptions {
  /**
   * Where to begin. The default is the beginning of the log, with a `LogGoneError` if retention has dropped it.
   * For `'latest'`, the call of `follow` asks for the end of the log, and later appends of the same log wait for the
   * answer. If no host can be reached, or none answers within 5 s, the loop throws an `UnavailableError`.
   */
  readonly from?: Start | undefined;
  /** Ends the iteration, without an error. */
  readonly signal?: AbortSignal | undefined;
  /** Called each time the follower has caught up, after the loop has handled all entries up to there. */
  readonly onCurrent?: (() => void) | undefined;
  /** Called each time no host has answered for the connection's timeout. The follower goes on unless this throws. */
  readonly onUnavailable?: ((error: UnavailableError) => void) | undefined;
}

/** Longer than a failover takes. */
const STALE_MILLIS = 5000;

/**
 * Yields each entry once and in order, first those that the log has, and then new ones. It begins to read when a loop
 * begins. A loop that follows another one continues after the last entry that was yielded.
 */
export class Follower<T> implements AsyncIterable<Entry<T>> {
  #next: Position | undefined;
  /** Sets `#next` to where the log ended when the follower was made. */
  readonly #started: Promise<void> | undefined;
  #currentAt = -Infinity;
  #isRunning = false;

  /** @internal */
  constructor(
    private readonly cluster: Cluster,
    appender: Appender,
    private readonly codec: Codec<T>,
    private readonly streams: readonly string[],
    private readonly options: FollowOptions,
  ) {
    if (options.from instanceof Position) this.#next = options.from;
    if (options.from !== 'latest') return;
    // An end that is found after an outage would lie behind the values that others have appended during the outage.
    const deadline = loopTime() + Math.min(cluster.timeout, STALE_MILLIS);
    this.#started = cluster.end({ deadline, signal: options.signal, failsFast: true })
      .then((end) => void (this.#next = end));
    appender.holdUntil(this.#started);
  }

  /** Where a new follower would continue; undefined until a learner has answered, unless `from` is a position. */
  get next(): Position | undefined {
    return this.#next;
  }

  /** Whether the follower has caught up. It turns false when the follower falls behind, or no host answers for 5 s. */
  get isCurrent(): boolean {
    return performance.now() - this.#currentAt < STALE_MILLIS;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Entry<T>, void, undefined> {
    const { from, signal, onCurrent, onUnavailable } = this.options;
    this.cluster.closed.throwIfAborted();
    if (this.#isRunning) throw new InvalidRequestError('another loop iterates over this follower');
    this.#isRunning = true;
    try {
      await this.#started?.catch((error: unknown) => {
        if (!signal?.aborted && !this.cluster.closed.aborted) throw error;
      });
      const cursor = new Cursor(this.cluster, this.streams, from, this.#next);
      for (let page; (page = await cursor.pageUntilStopped(signal, onUnavailable));) {
        if (!cursor.isCurrent) this.#currentAt = -Infinity;
        for (const raw of page.values) {
          if (signal?.aborted || this.cluster.closed.aborted) return;
          const entry = decodeEntry(this.codec, page.next.log, raw);
          this.#next = entry.position.next();
          yield entry;
        }
        this.#next = page.next;
        const wasCurrent = this.isCurrent;
        if (cursor.isCurrent) this.#currentAt = performance.now();
        if (cursor.isCurrent && !wasCurrent) onCurrent?.();
      }
    } finally {
      this.#isRunning = false;
      this.#currentAt = -Infinity;
    }
  }
}
