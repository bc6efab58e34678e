import { InvalidRequestError, OtherLogError } from './base-errors.js';
import { brand } from './identity.js';

/** A place in a log. Positions are immutable; store one as text, and get it back with {@link Position.parse}. */
export class Position {
  static { brand(this, 'Position'); }

  /** The id of the log, which changes with a restore or a recovery. */
  readonly log: string;
  /** @internal */
  readonly instance: number;
  /** @internal */
  readonly index: number;

  private constructor(log: string, instance: number, index: number) {
    this.log = log;
    this.instance = instance;
    this.index = index;
  }

  /** @internal */
  static of(log: string, instance: number, index: number): Position {
    return new Position(log, instance, index);
  }

  /**
   * Parses a text such as `b55c36c3d7794ecc/111:0`.
   *
   * @throws InvalidRequestError if the text is not a position
   */
  static parse(text: string): Position {
    const [, log, instance, index] = /^([0-9a-f]{16})\/(\d{1,18}):(\d{1,9})$/.exec(text) ?? [];
    if (log === undefined || !Number.isSafeInteger(Number(instance)) || Number(instance) < 1) {
      throw new InvalidRequestError(`'${text}' is no position, such as 0a0b0c0d0e0f1011/42:7`);
    }
    return new Position(log, Number(instance), Number(index));
  }

  /** Returns the position at which a reader continues after the value at this position. */
  next(): Position {
    return new Position(this.log, this.instance, this.index + 1);
  }

  /**
   * Returns a negative number if this position comes before the other, 0 if they are equal, or a positive number.
   *
   * @throws OtherLogError if the positions belong to different logs
   */
  compare(other: Position): number {
    if (this.log !== other.log) {
      throw new OtherLogError(`${this.toString()} and ${other.toString()} are positions of two different logs`);
    }
    return this.instance - other.instance || this.index - other.index;
  }

  equals(other: Position): boolean {
    return this.log === other.log && this.compare(other) === 0;
  }

  /** @internal The position as the HTTP API writes it, without its log. */
  get place(): string {
    return `${this.instance}:${this.index}`;
  }

  /** Returns the text that {@link Position.parse} and the Java library read. */
  toString(): string {
    return `${this.log}/${this.place}`;
  }

  toJSON(): string {
    return this.toString();
  }

  /** @internal Without this method, the operator `<` would compare the texts and put 10 before 9. */
  [Symbol.toPrimitive](hint: string): string {
    if (hint === 'number') throw new TypeError('a position is no number; use compare()');
    return this.toString();
  }
}
