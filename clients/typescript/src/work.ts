import { Appender } from './appender.js';
import type { Claim } from './claim.js';
import type { Cluster } from './cluster.js';

/** What the end of the process would cut off. */
export interface Unfinished {
  /** How many appends have no outcome. */
  readonly appends: number;
  readonly consumers: readonly string[];
}

/** Reports unfinished work when the process ends. */
export interface ExitGuard {
  /** Watches the work until nothing is left of it. */
  watch(work: Unfinished): void;
  forget(work: Unfinished): void;
}

/** The appends and the claims that one log has under way. */
export class Work implements Unfinished {
  readonly appender: Appender;
  readonly #claims = new Set<Claim>();

  constructor(cluster: Cluster, private readonly guard: ExitGuard | undefined) {
    this.appender = new Appender(cluster, () => guard?.watch(this));
  }

  get appends(): number {
    return this.appender.pending;
  }

  get consumers(): string[] {
    return [...this.#claims].map(({ name }) => name);
  }

  /** Runs what needs a claim, and releases the claim afterwards. */
  holding(claim: Claim, run: () => Promise<void>): Promise<void> {
    const done = run().finally(() => claim.release()).finally(() => this.#claims.delete(claim));
    this.#claims.add(claim);
    this.guard?.watch(this);
    return done;
  }

  async close(): Promise<void> {
    for (const claim of this.#claims) claim.interrupt();
    await this.appender.close();
    await Promise.all([...this.#claims].map((claim) => claim.release()));
    this.guard?.forget(this);
  }
}
