import { alarm, loopTime } from './clock.js';
import { AuthError, LogGoneError, messageOf, SynodError, UnavailableError } from './errors.js';
import { Failure, NoSuchServiceError, NoWebSocketError } from './problems.js';
import { Cancellation, onAbort } from './signals.js';

/** After this time without an answer, the next host is asked too. */
export const HEDGE_MILLIS = 1000;
/** After this time a silent host is asked anew, since the connection may be dead. It doubles for slow networks. */
const TIMEOUT_MILLIS = 5000;
const PAUSE_MILLIS_MIN = 25;
const PAUSE_MILLIS_MAX = 500;

/** Makes a call at one host. It may run at several hosts at once, so it must be safe to repeat. */
export type Attempt<R> = (origin: string, cancellation: Cancellation) => Promise<R>;

export interface Limits {
  /** When the call fails with an UnavailableError, on the clock of `loopTime()`. */
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  /** How long a healthy host may hold back its answer. */
  readonly waitMillis?: number;
  /** Takes the place of {@link HEDGE_MILLIS}. */
  readonly hedgeMillis?: number;
  /** Whether the call fails at once if no host can be reached. */
  readonly failsFast?: boolean;
}

export interface Served<R> {
  readonly result: R;
  readonly origin: string;
  /** The hosts that were silent or out of order. */
  readonly passed: readonly string[];
}

/** One call that goes round the hosts until one of them serves it. The first answer wins, and ends the others. */
export class Failover<R> {
  readonly #running = new Map<string, { since: number; cancellation: Cancellation }>();
  readonly #failures = new Map<string, Failure>();
  #untried: string[];
  #latest: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #pauseMillis = PAUSE_MILLIS_MIN;
  #timeoutMillis = TIMEOUT_MILLIS;
  #resolve: (served: Served<R>) => void = () => undefined;
  #reject: (reason: unknown) => void = () => undefined;

  /** @param service what a host must be to serve the call, for the error that says that none is */
  constructor(
    private readonly origins: readonly string[],
    private readonly service: string,
    private readonly attempt: Attempt<R>,
    private readonly limits: Limits,
  ) {
    this.#untried = [...origins];
  }

  /** Makes the call. It rejects with a SynodError, or with the reason of the limits' signal or of `closed`. */
  async run(closed: AbortSignal): Promise<Served<R>> {
    const { signal, deadline } = this.limits;
    signal?.throwIfAborted();
    closed.throwIfAborted();
    const forget = [signal, closed].map((each) => onAbort(each, () => this.#reject(each?.reason)));
    const cancelAlarm = alarm(deadline, () => {
      this.#reject(new UnavailableError(`no host served the call in time: ${this.#report()}`));
    });
    try {
      return await new Promise((resolve, reject) => {
        this.#resolve = resolve;
        this.#reject = reject;
        this.#askNext();
      });
    } finally {
      cancelAlarm();
      clearTimeout(this.#timer);
      forget.forEach((each) => each());
      this.#running.forEach(({ cancellation }) => cancellation.cancel());
    }
  }

  #askNext(): void {
    clearTimeout(this.#timer);
    const origin = this.#latest = this.#untried.shift();
    if (origin === undefined) {
      this.#endRound();
      return;
    }
    const earlier = this.#running.get(origin);
    if (earlier !== undefined) {
      if (loopTime() - earlier.since < this.#timeoutMillis) {
        this.#askNext();
        return;
      }
      this.#timeoutMillis *= 2;
      earlier.cancellation.cancel();
    }
    const { hedgeMillis = HEDGE_MILLIS, waitMillis = 0 } = this.limits;
    this.#timer = setTimeout(() => this.#askNext(), hedgeMillis + waitMillis);
    void this.#ask(origin);
  }

  #endRound(): void {
    const gone = [...this.#failures.values()].find((failure) => failure.kind === 'gone');
    if (gone !== undefined) {
      this.#reject(new LogGoneError(gone.message));
      return;
    }
    this.#untried = [...this.origins];
    this.#timer = setTimeout(() => this.#askNext(), this.#pauseMillis * (0.5 + Math.random() / 2));
    this.#pauseMillis = Math.min(PAUSE_MILLIS_MAX, 2 * this.#pauseMillis);
  }

  async #ask(origin: string): Promise<void> {
    const cancellation = new Cancellation();
    this.#running.set(origin, { since: loopTime(), cancellation });
    try {
      const result = await this.attempt(origin, cancellation);
      this.#running.delete(origin);
      const passed = [...this.#running.keys()];
      this.#failures.forEach(({ kind }, other) => kind !== 'absent' && kind !== 'gone' && passed.push(other));
      this.#resolve({ result, origin, passed });
    } catch (error) {
      if (cancellation.isCancelled) return;
      this.#running.delete(origin);
      if (error instanceof SynodError) {
        this.#reject(error);
        return;
      }
      this.#failures.set(origin, error instanceof Failure ? error : new Failure('lost', messageOf(error)));
      const hopeless = this.#hopeless();
      if (hopeless !== undefined) this.#reject(hopeless);
      else if (origin === this.#latest) this.#askNext();
    }
  }

  /** Returns the error of a call for which waiting does not help, because of how all hosts have failed. */
  #hopeless(): SynodError | undefined {
    if (this.#failures.size < this.origins.length) return undefined;
    const kinds = [...this.#failures.values()].map(({ kind }) => kind).filter((kind) => kind !== 'absent');
    if (kinds.length === 0) {
      return new NoSuchServiceError(
        `no host of the connection string is a replica or ${this.service} that takes this call: ${this.#report()}`,
      );
    }
    if (kinds.every((kind) => kind === 'untrusted')) return new AuthError(`no host is trusted: ${this.#report()}`);
    if (kinds.every((kind) => kind === 'no-websocket')) return new NoWebSocketError(this.#report());
    return this.limits.failsFast && !kinds.includes('busy')
      ? new UnavailableError(`no host can be reached: ${this.#report()}`)
      : undefined;
  }

  #report(): string {
    return this.origins.map((origin) => {
      const silence = this.#running.has(origin) ? 'no answer' : 'not asked yet';
      return `${origin} (${this.#failures.get(origin)?.message ?? silence})`;
    }).join(', ');
  }
}
