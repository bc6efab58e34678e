/** How far a client has written or read the log. A page without a quorum behind it must reach so far. */
export class HighWaterMark {
  readonly #instances = new Map<string, number>();
  #newestLog: string | undefined;
  #lastLog: string | undefined;

  raise(log: string, instance: number): void {
    const known = this.#instances.get(log);
    if (known === undefined) this.#newestLog = log;
    this.#instances.set(log, Math.max(known ?? 0, instance));
    this.#lastLog = log;
  }

  /** Ids of logs have no order. So after a late answer from a former log there is no mark, until the next answer. */
  get value(): { readonly log: string; readonly instance: number } | undefined {
    const log = this.#lastLog;
    return log === undefined || log !== this.#newestLog ? undefined : { log, instance: this.#instances.get(log) ?? 0 };
  }
}
