import { fromBase64 } from './base64.js';
import type { Codec } from './codec.js';
import { DecodeError, messageOf } from './errors.js';
import { Position } from './position.js';

/** A value of the log, with what the log knows about it. */
export interface Entry<T> {
  readonly value: T;
  readonly position: Position;
  /** The log's time of the append; undefined if the log recorded none. */
  readonly time: Date | undefined;
  readonly streams: readonly string[];
  readonly headers: Readonly<Record<string, string>>;
}

/** A value as a page has it. */
export interface RawEntry {
  readonly instance: number;
  readonly index: number;
  readonly value: string;
  readonly encoding?: 'base64';
  readonly time?: string;
  readonly streams?: string[];
  readonly headers?: Record<string, string>;
}

const utf8 = new TextEncoder();

export function decodeEntry<T>(codec: Codec<T>, log: string, raw: RawEntry): Entry<T> {
  const position = Position.of(log, raw.instance, raw.index);
  try {
    return {
      value: codec.decode(raw.encoding === undefined ? utf8.encode(raw.value) : fromBase64(raw.value)),
      position,
      time: raw.time === undefined ? undefined : new Date(raw.time),
      streams: raw.streams ?? [],
      headers: raw.headers ?? {},
    };
  } catch (cause) {
    throw new DecodeError(`the value at ${position.toString()} cannot be decoded: ${messageOf(cause)}`, position,
      { cause });
  }
}
