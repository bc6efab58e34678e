import { loopTime } from './clock.js';
import type { ConsumerCalls, State } from './consumer-calls.js';
import type { RawEntry } from './entry.js';
import { messageOf, UnavailableError } from './errors.js';
import { HEDGE_MILLIS, type Limits } from './failover.js';
import { isError } from './identity.js';
import { FencedError, OwnedError } from './problems.js';
import { onAbort, pause, unlessAborted } from './signals.js';

/** What all claims of one run share. Times are in milliseconds. */
export interface Terms {
  readonly owner: string;
  readonly lease: number;
  readonly hungAfter: number;
  readonly signal?: AbortSignal | undefined;
  readonly onUnavailable?: ((error: UnavailableError) => void) | undefined;
}

const POLL_MILLIS = 250;
/** How long the end of a claim waits for a handler, or for the answer to the claim. */
const GRACE_MILLIS = 1000;
const RELEASE_MILLIS = 3000;
const MESSAGE_CHARS_MAX = 500;

/** Describes a failure. The message may quote the value, so it stays apart from the type, which the log keeps (W7). */
export function faultOf(thrown: unknown, value: RawEntry | undefined): object {
  const type: unknown = isError(thrown) && (thrown.name === 'Error' ? thrown.constructor.name : thrown.name);
  const error = typeof type === 'string' && /^[!-~]{1,255}$/.test(type) ? type : 'Error';
  const said: unknown = isError(thrown) ? thrown.message : thrown;
  const message = typeof said === 'string' ? said : '';
  return { ...value && placeOf(value), error, message: message.slice(0, MESSAGE_CHARS_MAX).toWellFormed() };
}

function placeOf({ instance, index, streams }: RawEntry): object {
  return { position: `${instance}:${index}`, stream: streams?.[0] };
}

/** One ownership of a consumer, from standing by to the release. docs/protocol/consumers.md has the steps. */
export class Claim {
  /** 0 until the consumer is granted. */
  epoch = 0;
  isLost = false;
  /** What has ended the renewals, other than the end of the epoch. */
  error: Error | undefined;
  /** Stores the position of the run. It never rejects. */
  onInterrupt: (() => Promise<void>) | undefined;
  #stored: Promise<void> | undefined;
  #handlerMillis = 0;
  readonly #interrupted = new AbortController();
  /** Ends the claims and renewals that are under way. After an interruption they go on beside the last handler. */
  readonly #over = new AbortController();
  readonly #forget: () => void;
  #mayOwn = false;
  #isClaiming = false;
  #renewedAt = 0;
  #renewal: Promise<UnavailableError | undefined> | undefined;
  #release: Promise<void> | undefined;
  #handling: { value: RawEntry; since: number } | undefined;
  #reportedHung: RawEntry | undefined;
  #hasEarlierFailure = false;
  #hasHandled = false;

  constructor(private readonly calls: ConsumerCalls, private readonly terms: Terms) {
    this.#forget = onAbort(terms.signal, () => this.#interrupted.abort());
  }

  /** Aborted once no further handler may be called. */
  get interrupted(): AbortSignal {
    return this.#interrupted.signal;
  }

  get name(): string {
    return this.calls.name;
  }

