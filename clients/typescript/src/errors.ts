import { OtherLogError, SynodError } from './base-errors.js';
import { brand, isError } from './identity.js';
import type { Position } from './position.js';

export * from './base-errors.js';

/** A condition of an append that did not hold. */
export interface Conflict {
  readonly kind: 'stream' | 'consumer';
  readonly name: string;
  /** The position that the append named; undefined for a consumer that was expected not to exist. */
  readonly expected: Position | undefined;
  /** The first value that breaks the condition, or the consumer's position; undefined if it does not exist. */
  readonly actual: Position | undefined;
}

/** A stream has changed, or a consumer was moved by someone else. Nothing of the append is written. */
export class ConflictError extends SynodError {
  static { brand(this, 'ConflictError'); }
  override name = 'ConflictError';

  constructor(message: string, readonly conflicts: readonly Conflict[]) {
    super(message);
  }
}

/** The call needs values that retention has dropped, that are erased, or that are lost at every learner. */
export class LogGoneError extends SynodError {
  static { brand(this, 'LogGoneError'); }
  override name = 'LogGoneError';
}

/** The append is certainly not written, and never will be. */
export class NotSubmittedError extends SynodError {
  static { brand(this, 'NotSubmittedError'); }
  override name = 'NotSubmittedError';
}

/** The append may be in the log, or may still get there. Only an append with its own key is safe to repeat. */
export class UnknownOutcomeError extends SynodError {
  static { brand(this, 'UnknownOutcomeError'); }
  override name = 'UnknownOutcomeError';
}

/** An earlier command with the same key has written its events. This call has written nothing. */
export class RepeatedCommandError extends SynodError {
  static { brand(this, 'RepeatedCommandError'); }
  override name = 'RepeatedCommandError';

  /** @param position that of the earlier command; undefined if its events are erased, or were not read */
  constructor(readonly position: Position | undefined) {
    super(`a command with this key is already in the log${position ? `, at ${position.toString()}` : ''}`);
  }
}

/** No host gave a current answer in time. The message says what each host did. */
export class UnavailableError extends SynodError {
  static { brand(this, 'UnavailableError'); }
  override name = 'UnavailableError';
}

/** The token is missing, wrong or lacks a right, its supplier fails, or the hosts' certificates are not trusted. */
export class AuthError extends SynodError {
  static { brand(this, 'AuthError'); }
  override name = 'AuthError';
}

/** The codec could not decode a value. To skip the value, continue at `position.next()`. */
export class DecodeError extends SynodError {
  static { brand(this, 'DecodeError'); }
  override name = 'DecodeError';

  constructor(
    message: string, readonly position: Position, options?: ErrorOptions, readonly streams: readonly string[] = [],
  ) {
    super(message, options);
  }
}

/** Returns whether the log has refused a position, so that a newer read may help. */
export function isOutdated(error: unknown): boolean {
  return error instanceof ConflictError || error instanceof OtherLogError || error instanceof LogGoneError;
}

/** Returns the message of anything that was thrown. */
export function messageOf(thrown: unknown): string {
  return isError(thrown) ? thrown.message : String(thrown);
}
