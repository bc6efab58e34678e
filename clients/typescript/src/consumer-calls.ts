import type { Appender } from './appender.js';
import { alarm } from './clock.js';
import type { Cluster } from './cluster.js';
import { messageOf, SynodError, UnknownOutcomeError } from './errors.js';
import type { Limits } from './failover.js';
import { Position } from './position.js';
import { bodyOf, Failure } from './problems.js';
import { onAbort } from './signals.js';

/** A consumer as a learner describes it. */
export interface State {
  readonly logId: string;
  readonly position?: string | undefined;
  readonly epoch: number;
  readonly generation: number;
  readonly failure?: object;
}

export type Target = Position | 'earliest' | 'latest';

export function positionOf({ logId, position }: State): Position | undefined {
  return position === undefined ? undefined : Position.parse(`${logId}/${position}`);
}

/** The calls about one consumer. */
export class ConsumerCalls {
  constructor(
    readonly cluster: Cluster,
    readonly appender: Appender,
    readonly name: string,
    readonly streams: readonly string[],
  ) {}

  state(limits: Limits): Promise<State> {
    return this.cluster.call('read', limits, (origin, { signal: abort }) => this.#stateAt(origin, abort));
  }

  #stateAt(origin: string, signal: AbortSignal): Promise<State> {
    return this.cluster.get<State>(origin, `/api/consumers/state?name=${encodeURIComponent(this.name)}`, signal);
  }

  /** Makes a call of an owner. */
  asOwner(verb: 'claim' | 'renew' | 'release', members: object, limits: Limits): Promise<State> {
    return this.cluster.call('read', limits, (origin, { signal: abort }) => this.#post(origin, verb, members, abort));
  }

  /**
   * Sets the position whoever owns the consumer, or deletes the consumer if there is no target. The call goes to a
   * learner that has just answered, and only once, since a late copy would undo the progress made since.
   */
  async reset(to: Target | undefined, signal: AbortSignal | undefined): Promise<void> {
    const limits = { deadline: this.cluster.deadline(), signal };
    const origin = await this.cluster.call('read', limits,
      (host, { signal: abort }) => this.#stateAt(host, abort).then(() => host));
    const abort = new AbortController();
    const cancelAlarm = alarm(this.cluster.deadline(), () => abort.abort());
    const forget = [signal, this.cluster.closed].map((each) => onAbort(each, () => abort.abort()));
    try {
      const members = to instanceof Position ? { from: to.place, log: to.log } : { from: to };
      await this.#post(origin, to === undefined ? 'delete' : 'reset', members, abort.signal);
    } catch (cause) {
      if (cause instanceof SynodError) throw cause;
      // What is absent may be the consumer, or the call: a balancer may have chosen a client-service this time.
      const isAbsent = cause instanceof Failure && cause.kind === 'absent';
      if (to === undefined && isAbsent && (await this.state(limits)).position === undefined) return;
      throw new UnknownOutcomeError(`the consumer may be changed, or may yet be: ${messageOf(cause)}`, { cause });
    } finally {
      cancelAlarm();
      forget.forEach((each) => each());
    }
  }

  async #post(origin: string, verb: string, members: object, signal: AbortSignal): Promise<State> {
    const headers = { 'Content-Type': 'application/json' };
    const body = JSON.stringify({ name: this.name, ...members });
    const url = `${origin}/api/consumers/${verb}`;
    return bodyOf(await this.cluster.transport.request({ method: 'POST', url, headers, body, signal })) as State;
  }
}
