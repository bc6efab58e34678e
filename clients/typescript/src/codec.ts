import { parseAndWarn, stringifyExactly } from './exact-json.js';

/** Converts between the application's values and the bytes in the log. */
export interface Codec<T> {
  /** Returns the bytes of a value. A string stands for its UTF-8. */
  encode(value: T): string | Uint8Array;
  /** Returns the value. What this method throws becomes the cause of a `DecodeError`. */
  decode(bytes: Uint8Array): T;
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Stores strings as UTF-8. */
export const text: Codec<string> = {
  encode: (value) => value,
  decode: (data) => utf8.decode(data),
};

/** Stores bytes as they are. */
export const bytes: Codec<Uint8Array> = {
  encode: (value) => value,
  decode: (data) => data,
};

/**
 * Stores what `JSON.stringify` makes of a value. It refuses to lose content, such as that of a Map, and warns once if
 * reading rounds a 64-bit integer. Decoded values are not checked against any type.
 */
export const json: Codec<unknown> = {
  encode: stringifyExactly,
  decode: (data) => parseAndWarn(utf8.decode(data)),
};
