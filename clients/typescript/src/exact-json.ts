import { isDate, tagOf } from './identity.js';

/** The built-in classes whose content `JSON.stringify` does not see. */
const OPAQUE = /^((Weak)?(Map|Set)|RegExp|Promise|(Shared)?ArrayBuffer|DataView|Blob|File|Headers|FormData)$/;
const ITERATED = /^URLSearchParams$|(Iterator|Generator)$/;
const MAY_HAVE_LARGE_NUMBER = /\d{16}|\d[eE]\+?\d{3}/;
const ESCAPE = /\\./g;
const STRING_OR_NUMBER = /"[^"]*"|\d[\d.eE+-]*/g;

const warned = new Set<string>();

/** Like `JSON.stringify`, but throws where that would lose content. */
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
    case 'function': case 'symbol':
      return Array.isArray(holder) ? `an element of the type ${typeof value}` : undefined;
    case 'object': {
      if (value === null) return isDate(holder[key]) ? 'an invalid Date' : undefined;
      if (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype) return undefined;
      const tag = tagOf(value);
      if (tag === 'Error') return lossOfError(value as Error);
      return OPAQUE.test(tag) || ITERATED.test(tag) ? `the ${tag}` : undefined;
    }
    default:
      return undefined;
  }
}

/** Programs store an error for its members, such as `code`. Of an error without members nothing would be left. */
function lossOfError(error: Error): string | undefined {
  const members = Object.keys(error);
  if (members.length === 0) return 'the Error';
  if (error.message && !members.includes('message')) warnOnce('writes an Error without its message');
  return undefined;
}

function warnOnce(change: string): void {
  if (warned.has(change)) return;
  warned.add(change);
  console.warn(`Synod's codec json ${change}. A codec of your own can keep such values as they are.`);
}

/** Like `JSON.parse`, but warns where that rounds an integer, or makes a number infinite. */
export function parseAndWarn(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (!MAY_HAVE_LARGE_NUMBER.test(text)) return value;
  // Node 20 does not show a reviver the digits.
  for (const [token] of text.replace(ESCAPE, '').matchAll(STRING_OR_NUMBER)) {
    if (token.startsWith('"')) continue;
    const number = Number(token);
    if (!Number.isFinite(number) || (/^\d+$/.test(token) && digitsOf(number) !== token)) {
      warnOnce('reads a number that JavaScript cannot hold, and rounds it');
      break;
    }
  }
  return value;
}

/** Returns a whole number as JavaScript prints it, but without an exponent. */
function digitsOf(number: number): string {
  const [digits = '', exponent] = number.toExponential().replace('.', '').split('e');
  return digits.padEnd(Number(exponent) + 1, '0');
}
