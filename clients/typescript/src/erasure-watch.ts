import { loopTime } from './clock.js';
import type { Cluster } from './cluster.js';
import { Cursor } from './cursor.js';
import { unlessAborted } from './signals.js';

/** It leaves time to pass one silent host. */
const WAIT_MILLIS_MAX = 2000;

let ticks = 0;

/** Returns a number above all earlier ones. It orders calls and requests, which a coarse clock could not. */
export function tick(): number {
  return ++ticks;
}

/** What a linearizable page has said about the erasures of its log. */
export interface ErasureMark {
  readonly log: string;
  /** Undefined if the host does not tell. */
  readonly lastErasure: number | undefined;
  /** The tick at which the request began. */
  readonly askedAt: number;
}

/** Returns whether neither an erasure nor a restore has come between two marks. */
export function isUnbroken(earlier: ErasureMark, later: ErasureMark): boolean {
  return earlier.log === later.log && (later.lastErasure ?? Infinity) <= (earlier.lastErasure ?? -1);
}

/** Lets all commands of a client share the question whether the log has a new erasure (rule T18). */
export class ErasureWatch {
  #mark: ErasureMark | undefined;
  #asking: Promise<boolean> | undefined;

  constructor(private readonly cluster: Cluster) {}

  /**
   * Returns the answer to a question that began after a tick. If none comes soon, it returns undefined. The caller then
   * reads its stream, and so gets an error of its own.
   *
   * @param stream any stream that the caller may read
   */
  async after(calledAt: number, stream: string, signal: AbortSignal | undefined): Promise<ErasureMark | undefined> {
    while ((this.#mark?.askedAt ?? 0) < calledAt) {
      if (!await unlessAborted([signal], () => this.#asking ??= this.#ask(stream))) return undefined;
    }
    return this.#mark;
  }

  async #ask(stream: string): Promise<boolean> {
    const askedAt = tick();
    const deadline = loopTime() + Math.min(WAIT_MILLIS_MAX, this.cluster.timeout / 4);
    const cursor = new Cursor(this.cluster, [stream], 'latest', undefined, true);
    const page = await cursor.page(undefined, deadline).catch(() => undefined);
    if (page !== undefined) this.#mark = { log: page.next.log, lastErasure: page.lastErasure, askedAt };
    this.#asking = undefined;
    return page !== undefined;
  }
}
