import { writeSync } from 'node:fs';
import { clearInterval, setInterval } from 'node:timers';
import { isMainThread } from 'node:worker_threads';
import type { ExitGuard, Unfinished } from '../work.js';

const SWEEP_MILLIS = 100;

/**
 * Says what an exit cuts off. It listens for no signal, because with any listener a signal waits for the event loop,
 * and the application runs on meanwhile.
 */
class ProcessGuard implements ExitGuard {
  readonly #watched = new Set<Unfinished>();
  #sweeper: NodeJS.Timeout | undefined;

  watch(work: Unfinished): void {
    this.#watched.add(work);
    if (this.#sweeper !== undefined) return;
    this.#sweeper = setInterval(() => this.#sweep(), SWEEP_MILLIS).unref();
    process.on('exit', this.#report);
  }

  forget(work: Unfinished): void {
    if (this.#watched.delete(work)) this.#sweep();
  }

  #sweep(): void {
    for (const work of this.#watched) if (work.appends + work.consumers.length === 0) this.#watched.delete(work);
    if (this.#watched.size > 0) return;
    clearInterval(this.#sweeper);
    this.#sweeper = undefined;
    process.off('exit', this.#report);
  }

  readonly #report = (): void => {
    const ends = `the ${isMainThread ? 'process' : 'worker'} ends while`;
    const appends = [...this.#watched].reduce((sum, work) => sum + work.appends, 0);
    if (appends > 0) say(`${ends} ${appends} appends have no outcome, so they may be lost; await log.close() first`);
    for (const name of [...this.#watched].flatMap(({ consumers }) => consumers)) {
      say(`${ends} the consumer ${JSON.stringify(name)} runs, so others may have to wait for its lease`);
    }
  };
}

export const exitGuard: ExitGuard = new ProcessGuard();

/** Writes at once. The console of a worker, or one that a logger has replaced, would be too late. */
function say(line: string): void {
  try {
    writeSync(2, `synod-client: ${line}\n`);
  } catch {
    // The standard error is closed or full, and there is no other place to say it.
  }
}
