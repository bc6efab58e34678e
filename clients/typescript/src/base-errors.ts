// The errors that a position throws. The others are in errors.ts, because some of them carry positions.
import { brand } from './identity.js';

/** The base of all errors of this package. */
export class SynodError extends Error {
  static { brand(this, 'SynodError'); }
  override name = 'SynodError';
}

/** A position belongs to another log, for example to a part of the log that a restore left out. */
export class OtherLogError extends SynodError {
  static { brand(this, 'OtherLogError'); }
  override name = 'OtherLogError';
}

/** The call is wrong or exceeds a limit, so repeating it does not help. Nothing is written. */
export class InvalidRequestError extends SynodError {
  static { brand(this, 'InvalidRequestError'); }
  override name = 'InvalidRequestError';
}