  /** Calls no further handler, and stores the position at once, since the present handler may not return in time. */
  interrupt(): void {
    if (this.#release === undefined) this.#stored ??= this.onInterrupt?.();
    this.#interrupted.abort();
  }

  warn(what: string): void {
    console.warn('%s', `The consumer ${JSON.stringify(this.name)} ${what}`);
  }

  /** Without this warning, instances could take a consumer from each other at one value for ever, and unnoticed. */
  warnOfLoss(): void {
    const { lease } = this.terms;
    // The last renewal may have been a third of the lease before the handler began.
    const hint = this.#handlerMillis < lease * 2 / 3 ? '' : ` A handler took ${Math.round(this.#handlerMillis)} ms. If`
      + ` it blocks the event loop, raise the option lease, which is ${lease} ms.`;
    this.warn(`has lost its claim of epoch ${this.epoch}, so its last entries may be handled again.${hint}`);
  }

  /** Stands by until the consumer is granted. Returns undefined if the claim is interrupted first. */
  async acquire(): Promise<State | undefined> {
    for (let isStandby = false; !this.interrupted.aborted;) {
      try {
        const state = await unlessAborted([this.interrupted], () => this.#claim());
        void this.#keepRenewing();
        return state;
      } catch (error) {
        if (error === this.interrupted.reason) break;
        if (error instanceof UnavailableError) this.terms.onUnavailable?.(error);
        else if (!(error instanceof OwnedError)) throw error;
        else if (!isStandby) this.warn(`stands by: ${JSON.stringify(error.message)}`);
        isStandby ||= error instanceof OwnedError;
      }
      await pause(POLL_MILLIS, this.interrupted);
    }
    return undefined;
  }

  async #claim(): Promise<State> {
    this.#mayOwn = this.#isClaiming = true;
    this.#renewedAt = performance.now();
    try {
      const { owner, lease } = this.terms;
      const limits = { deadline: this.calls.cluster.deadline(), signal: this.#over.signal };
      const state = await this.calls.asOwner('claim', { owner, leaseMillis: lease }, limits);
      this.epoch = state.epoch;
      this.#hasEarlierFailure = state.failure !== undefined;
      return state;
    } catch (error) {
      this.#mayOwn = error instanceof UnavailableError || this.#over.signal.aborted;
      throw error;
    } finally {
      this.#isClaiming = false;
    }
  }

  /**
   * Waits for a renewal that is due, since handlers that never yield to the event loop would starve it. Then returns
   * whether the handler may be called with the value, and if so, watches the handler until {@link end}.
   */
  async begin(value: RawEntry): Promise<boolean> {
    const { lease, onUnavailable } = this.terms;
    for (let age = lease / 3; performance.now() - this.#renewedAt >= age; age = lease) {
      const outage = await unlessAborted([this.interrupted], () => this.#renew()).catch(() => undefined);
      if (this.interrupted.aborted) break;
      if (outage !== undefined) onUnavailable?.(outage);
    }
    if (this.interrupted.aborted) return false;
    this.#handling = { value, since: performance.now() };
    return true;
  }

  /** Notes that the handler has returned or thrown. */
  end(hasSucceeded: boolean): void {
    if (this.#handling) this.#handlerMillis = Math.max(this.#handlerMillis, performance.now() - this.#handling.since);
    this.#handling = undefined;
    this.#hasHandled ||= hasSucceeded;
  }

  #hung(): RawEntry | undefined {
    const handling = this.#handling;
    return handling && performance.now() - handling.since >= this.terms.hungAfter ? handling.value : undefined;
  }

  async #keepRenewing(): Promise<void> {
    while (!this.#over.signal.aborted) {
      const millis = this.#renewedAt + this.terms.lease / 3 - performance.now();
      const hasNews = this.#hung() !== this.#reportedHung || (this.#hasEarlierFailure && this.#hasHandled);
      await (millis <= 0 || hasNews ? this.#renew() : pause(Math.min(millis, POLL_MILLIS), this.#over.signal));
    }
  }

  /** Begins a renewal, or joins the one that is under way. It never rejects, and returns the error of an outage. */
  #renew(): Promise<UnavailableError | undefined> {
    return this.#renewal ??= this.#sendRenewal().finally(() => this.#renewal = undefined);
  }

  async #sendRenewal(): Promise<UnavailableError | undefined> {
    const [sentAt, hung] = [performance.now(), this.#hung()];
    try {
      const report = hung && { ...placeOf(hung), hung: true };
      await this.calls.asOwner('renew', { epoch: this.epoch, ...report }, this.#limits(Infinity, this.#over.signal));
      this.#renewedAt = sentAt;
      this.#reportedHung = hung;
      this.#hasEarlierFailure = false;
    } catch (error) {
      if (error instanceof UnavailableError) return error;
      if (error instanceof FencedError) this.isLost = true;
      else if (!this.#over.signal.aborted) this.error = error as Error;
      this.#stop();
    }
    return undefined;
  }

  /** A hung learner must leave time to ask the others within the lease. */
  #limits(millisMax: number, signal?: AbortSignal): Limits {
    const deadline = loopTime() + Math.min(millisMax, this.calls.cluster.timeout);
    return { deadline, signal, hedgeMillis: Math.min(HEDGE_MILLIS, this.terms.lease / 6) };
  }

  /** Notes that a read or a move was fenced. */
  lose(): void {
    this.isLost = true;
    this.#stop();
  }

  #stop(): void {
    this.#interrupted.abort();
    this.#over.abort();
  }

  /** Releases a lost claim, through any outage. Returns the consumer's state; undefined if the run is stopped first. */
  async surrender(): Promise<State | undefined> {
    const { owner, signal, onUnavailable } = this.terms;
    for (;;) {
      try {
        const limits = signal?.aborted ? this.#limits(RELEASE_MILLIS) : this.#limits(Infinity, signal);
        const state = await this.calls.asOwner('release', { owner, epoch: this.epoch }, limits);
        this.#mayOwn = false;
        return state;
      } catch (error) {
        if (signal?.aborted || this.calls.cluster.closed.aborted) return undefined;
        if (!(error instanceof UnavailableError)) throw error;
        onUnavailable?.(error);
      }
    }
  }

  /** Ends the claim, also from outside its run. It never rejects, because a lease also ends by itself. */
  release(fault?: object): Promise<void> {
    return this.#release ??= this.#sendRelease(fault).catch((error: unknown) => {
      this.warn(`is not released, so others wait for its lease: ${messageOf(error)}`);
    });
  }

  async #sendRelease(fault: object | undefined): Promise<void> {
    this.#forget();
    this.#interrupted.abort();
    await this.#stored;
    // A release must not overtake its claim, nor admit another owner beside a handler.
    const end = performance.now() + GRACE_MILLIS;
    while (this.#mayOwn && (this.#isClaiming || this.#handling) && performance.now() < end) await pause(5, undefined);
    this.#stop();
    if (!this.#mayOwn) return;
    if (this.#handling) throw new Error('the log was closed while the handler ran');
    const members = { owner: this.terms.owner, ...this.epoch !== 0 && { epoch: this.epoch, ...fault } };
    await this.calls.asOwner('release', members, this.#limits(RELEASE_MILLIS));
  }
}
