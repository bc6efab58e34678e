import { type Conditions, encodeAppend, LABELS, type Labels, requireKnown, type Values } from './append.js';
import { type Claim, faultOf, type Terms } from './claim.js';
import type { Codec } from './codec.js';
import { type ConsumerCalls, positionOf, type State } from './consumer-calls.js';
import { Cursor } from './cursor.js';
import { decodeEntry, type Entry, type RawEntry } from './entry.js';
import {
  ConflictError, messageOf, NotSubmittedError, OtherLogError, UnavailableError, UnknownOutcomeError,
} from './errors.js';
import { Pace } from './pace.js';
import type { Position } from './position.js';
import { FencedError, NoWebSocketError } from './problems.js';
import { conflictPauseMillis, pause } from './signals.js';

/** What `Consumer.process` appends for an entry. */
export interface Result<T> extends Labels, Conditions {
  readonly values: Values<T>;
}

/** Returns the result of an entry; undefined or null if there is nothing to append. */
export type Step<T> = (entry: Entry<T>) => Result<T> | undefined | null | PromiseLike<Result<T> | undefined | null>;

const RESULT_MEMBERS = ['values', ...LABELS, 'ifUnchanged'];
const RETRY_MILLIS = 200;
/** How long the end of a log waits for a position to be stored. */
const INTERRUPTED_MILLIS = 3000;

/** Reads, handles and moves for as long as one claim lasts. */
export class Run<T> {
  readonly #pace = new Pace(performance.now());
  #stored: Position | undefined;
  /** The position after the last entry that was handled without a result, until a move has passed it. */
  #handled: Position | undefined;
  /** The value that is being decoded or handled, or whose result is being written. */
  #present: RawEntry | undefined;
  /** The move that is under way. */
  #moving: Promise<boolean> | undefined;

  constructor(
    private readonly calls: ConsumerCalls,
    private readonly codec: Codec<T>,
    private readonly claim: Claim,
    private readonly step: Step<T>,
    private readonly terms: Terms,
  ) {}

