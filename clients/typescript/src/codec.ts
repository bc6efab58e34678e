import { parseExactly, stringifyExactly } from './exact-json.js';
import { isBytes, tagOf } from './identity.js';

/** Converts between the application's values and the bytes in the log. */
export interface Codec<T> {
  /** Returns the bytes of a value. A string stands for its UTF-8. */
  encode(value: T): string | Uint8Array;
  /** Returns the value. What this method throws becomes the cause of a `DecodeError`. */
  decode(bytes: Uint8Array): T;
}

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function refuse(rule: string, value: unknown): never {
  throw new TypeError(`the codec ${rule}, but got the type ${tagOf(value)}`);
}

/** Stores strings as UTF-8. */
export const text: Codec<string> = {
  encode: (value) => typeof value === 'string' ? value : refuse('text takes only a string', value),
  decode: (data) => utf8.decode(data),
};

/** Stores bytes as they are. */
export const bytes: Codec<Uint8Array> = {
  encode: (value) => isBytes(value) ? value : refuse('bytes takes only a Uint8Array', value),
  decode: (data) => data,
};

/**
 * Stores what `JSON.stringify` makes of a value. It refuses to lose content, such as that of a Map, and to round a
 * stored number, such as a 64-bit id. An object with `toJSON`, such as a Date, comes back as the result of that method.
 * Decoded values are not checked against any type.
 */
export const json: Codec<unknown> = {
  encode: stringifyExactly,
  decode: (data) => parseExactly(utf8.decode(data)),
};

/** @internal A page has most values as text, which these codecs take without a round trip through bytes. */
export const TEXT_DECODERS = new Map<Codec<unknown>, (value: string) => unknown>([
  [json, parseExactly], [text, (value) => value],
]);
