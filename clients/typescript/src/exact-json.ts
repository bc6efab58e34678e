import { isDate, isPlain, tagOf } from './identity.js';

/** The built-in classes whose content `JSON.stringify` does not see. */
const OPAQUE = /^((Weak)?(Map|Set)|RegExp|Promise|(Shared)?ArrayBuffer|Blob|File|Headers|FormData)$/;
const ITERATED = /^URLSearchParams$|(Iterator|Generator)$/;
/** A JavaScript number holds any 15 digits with an exponent of up to two digits. */
const MAY_HAVE_LONG_NUMBER = /[\d.]{16}|\d[eE][+-]?\d{3}/;
const ESCAPE = /\\./g;
const STRING_OR_NUMBER = /"[^"]*"|\d[\d.eE+-]*/g;
/** The limit of `toPrecision`. */
const PRECISION_MAX = 100;

/** Like `JSON.stringify`, but throws where that would lose or change content. */
export function stringifyExactly(root: unknown): string {
  return JSON.stringify(root, function (this: Record<string, unknown>, key, value: unknown) {
    const lost = lossOf(this, key, value);
    if (lost === undefined) return value;
    throw new TypeError(`JSON cannot hold ${lost}${key && ` at ${JSON.stringify(key)}`}; convert it first`);
  });
}

function lossOf(holder: Record<string, unknown>, key: string, value: unknown): string | undefined {
  switch (typeof value) {
    case 'number':
      return Number.isFinite(value) ? undefined : String(value);
    case 'undefined':
      // A member that is left out is read as undefined again, but an element would be read as null.
      return Array.isArray(holder) ? 'undefined in an array' : undefined;
    case 'function':
      // An instance may have its methods as members.
      return Array.isArray(holder) || isPlain(holder) ? 'a function' : undefined;
    case 'symbol':
      return 'a symbol';
    case 'object':
      if (value === null) return isDate(holder[key]) ? 'an invalid Date' : undefined;
      return lossOfObject(value);
    default:
      return undefined;
  }
}

function lossOfObject(value: object): string | undefined {
  if (Array.isArray(value)) {
    return Object.keys(value).length > value.length ? 'the named members of an array' : undefined;
  }
  if (Object.getPrototypeOf(value) === Object.prototype) return undefined;
  const tag = tagOf(value);
  if (OPAQUE.test(tag) || ITERATED.test(tag) || ArrayBuffer.isView(value)) return `the ${tag}`;
  if (isPlain(value)) return undefined;
  const members = Object.keys(value);
  if (tag === 'Error' && (value as Error).message && !members.includes('message')) return 'the message of an Error';
  return members.length === 0 ? 'an instance without enumerable members' : undefined;
}

/** Like `JSON.parse`, but throws where that would round a number. */
export function parseExactly(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (!MAY_HAVE_LONG_NUMBER.test(text)) return value;
  // Node 20 does not show a reviver the digits.
  for (const [token] of text.replace(ESCAPE, '').matchAll(STRING_OR_NUMBER)) {
    if (!token.startsWith('"') && !isHeld(token)) {
      throw new RangeError('JavaScript would round one of its numbers, such as an id of 64 bits. Have the writer store'
        + ' such a number as a string, or connect with a codec of your own');
    }
  }
  return value;
}

/** Returns whether the nearest JavaScript number has all the digits of a number in JSON. */
function isHeld(token: string): boolean {
  const number = Number(token);
  const printed = String(number);
  if (printed === token) return true;
  if (!Number.isFinite(number)) return false;
  const digits = digitsOf(token);
  if (digits === digitsOf(printed)) return true;
  // An integer may be an id, which must be written again as it was read.
  if (/^\d+$/.test(token) || digits.length > PRECISION_MAX) return false;
  // Other languages may print the same binary fraction with more digits, such as 0.10000000000000001.
  return digits === digitsOf(number.toPrecision(digits.length));
}

/** Returns the significant digits of a number. */
function digitsOf(number: string): string {
  const digits = number.replace(/[eE].*|\./g, '');
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  return digits.slice(0, end).replace(/^0+/, '');
}
