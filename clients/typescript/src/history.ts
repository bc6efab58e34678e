import type { Entry } from './entry.js';
import { LogGoneError } from './errors.js';
import type { Position } from './position.js';

/** What streams held when they were read, oldest first. As `ifUnchanged`, it requires that they still hold that. */
export interface History<T> {
  /** The names that were read. A prefix ends in `*`. */
  readonly streams: readonly string[];
  readonly entries: readonly Entry<T>[];
  /** The values of the entries that are not erased. */
  readonly values: readonly T[];
  /** The position up to which the log was searched. A later read can continue there. */
  readonly next: Position;
  /**
   * False if retention may have dropped earlier values of these streams, which only `from: 'earliest'` allows. Every
   * read sets it.
   */
  readonly isComplete?: boolean;
  /**
   * Whether a value of these streams is erased, also by the erasure of another stream that had the value. Every read
   * sets it. While it is true and nobody has read it, `update` and `ifUnchanged` refuse the history. So put it first
   * in a condition, or destructure it.
   */
  readonly hasErased?: boolean;
}

/** Every copy of the package knows this symbol. */
const IS_UNASKED = Symbol.for('synod-client.isErasureUnasked');

/** Returns a history that records whether the application has read `hasErased`. */
export function historyOf<T>(parts: Omit<History<T>, 'hasErased'>, hasErased: boolean): History<T> {
  if (!hasErased) return { ...parts, hasErased };
  let isUnasked = true;
  const history = {
    ...parts,
    get hasErased() {
      isUnasked = false;
      return true;
    },
  };
  return Object.defineProperty(history, IS_UNASKED, { get: () => isUnasked });
}

/** Refuses a history with an erased value, unless the application has asked for that. Other conditions pass. */
export function requireErasureAsked(history: Pick<History<unknown>, 'streams'>, remedy: string): void {
  if (IS_UNASKED in history && history[IS_UNASKED] === true) throw erasedFrom(history.streams, remedy);
}

export function erasedFrom(streams: readonly string[], remedy: string): LogGoneError {
  return new LogGoneError(`a value of ${streams.map((name) => `'${name}'`).join(' or ')} is erased, perhaps with`
    + ` another stream that had it, so what is left may give a wrong result; ${remedy}`);
}
