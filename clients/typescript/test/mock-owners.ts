export interface OwnerCall {
  name: string;
  owner?: string;
  epoch?: number;
  leaseMillis?: number;
  from?: string;
  position?: string;
  stream?: string;
  error?: string;
  hung?: boolean;
}

interface Ownership {
  epoch: number;
  generation: number;
  holder?: { owner: string; epoch: number; lease: number; renewedAt: number } | undefined;
  /** The position, the stream, and the error or `hung`. */
  failure?: unknown[] | undefined;
}

/** The owners of a mock log's consumers, by the rules of docs/protocol/consumers.md. */
export class MockOwners {
  /** The calls that have arrived, such as `claim`. */
  readonly calls: string[] = [];
  /** For each call that is to fail, its problem. `unknown` comes after the effect. */
  readonly problems = new Map<string, string>();
  /** How many renewals came after the end of their lease. */
  lapses = 0;
  readonly #all = new Map<string, Ownership>();

  constructor(private readonly log: { id: string; last: number; consumers: Map<string, string> }) {}

  of(name: string): Ownership {
    const ownership = this.#all.get(name) ?? { epoch: 0, generation: 0 };
    this.#all.set(name, ownership);
    return ownership;
  }

  fences(name: string, given: number | undefined): boolean {
    const { holder, epoch } = this.of(name);
    return given !== (holder?.epoch === epoch ? epoch : undefined);
  }

  answer(verb: string, call: OwnerCall): object {
    this.calls.push(verb);
    const planned = this.problems.get(verb);
    const problem = (planned === 'unknown' ? undefined : planned) ?? this.#apply(verb, call) ?? planned;
    const position = this.log.consumers.get(call.name);
    return problem ? { problem } : { ...this.of(call.name), logId: this.log.id, position };
  }

  #apply(verb: string, call: OwnerCall): string | undefined {
    const { name, owner = '', leaseMillis = 0, from = '' } = call;
    const one = this.of(name);
    const { holder } = one;
    const now = performance.now();
    const isLeased = holder !== undefined && now < holder.renewedAt + holder.lease;
    const failure = call.error || call.hung ? [call.position, call.stream, call.error ?? 'hung'] : undefined;
    if (verb === 'claim') {
      if (isLeased && holder.owner !== owner) return 'owned';
      one.holder = { owner, epoch: ++one.epoch, lease: leaseMillis, renewedAt: now };
    } else if (verb === 'renew') {
      if (holder === undefined || this.fences(name, call.epoch)) return 'fenced';
      if (!isLeased) this.lapses++;
      [holder.renewedAt, one.failure] = [now, failure];
    } else if (verb === 'release' && holder?.owner === owner) {
      [one.holder, one.failure] = [undefined, failure];
    } else if (verb === 'reset') {
      this.log.consumers.set(name, from.replace('earliest', '1:0').replace('latest', `${this.log.last + 1}:0`));
      one.generation = ++one.epoch;
    } else if (verb === 'delete') {
      if (!this.log.consumers.delete(name) && holder === undefined) return 'not-found';
      one.generation = ++one.epoch;
    }
    return undefined;
  }
}
