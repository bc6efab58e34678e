import { Appender } from './appender.js';
import type { Claim } from './claim.js';
import type { Cluster } from './cluster.js';

/** What the end of the process would cut off. Other copies of the module, also of later versions, rely on this type. */
export interface Unfinished {
  /** How many appends have no outcome. */
  readonly appends: number;
  readonly consumers: readonly string[];
  /** Waits for the appends so far, and stops the consumers for good. It never rejects. */
  windUp(): Promise<void>;
}

/** Looks after unfinished work when the process ends. */
export interface ExitGuard {
  /** Watches the work until nothing is left of it. */
  watch(work: Unfinished): void;
  forget(work: Unfinished): Promise<void>;
}

/** The appends and the claims that one log has under way. */
export class Work implements Unfinished {
  readonly appender: Appender;
  /** Whether a signal is about to end the process. */
  isWindingUp = false;
  readonly #claims = new Map<Claim, Promise<unknown>>();

  constructor(cluster: Cluster, private readonly guard: ExitGuard | undefined) {
    this.appender = new Appender(cluster, () => guard?.watch(this));
  }

  get appends(): number {
    return this.appender.pending;
  }

  get consumers(): string[] {
    return [...this.#claims.keys()].map(({ name }) => name);
  }

  /** Runs what needs a claim, and releases the claim afterwards. */
  holding(claim: Claim, run: () => Promise<void>): Promise<void> {
    const done = run().finally(() => claim.release()).finally(() => this.#claims.delete(claim));
    this.#claims.set(claim, done);
    this.guard?.watch(this);
    return done;
  }

  async windUp(): Promise<void> {
    this.isWindingUp = true;
    for (const claim of this.#claims.keys()) claim.interrupt();
    await Promise.allSettled(this.#claims.values());
    await this.appender.flush();
  }

  async close(): Promise<void> {
    for (const claim of this.#claims.keys()) claim.interrupt();
    await this.appender.close();
    await Promise.all([...this.#claims.keys()].map((claim) => claim.release()));
    await this.guard?.forget(this);
  }
}