  #isStopping(): boolean {
    return this.terms.signal?.aborted === true || this.calls.appender.isClosing;
  }

  /** Resolves when the consumer is stopped, or when it should be claimed again. */
  async toTheEnd(granted: State): Promise<void> {
    this.#stored = positionOf(granted);
    this.claim.onInterrupt = () => this.#storeAtOnce();
    try {
      await this.#consume();
    } catch (error) {
      await this.claim.release(faultOf(error, this.#present));
      throw error;
    }
    await this.#storeHandled(this.claim.error !== undefined);
    if (this.claim.error) throw this.claim.error;
    if (!this.claim.isLost) return;
    this.#requireNoReset(granted, await this.claim.surrender());
    this.claim.warnOfLoss();
  }

  /** What the handler has built so far does not fit a position that a reset or a restore has set. */
  #requireNoReset(granted: State, now: State | undefined): void {
    if (now === undefined) return;
    const { name } = this.calls;
    if (now.logId !== (this.#stored?.log ?? granted.logId)) {
      throw new OtherLogError(`the log was restored; run the consumer '${name}' again to continue where it is now`);
    }
    if (now.generation !== granted.generation) {
      const fate = now.position === undefined ? 'deleted' : `reset, and is at ${now.position}`;
      throw new ConflictError(`the consumer '${name}' was ${fate}`,
        [{ kind: 'consumer', name, expected: this.#stored, actual: positionOf(now) }]);
    }
  }

  async #consume(): Promise<void> {
    const { calls, claim } = this;
    const cursor = new Cursor(calls.cluster, calls.streams, this.#stored ?? 'earliest');
    cursor.fenceBy(calls.name, claim.epoch);
    const next = () => cursor.pageUntilStopped(claim.interrupted, this.terms.onUnavailable).catch((error: unknown) => {
      if (!(error instanceof FencedError)) throw error;
      claim.lose();
      return undefined;
    });
    for (let page; (page = await next());) {
      for (const raw of page.values) {
        if (!await this.#handle(page.next.log, raw)) return;
        this.#present = undefined;
        if (this.#handled !== undefined) await this.#moveIfDue(this.#handled);
      }
      await this.#moveIfDue(page.next);
    }
  }

  /** Handles one entry, and returns false if the run was stopped first, or has lost the consumer. */
  async #handle(log: string, raw: RawEntry): Promise<boolean> {
    for (let conflicts = 1; !this.#isStopping() && await this.claim.begin(raw); conflicts++) {
      this.#present = raw;
      let entry, result;
      try {
        entry = decodeEntry(this.codec, log, raw);
        result = await this.step(entry) ?? undefined;
        if (result !== undefined) requireKnown(result, RESULT_MEMBERS);
      } catch (error) {
        this.claim.end(false);
        // The application's error matters more than a position that could not be stored, which only repeats entries.
        await this.#storeHandled(true).catch(() => undefined);
        throw error;
      }
      this.claim.end(true);
      if (result === undefined) {
        this.#handled = entry.position.next();
        return true;
      }
      if (await this.#move(entry.position.next(), result)) return true;
      await pause(conflictPauseMillis(conflicts), this.terms.signal);
    }
    return false;
  }

  async #moveIfDue(reached: Position): Promise<void> {
    const lag = reached.instance - (this.#stored?.instance ?? -Infinity);
    if (this.#pace.isDue(this.#handled !== undefined, lag, performance.now())) await this.#move(reached);
  }

  async #storeAtOnce(): Promise<void> {
    // A move that is under way passes all that is handled.
    if (this.#moving !== undefined || this.#handled === undefined) return;
    await this.#move(this.#handled, undefined, true, AbortSignal.timeout(INTERRUPTED_MILLIS))
      .catch((error: unknown) => this.claim.warn(`may handle its last entries again: ${messageOf(error)}`));
  }

  async #storeHandled(isEnding = false): Promise<void> {
    if (this.#moving !== undefined) await Promise.allSettled([this.#moving]);
    if (this.#handled !== undefined) await this.#move(this.#handled, undefined, isEnding);
  }

  /** Moves the consumer, together with a result. Returns false if a condition fails, or the claim or the log ends. */
  async #move(to: Position, result?: Result<T>, isEnding = false, signal?: AbortSignal): Promise<boolean> {
    if (this.#moving !== undefined) await Promise.allSettled([this.#moving]);
    return this.#moving = this.#sendMove(to, result, isEnding, signal).finally(() => this.#moving = undefined);
  }

  async #sendMove(to: Position, result?: Result<T>, isEnding = false, signal?: AbortSignal): Promise<boolean> {
    const handled = this.#handled;
    const { calls: { appender, name }, claim, codec } = this;
    const move = { consumer: name, from: this.#stored, to, epoch: claim.epoch };
    const append = encodeAppend(codec, result === undefined ? [] : result.values, result ?? {}, move);
    // A move succeeds only once, so it is safe to repeat even after an unknown outcome.
    for (let mayBeDone = false; ;) {
      if (appender.isClosing || claim.isLost) return false;
      try {
        await appender.append(append, undefined, signal);
        break;
      } catch (error) {
        if (error instanceof ConflictError) {
          const own = error.conflicts.find(({ kind }) => kind === 'consumer');
          if (own === undefined) return false;
          if (!(error instanceof FencedError) && mayBeDone && own.actual?.place === to.place) break;
          claim.lose();
          return false;
        }
        const isOutage = error instanceof UnknownOutcomeError || error instanceof NotSubmittedError;
        if (!isOutage || error.cause instanceof NoWebSocketError || isEnding || this.#isStopping()) throw error;
        mayBeDone ||= error instanceof UnknownOutcomeError;
        this.terms.onUnavailable?.(new UnavailableError(error.message, { cause: error }));
        await pause(RETRY_MILLIS, this.terms.signal);
      }
    }
    this.#pace.moved(result !== undefined || this.#handled !== undefined, performance.now());
    this.#stored = to;
    if (this.#handled === handled) this.#handled = undefined;
    return true;
  }
}
