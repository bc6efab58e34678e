const listeners = new WeakMap<AbortSignal, Set<() => void>>();

/**
 * Calls a function when a signal is aborted later on, and returns the function that cancels this. All callers share
 * one event listener, because Node warns of a leak when a signal has more than ten.
 */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): () => void {
  if (signal === undefined) return () => undefined;
  const waiting = listeners.get(signal) ?? new Set();
  if (!listeners.has(signal)) {
    listeners.set(signal, waiting);
    signal.addEventListener('abort', () => waiting.forEach((each) => each()), { once: true });
  }
  waiting.add(listener);
  return () => waiting.delete(listener);
}

/**
 * Ends one attempt of a call. It makes an AbortSignal only for an attempt that needs one, because Node takes longer to
 * make and collect a signal than to send an append.
 */
export class Cancellation {
  #isCancelled = false;
  #controller: AbortController | undefined;
  /** Is called when the attempt is cancelled. */
  onCancel: (() => void) | undefined;

  get isCancelled(): boolean {
    return this.#isCancelled;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#isCancelled) this.#controller.abort();
    return this.#controller.signal;
  }

  cancel(): void {
    if (this.#isCancelled) return;
    this.#isCancelled = true;
    this.#controller?.abort();
    this.onCancel?.();
  }
}

/** Waits for so many milliseconds, or until the signal is aborted. */
export function pause(millis: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      forget();
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : millis);
    const forget = onAbort(signal, end);
  });
}

/** Returns the pause after so many conflicts in a row. It is random, so that competing writers fall out of step. */
export function conflictPauseMillis(conflicts: number): number {
  return Math.random() * Math.min(500, 2 ** conflicts);
}

/** Waits for some work, but rejects with a signal's reason as soon as one of the signals is aborted. */
export async function unlessAborted<R>(
  signals: readonly (AbortSignal | undefined)[], work: () => Promise<R>,
): Promise<R> {
  signals.forEach((signal) => signal?.throwIfAborted());
  let forget: (() => void)[] = [];
  try {
    const result = await new Promise<R>((resolve, reject) => {
      forget = signals.map((signal) => onAbort(signal, () => reject(signal?.reason as Error)));
      work().then(resolve, reject);
    });
    signals.forEach((signal) => signal?.throwIfAborted());
    return result;
  } finally {
    forget.forEach((each) => each());
  }
}
