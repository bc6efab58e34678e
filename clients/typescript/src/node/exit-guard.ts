import { writeSync } from 'node:fs';
import { clearInterval, setImmediate, setInterval, setTimeout } from 'node:timers';
import { isMainThread } from 'node:worker_threads';
import type { ExitGuard, Unfinished } from '../work.js';

/** Half of the time that Docker gives a container to stop. */
const GRACE_MILLIS = 5000;
const SWEEP_MILLIS = 100;
const SHARED = Symbol.for('synod-client.ExitGuard');
/** A worker gets no signals, and these do not end the first process of a container. */
const SIGNALS = isMainThread && process.pid !== 1 ? ['SIGINT', 'SIGTERM', 'SIGHUP'] as const : [];

/** Returns the guard that all copies of the module share. Two guards would take each other for the application. */
export function exitGuard(): ExitGuard {
  return (process as { [SHARED]?: ExitGuard })[SHARED] ??= new ProcessGuard();
}

/** Listens only while there is work, because a listener keeps a signal from ending a process whose loop is blocked. */
class ProcessGuard implements ExitGuard {
  readonly #watched = new Set<Unfinished>();
  #sweeper: NodeJS.Timeout | undefined;
  #isEnding = false;

  watch(work: Unfinished): void {
    this.#watched.add(work);
    if (this.#sweeper !== undefined) return;
    this.#sweeper = setInterval(() => void this.#sweep(), SWEEP_MILLIS).unref();
    process.on('exit', this.#report);
    for (const signal of SIGNALS) process.prependListener(signal, this.#onSignal);
  }

  async forget(work: Unfinished): Promise<void> {
    if (this.#watched.delete(work)) await this.#sweep();
  }

  async #sweep(): Promise<void> {
    // Node drops a signal whose listener is removed before the loop has polled, which it does between these two turns.
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
    for (const work of this.#watched) if (work.appends + work.consumers.length === 0) this.#watched.delete(work);
    if (this.#watched.size > 0 || this.#isEnding) return;
    clearInterval(this.#sweeper);
    this.#sweeper = undefined;
    process.off('exit', this.#report);
    for (const signal of SIGNALS) process.off(signal, this.#onSignal);
  }

  readonly #onSignal = (signal?: NodeJS.Signals): void => {
    // An application calls its own listeners with `process.emit('SIGINT')`, which is no signal and ends nothing.
    if (signal === undefined) return;
    if (process.listenerCount(signal) > 1) {
      this.#standAside(signal);
      return;
    }
    const end = () => {
      this.#report();
      process.removeAllListeners(signal);
      // Windows cannot send SIGHUP.
      process.kill(process.pid, process.platform === 'win32' ? 'SIGTERM' : signal);
    };
    if (this.#isEnding) end();
    this.#isEnding = true;
    setTimeout(end, GRACE_MILLIS);
    // The further turn lets the application, or Node, report the appends that have failed.
    void Promise.all([...this.#watched].map((work) => work.windUp())).then(() => setImmediate(end));
  };

  /** Leaves a signal to the other listeners. Some libraries end the process only if theirs is the last listener. */
  #standAside(signal: NodeJS.Signals): void {
    const appends = this.#appends();
    if (appends > 0) say(`${signal} came while ${appends} appends had no outcome; log.close() waits for them`);
    process.off(signal, this.#onSignal);
    process.nextTick(() => process.prependListener(signal, this.#onSignal));
  }

  #appends(): number {
    return [...this.#watched].reduce((sum, { appends }) => sum + appends, 0);
  }

  readonly #report = (): void => {
    const ends = `the ${isMainThread ? 'process' : 'worker'} ends while`;
    const appends = this.#appends();
    if (appends > 0) say(`${ends} ${appends} appends have no outcome, so they may be lost; await log.close() first`);
    for (const name of [...this.#watched].flatMap(({ consumers }) => consumers)) {
      say(`${ends} the consumer ${JSON.stringify(name)} runs, so others may have to wait for its lease`);
    }
  };
}

/** Writes at once. The console of a worker, or one that a logger has replaced, would be too late. */
function say(line: string): void {
  try {
    writeSync(2, `synod-client: ${line}\n`);
  } catch {
    // The standard error is closed or full, and there is no other place to say it.
  }
}
