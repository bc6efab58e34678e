import { encodeConditions, Labeled, randomHex, requireKey } from './append.js';
import type { Appender } from './appender.js';
import type { Cluster } from './cluster.js';
import type { Page } from './cursor.js';
import { ConflictError, InvalidRequestError, LogGoneError, RepeatedCommandError } from './errors.js';
import { Position } from './position.js';
import { GrantError, KeyReusedError } from './problems.js';
import { HistoryReader } from './raw-history.js';
import { readLast } from './read-last.js';
import { conflictPauseMillis, pause } from './signals.js';

/** The log refuses a used key without naming a position, so one event of the command records the key. */
const HEADER = 'synod-command';
const KEY_MILLIS = 24 * 3_600_000;
const REFUSALS_MAX = 10;

/** Where the commands with keys have written to a stream, oldest first. */
export type UsedKeys = Map<string, { readonly position: Position; readonly millis: number; readonly notedAt: number }>;

/** Adds the keys of a page, and forgets those that are a day older. A call's own events lack the log's time. */
export function noteKeys({ values, next }: Pick<Page, 'values' | 'next'>, keys: UsedKeys = new Map()): UsedKeys {
  for (const { headers, instance, index, time } of values) {
    const header = headers?.[HEADER];
    if (header === undefined) continue;
    const [, key, offset] = /^(\S+) (\d{1,3}) \S+$/.exec(header) ?? [];
    if (key === undefined) continue;
    const [millis, notedAt] = [Date.parse(time ?? ''), performance.now()];
    for (const [oldest, use] of keys) {
      if (!(millis - use.millis > KEY_MILLIS || notedAt - use.notedAt > KEY_MILLIS)) break;
      keys.delete(oldest);
    }
    const position = Position.of(next.log, instance, Math.max(0, index - Number(offset)));
    if (!keys.has(key)) keys.set(key, { position, millis, notedAt });
  }
  return keys;
}

/** @internal The idempotency key of one call of `update` or `decide`. */
export class CommandKey {
  /** It makes the values of any two calls differ, so an append that succeeds is always this call's own. */
  readonly #nonce = randomHex(8);
  refusals = 0;

  constructor(
    readonly text: string, private readonly streams: readonly string[], private readonly signal?: AbortSignal,
  ) {
    requireKey(text);
    // The key is looked up among the texts of headers, where a number would never be found.
    if (typeof text !== 'string') throw new InvalidRequestError('a key must be a string');
  }

  /** Records the key in the first value that a repeat will read, which has `offset` values before it in its append. */
  stamp<T>({ value, labels }: Labeled<T>, offset: number): Labeled<T> {
    const headers = { ...labels.headers, [HEADER]: `${this.text} ${offset} ${this.#nonce}` };
    return new Labeled(value, { ...labels, headers });
  }

  /**
   * Pauses before the next read, since the append that has taken the key may still be under way. In the end it throws.
   *
   * @param isPartial whether that append may be among events that the call cannot see
   */
  async onReused(error: KeyReusedError, isPartial: boolean): Promise<void> {
    if (++this.refusals > REFUSALS_MAX) throw isPartial ? new RepeatedCommandError(undefined) : error;
    await pause(conflictPauseMillis(this.refusals), this.signal);
  }

  /**
   * Asks the log about the key, by an append without values whose condition fails, so that the key stays unused. If the
   * key is taken, the caller reads again, as after {@link onReused}.
   */
  async isTaken(cluster: Cluster, appender: Appender): Promise<boolean> {
    const { log, values } = await readLast(cluster, this.streams, 1, this.signal);
    if (values.length === 0) {
      // The condition would hold for streams that never had a value.
      const all = await new HistoryReader(cluster, this.streams, 'earliest', this.signal).read();
      if (all.isComplete && !all.hasErased) return false;
    }
    const ifUnchanged = { streams: this.streams, next: Position.of(log, 1, 0) };
    const probe = { values: '', count: 0, conditions: encodeConditions({ ifUnchanged }, undefined) };
    return appender.append(probe, this.text, this.signal).then(() => false, async (error: unknown) => {
      if ([ConflictError, LogGoneError, GrantError].some((type) => error instanceof type)) return false;
      if (!(error instanceof KeyReusedError)) throw error;
      await this.onReused(error, true);
      return true;
    });
  }
}
