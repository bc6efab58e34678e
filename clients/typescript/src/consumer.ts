import { requireKnown } from './append.js';
import { Claim } from './claim.js';
import type { Codec } from './codec.js';
import { type ConsumerCalls, positionOf } from './consumer-calls.js';
import { Run, type Step } from './consumer-run.js';
import type { Entry } from './entry.js';
import { InvalidRequestError, type UnavailableError } from './errors.js';
import { Position } from './position.js';
import type { Work } from './work.js';

export interface ConsumerOptions {
  /** For how many milliseconds standbys wait for a silent owner, from 1,000 to 3,600,000. The default is 10,000. */
  readonly lease?: number | undefined;
  /** After how many milliseconds with one entry a handler is reported as hung. The default is 60,000. */
  readonly hungAfter?: number | undefined;
}

export interface ConsumeOptions {
  /** Ends the run after the present entry. The call then stores the position, releases, and resolves. */
  readonly signal?: AbortSignal | undefined;
  /** Called each time no host has served the consumer for the connection's timeout. It goes on unless this throws. */
  readonly onUnavailable?: ((error: UnavailableError) => void) | undefined;
}

interface Abortable {
  readonly signal?: AbortSignal | undefined;
}

/**
 * A reader whose position is stored in the log under a name. A new one begins at the earliest retained value. One run
 * at a time owns the name, and all others stand by.
 */
export class Consumer<T> {
  readonly name: string;
  readonly streams: readonly string[];
  readonly #times: { lease: number; hungAfter: number };
  #epoch = 0;

  /** @internal */
  constructor(
    private readonly calls: ConsumerCalls,
    private readonly codec: Codec<T>,
    private readonly work: Work,
    options: ConsumerOptions,
  ) {
    requireKnown(options, ['lease', 'hungAfter']);
    const { lease = 10_000, hungAfter = 60_000 } = options;
    if (!Number.isInteger(lease) || lease < 1000 || lease > 3_600_000) {
      throw new InvalidRequestError(`lease is ${lease}; it must be 1,000 to 3,600,000 whole milliseconds`);
    }
    if (!(hungAfter > 0)) throw new InvalidRequestError(`hungAfter is ${hungAfter}; it must be above 0 milliseconds`);
    this.name = calls.name;
    this.streams = calls.streams;
    this.#times = { lease, hungAfter };
  }

  /**
   * The epoch under which this object last called a handler. Every later owner has a higher one, so a database can use
   * it as a fencing number. It is 0 before the first entry.
   */
  get epoch(): number {
    return this.#epoch;
  }

  /** Returns where the consumer continues, after every move that was acknowledged; undefined if it does not exist. */
  async position({ signal }: Abortable = {}): Promise<Position | undefined> {
    return positionOf(await this.calls.state({ deadline: this.calls.cluster.deadline(), signal }));
  }

  /**
   * Creates the consumer or sets its position, whoever owns it. The owner's run rejects with a `ConflictError`.
   *
   * @throws UnknownOutcomeError if the change may be in the log
   * @throws LogGoneError, OtherLogError, UnavailableError
   */
  async reset(to: Position | 'earliest' | 'latest', options: Abortable = {}): Promise<void> {
    requireKnown(options, ['signal']);
    if (!(to instanceof Position) && !['earliest', 'latest'].includes(to)) {
      throw new InvalidRequestError("a consumer is reset to a Position, 'earliest' or 'latest'");
    }
    await this.calls.reset(to, options.signal);
  }

  /** Like {@link reset}, but deletes the consumer, if it exists. */
  async delete(options: Abortable = {}): Promise<void> {
    requireKnown(options, ['signal']);
    await this.calls.reset(undefined, options.signal);
  }

  /**
   * Passes each entry to the handler, and awaits it. The position is stored about once a second, so after a crash the
   * last entries come again. If the handler throws, the call rejects, and the next run begins with that entry.
   * The call stands by while another run owns the consumer, also after that run has taken it over.
   *
   * @throws ConflictError if the consumer is reset or deleted while this run owns it
   * @throws LogGoneError, OtherLogError, DecodeError
   */
  forEach(handler: (entry: Entry<T>) => unknown, options: ConsumeOptions = {}): Promise<void> {
    return this.process(async (entry) => {
      await handler(entry);
      return undefined;
    }, options);
  }

  /**
   * Reads as {@link forEach} does, and appends each entry's result exactly once: the consumer moves past the entry in
   * the same atomic append. If a condition of the result fails, `step` is called again with the same entry.
   */
  async process(step: Step<T>, options: ConsumeOptions = {}): Promise<void> {
    requireKnown(options, ['signal', 'onUnavailable']);
    const { cluster, appender } = this.calls;
    cluster.closed.throwIfAborted();
    const random = Array.from(crypto.getRandomValues(new Uint32Array(2)), (part) => part.toString(16)).join('');
    const { signal, onUnavailable } = options;
    const terms = { ...this.#times, signal, onUnavailable, owner: `${cluster.transport.processName()}/${random}` };
    while (!signal?.aborted && !appender.isClosing) {
      const claim = new Claim(this.calls, terms);
      await this.work.holding(claim, async () => {
        const granted = await claim.acquire();
        if (granted === undefined) return;
        await new Run(this.calls, this.codec, claim, (entry) => {
          this.#epoch = claim.epoch;
          return step(entry);
        }, terms).toTheEnd(granted);
      });
    }
  }
}
