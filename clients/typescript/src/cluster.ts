import { loopTime } from './clock.js';
import { AuthError, InvalidRequestError, SynodError } from './errors.js';
import { type Attempt, Failover, type Limits } from './failover.js';
import { Position } from './position.js';
import { bodyOf, Failure, TokenError } from './problems.js';
import { pause, unlessAborted } from './signals.js';
import type { Tokens } from './tokens.js';
import type { Transport } from './transport.js';

/** The kinds of calls. Each may need another host: a learner reads, and a client-service takes appends. */
export type CallKind = 'read' | 'append';

/** Every value that was acknowledged before the question lies in this log, at or before this instance. */
export interface ReadIndex {
  readonly log: string;
  readonly instance: number;
}

/** What a page of values shares with a page of streams. */
interface Paged {
  readonly logId: string;
  readonly lastInstance: number;
  /** Present only if the host has confirmed the page with a quorum. */
  readonly readIndex?: number;
}

const NO_LOG = '0000000000000000';
/** A learner without a quorum says so after this time, which gives a better error than its silence would. */
const READ_INDEX_WAIT_MILLIS = 3000;
/** The pauses before a call asks for another token. A supplier, or a host, may learn of a new token a little late. */
const RENEWAL_PAUSES_MILLIS = [0, 100, 400, 1000, 1500];
/** In an outage of the provider, a call pauses at least so long before each further try. */
const OUTAGE_PAUSE_MILLIS = 250;

/** A host may have restarted since it gave a read index, and a proxy may pass each request to another learner. */
export function requireReached<P extends Paged>(page: P, point: ReadIndex): P {
  if (page.logId !== point.log) throw new Failure('busy', 'the log is changing');
  if (page.lastInstance < point.instance) throw new Failure('busy', 'it is behind');
  return page;
}

/** The hosts of one connection string. It remembers which host served each kind of call, and asks that host first. */
export class Cluster {
  /** The erasure mark of the latest page of a history or a state. */
  erasureMark: number | undefined;
  readonly #preferred = new Map<CallKind, string>();
  readonly #closed = new AbortController();

  constructor(
    readonly transport: Transport,
    private readonly tokens: Tokens,
    private readonly origins: readonly string[],
    readonly timeout: number,
  ) {}

  /** Aborted when the connection is closed. */
  get closed(): AbortSignal {
    return this.#closed.signal;
  }

  /** Returns the deadline of a call that begins now. */
  deadline(): number {
    return loopTime() + this.timeout;
  }

  /** Makes a call at whichever host serves it, and again with a new token if a supplied token is refused. */
  call<R>(kind: CallKind, limits: Limits, attempt: Attempt<R>): Promise<R> {
    return this.tokens.isSupplied ? this.#withRenewals(kind, limits, attempt) : this.#callHosts(kind, limits, attempt);
  }

  async #withRenewals<R>(kind: CallKind, limits: Limits, attempt: Attempt<R>): Promise<R> {
    const { signal, deadline } = limits;
    const signals = [signal, this.closed];
    let next: string | undefined;
    const noting: Attempt<R> = (origin, cancellation) => attempt(origin, cancellation).catch((error: unknown) => {
      // The fault may be the host's, whose clock or tokens may differ from those of the others.
      if (error instanceof TokenError) next = this.origins[(this.origins.indexOf(origin) + 1) % this.origins.length];
      // A consumer that stands by gets only refusals, which show a valid token too.
      if (error instanceof SynodError && !(error instanceof AuthError)) this.tokens.onAccepted();
      throw error;
    });
    for (let renewals = 0, triedAt = -Infinity; ; renewals++) {
      try {
        await unlessAborted(signals, () => this.tokens.renew(triedAt));
        triedAt = performance.now();
        const result = await this.#callHosts(kind, limits, noting, next);
        this.tokens.onAccepted();
        return result;
      } catch (error) {
        const outage = this.tokens.outageOf(error);
        if (outage !== undefined) {
          await this.#awaitTurn(limits, triedAt, renewals === 0 ? 0 : OUTAGE_PAUSE_MILLIS);
          if (loopTime() >= deadline) throw outage;
          continue;
        }
        const millis = RENEWAL_PAUSES_MILLIS[renewals] ?? Infinity;
        if (!(error instanceof TokenError) || loopTime() + millis >= deadline) throw error;
        await unlessAborted(signals, () => pause(millis, this.closed));
      }
    }
  }

  /** Waits until the supplier may be asked again, another call has got a token, or the deadline has come. */
  async #awaitTurn({ signal, deadline }: Limits, triedAt: number, millisMin: number): Promise<void> {
    let millis = Math.max(millisMin, this.tokens.restMillis(triedAt));
    for (; millis > 0 && loopTime() < deadline; millis = this.tokens.restMillis(triedAt)) {
      const step = Math.min(millis, OUTAGE_PAUSE_MILLIS, deadline - loopTime());
      await unlessAborted([signal, this.closed], () => pause(step, this.closed));
    }
  }

  async #callHosts<R>(
    kind: CallKind, limits: Limits, attempt: Attempt<R>, start = this.#preferred.get(kind),
  ): Promise<R> {
    const first = Math.max(0, this.origins.indexOf(start ?? ''));
    const order = [...this.origins.slice(first), ...this.origins.slice(0, first)];
    const failover = new Failover(order, kind === 'read' ? 'a learner' : 'a client-service', attempt, limits);
    const { result, origin, passed } = await failover.run(this.closed);
    this.#preferred.set(kind, origin);
    // Calls of the other kinds need not find out for themselves that a host hangs.
    for (const other of ['read', 'append'] as const) {
      if (passed.includes(this.#preferred.get(other) ?? this.origins[0] ?? '')) this.#preferred.set(other, origin);
    }
    return result;
  }

  async get<B extends object>(origin: string, path: string, signal: AbortSignal): Promise<B> {
    return bodyOf(await this.transport.request({ method: 'GET', url: origin + path, signal })) as B;
  }

  /** Waits until a host has all that was acknowledged so far. A host that is cut off never gets there. */
  async readIndex(origin: string, signal: AbortSignal): Promise<ReadIndex> {
    const point = await this.get<Partial<ReadIndex>>(origin, `/api/position?wait=${READ_INDEX_WAIT_MILLIS}`, signal);
    const { log, instance } = point;
    if (log === undefined || instance === undefined) throw new Failure('lost', 'the response does not come from Synod');
    if (log === NO_LOG) throw new Failure('busy', 'the log has not begun yet');
    return { log, instance };
  }

  /** Returns the position after all that was acknowledged before the call. */
  async end(limits: Limits): Promise<Position> {
    const { log, instance } = await this.call('read', limits, (origin, { signal }) => this.readIndex(origin, signal));
    return Position.of(log, instance + 1, 0);
  }

  /** Gets a page of what a host has delivered, which needs no quorum. */
  getLocal<P extends Paged>(origin: string, path: string, signal: AbortSignal): Promise<P> {
    return this.get<P>(origin, `${path}&linearizable=false`, signal);
  }

  /** Gets a page from a host that has all that was acknowledged so far. */
  async getConfirmed<P extends Paged>(origin: string, path: string, signal: AbortSignal): Promise<P> {
    const page = await this.get<P>(origin, `${path}&linearizable=true`, signal);
    if (page.logId === NO_LOG) throw new Failure('busy', 'the log has not begun yet');
    if (page.readIndex === undefined) throw new Failure('lost', 'no quorum has confirmed the page');
    return page;
  }

  close(): void {
    this.#closed.abort(new InvalidRequestError('the log is closed'));
    this.tokens.close();
    this.transport.close();
  }
}
