import { encodeAppend } from './append.js';
import type { Appender } from './appender.js';
import { alarm, loopTime } from './clock.js';
import type { Cluster } from './cluster.js';
import { bytes } from './codec.js';
import { ConflictError, messageOf, SynodError, UnknownOutcomeError } from './errors.js';
import type { Limits } from './failover.js';
import { Position } from './position.js';
import { bodyOf, Failure, GrantError, NotUpgradedError } from './problems.js';
import { onAbort } from './signals.js';

/** A consumer as a learner describes it. A host of 0.4.0 has neither epochs nor generations. */
export interface State {
  readonly logId: string;
  readonly position?: string | undefined;
  readonly epoch?: number;
  readonly generation?: number;
  readonly failure?: object;
}

export type Target = Position | 'earliest' | 'latest';

export function positionOf({ logId, position }: State): Position | undefined {
  return position === undefined ? undefined : Position.parse(`${logId}/${position}`);
}

const isAbsent = (error: unknown) => error instanceof Failure && error.kind === 'absent';

/** The calls about one consumer, with their substitutes at hosts of 0.4.0 and below protocol level 5. */
export class ConsumerCalls {
  constructor(
    readonly cluster: Cluster,
    readonly appender: Appender,
    readonly name: string,
    readonly streams: readonly string[],
  ) {}

  state(limits: Limits): Promise<State> {
    return this.cluster.call('read', limits, (origin, abort) => this.#stateAt(origin, abort));
  }

  async #stateAt(origin: string, signal: AbortSignal): Promise<State> {
    try {
      const path = `/api/consumers/state?name=${encodeURIComponent(this.name)}`;
      return await this.cluster.get<State>(origin, path, signal);
    } catch (error) {
      if (!isAbsent(error)) throw error;
    }
    interface Listing { logId: string; consumers: { name: string; position: string }[] }
    await this.cluster.readIndex(origin, signal);
    const { logId, consumers } = await this.cluster.get<Listing>(origin, '/api/consumers', signal);
    return { logId, position: consumers.find(({ name }) => name === this.name)?.position };
  }

  /** Makes a call of an owner. The answer to a claim has no epoch if the cluster has no owners. */
  asOwner(verb: 'claim' | 'renew' | 'release', members: object, limits: Limits): Promise<State> {
    return this.cluster.call('read', limits, async (origin, abort) => {
      try {
        return await this.#post(origin, verb, members, abort);
      } catch (error) {
        // A host demands an operator's token for any POST that it does not know.
        if (!(isAbsent(error) || error instanceof GrantError || error instanceof NotUpgradedError)) throw error;
        const { logId, position, epoch } = await this.#stateAt(origin, abort);
        if (verb === 'claim' && (epoch === undefined || error instanceof NotUpgradedError)) return { logId, position };
        throw error;
      }
    });
  }

  /** Sets the position whoever owns the consumer, or deletes the consumer if there is no target. */
  async reset(to: Target | undefined, signal: AbortSignal | undefined): Promise<void> {
    const limits = { deadline: this.cluster.deadline(), signal };
    const { origin, state } = await this.cluster.call('read', limits,
      async (host, abort) => ({ origin: host, state: await this.#stateAt(host, abort) }));
    if (state.epoch !== undefined && await this.#resetAt(origin, to, signal)) return;
    const target = typeof to === 'string' ? await this.#find(to, limits) : to;
    for (let from = positionOf(state); from !== undefined || target !== undefined;) {
      try {
        const move = { consumer: this.name, from, to: target };
        await this.appender.append(encodeAppend(bytes, [], {}, move), undefined, signal);
        return;
      } catch (error) {
        if (!(error instanceof ConflictError) || loopTime() >= limits.deadline) throw error;
        from = error.conflicts[0]?.actual;
      }
    }
  }

  /** Sends a reset only once, since a late copy would undo the progress made since. False if a move must do it. */
  async #resetAt(origin: string, to: Target | undefined, signal: AbortSignal | undefined): Promise<boolean> {
    const abort = new AbortController();
    const cancelAlarm = alarm(this.cluster.deadline(), () => abort.abort());
    const forget = [signal, this.cluster.closed].map((each) => onAbort(each, () => abort.abort()));
    try {
      const members = to instanceof Position ? { from: to.place, log: to.log } : { from: to };
      await this.#post(origin, to === undefined ? 'delete' : 'reset', members, abort.signal);
      return true;
    } catch (cause) {
      // What is absent may be the consumer, or the call: a balancer may have chosen a host of 0.4.0 this time.
      if (cause instanceof NotUpgradedError || isAbsent(cause)) return false;
      if (cause instanceof SynodError) throw cause;
      throw new UnknownOutcomeError(`the consumer may be changed, or may yet be: ${messageOf(cause)}`, { cause });
    } finally {
      cancelAlarm();
      forget.forEach((each) => each());
    }
  }

  async #find(end: 'earliest' | 'latest', limits: Limits): Promise<Position> {
    interface Ends { logId: string; firstInstance: number; lastInstance: number }
    const query = new URLSearchParams([['from', end], ...this.streams.map((stream) => ['stream', stream])]);
    query.set('limit', '1');
    const page = await this.cluster.call('read', limits,
      (origin, abort) => this.cluster.getConfirmed<Ends>(origin, `/api/values?${query.toString()}`, abort));
    return Position.of(page.logId, end === 'earliest' ? page.firstInstance : page.lastInstance + 1, 0);
  }

  async #post(origin: string, verb: string, members: object, signal: AbortSignal): Promise<State> {
    const headers = { 'Content-Type': 'application/json' };
    const body = JSON.stringify({ name: this.name, ...members });
    const url = `${origin}/api/consumers/${verb}`;
    return bodyOf(await this.cluster.transport.request({ method: 'POST', url, headers, body, signal })) as State;
  }
}
