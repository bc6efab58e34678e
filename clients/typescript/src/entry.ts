import { fromBase64 } from './base64.js';
import { type Codec, TEXT_DECODERS } from './codec.js';
import { DecodeError, messageOf } from './errors.js';
import { isPrimitive } from './immutable.js';
import { Position } from './position.js';

/** A value of the log, with what the log knows about it. */
export interface Entry<T> {
  /** Reading it throws a `DecodeError` if the value is erased. */
  readonly value: T;
  /** Only a reader of the whole log gets an erased value. It has no headers. */
  readonly erased: boolean;
  readonly position: Position;
  /** The log's time of the append; undefined if the log recorded none. */
  readonly time: Date | undefined;
  readonly streams: readonly string[];
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * Returns when an event happened: the original time of an imported value, and otherwise the entry's `time`. It is
 * undefined if that time is not known. Unlike the log's time, it may go back between entries.
 */
export function occurredAt(entry: Pick<Entry<unknown>, 'time' | 'headers'>): Date | undefined {
  const text = entry.headers['synod-time'] ?? '';
  if (text === 'unknown') return undefined;
  // An application may have written any text into this header, and Date takes even "7" or the 30th of February.
  const day = /^\d{4}-\d\d-(\d\d)T\d\d:\d\d:\d\d(\.\d+)?Z$/.exec(text)?.[1];
  const original = new Date(text);
  return original.getUTCDate() === Number(day) ? original : entry.time;
}

/** A value as a page has it. */
export interface RawEntry {
  readonly instance: number;
  readonly index: number;
  readonly value: string;
  readonly encoding?: 'base64';
  readonly erased?: true;
  readonly time?: string;
  readonly streams?: string[];
  readonly headers?: Record<string, string>;
}

const utf8 = new TextEncoder();

/** The values that an update need not decode again, because its function cannot have changed them. */
export type Decoded<T> = WeakMap<RawEntry, T>;

export function dataOf(raw: RawEntry): Uint8Array {
  return raw.encoding === undefined ? utf8.encode(raw.value) : fromBase64(raw.value);
}

export function decodeEntry<T>(codec: Codec<T>, log: string, raw: RawEntry, decoded?: Decoded<T>): Entry<T> {
  const position = Position.of(log, raw.instance, raw.index);
  const time = raw.time === undefined ? undefined : new Date(raw.time);
  // An update decodes the same raw entry for each attempt, and the application may change what it gets.
  const streams = [...raw.streams ?? []];
  const headers = { ...raw.headers };
  if (raw.erased) {
    const entry = {
      get value(): never {
        throw undecodable(position, streams, 'is erased; check entry.erased first');
      },
      erased: true, position, time, streams, headers,
    };
    // Otherwise JSON.stringify and a copy of the entry would throw too.
    return Object.defineProperty(entry, 'value', { enumerable: false });
  }
  const value = decoded?.get(raw) ?? decodeValue(codec, position, raw);
  if (isPrimitive(value)) decoded?.set(raw, value);
  return { value, erased: false, position, time, streams, headers };
}

export function decodeValue<T>(codec: Codec<T>, position: Position, raw: RawEntry): T {
  const ofText = raw.encoding === undefined ? TEXT_DECODERS.get(codec) : undefined;
  try {
    return ofText ? ofText(raw.value) as T : codec.decode(dataOf(raw));
  } catch (cause) {
    throw undecodable(position, raw.streams ?? [], `cannot be decoded: ${messageOf(cause)}`, { cause });
  }
}

function undecodable(position: Position, streams: string[], why: string, options?: ErrorOptions): DecodeError {
  const where = streams.length === 0 ? '' : ` in ${streams.map((stream) => `'${stream}'`).join(', ')}`;
  return new DecodeError(`the value at ${position.toString()}${where} ${why}`, position, options, streams);
}
