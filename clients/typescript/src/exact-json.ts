import { isDate, tagOf } from './identity.js';

/** The built-in classes whose content `JSON.stringify` does not see. */
const OPAQUE = /^((Weak)?(Map|Set)|RegExp|Error|Promise|(Shared)?ArrayBuffer|Blob|File|Headers|FormData)$/;
const ITERATED = /^URLSearchParams$|(Iterator|Generator)$/;
const MAY_HAVE_LARGE_NUMBER = /\d{16}|\d[eE]\+?\d{3}/;
const ESCAPE = /\\./g;
const STRING_OR_NUMBER = /"[^"]*"|\d[\d.eE+-]*/g;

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
    case 'undefined': case 'function': case 'symbol':
      return Array.isArray(holder) ? `an element of the type ${typeof value}` : undefined;
    case 'object': {
      if (value === null) return isDate(holder[key]) ? 'an invalid Date' : undefined;
      if (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype) return undefined;
      const tag = tagOf(value);
      return OPAQUE.test(tag) || ITERATED.test(tag) || ArrayBuffer.isView(value) ? `the ${tag}` : undefined;
    }
    default:
      return undefined;
  }
}

/** Like `JSON.parse`, but throws where that would round an integer, or make a number infinite. */
export function parseExactly(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (!MAY_HAVE_LARGE_NUMBER.test(text)) return value;
  // Node 20 does not show a reviver the digits.
  for (const [token] of text.replace(ESCAPE, '').matchAll(STRING_OR_NUMBER)) {
    if (token.startsWith('"')) continue;
    const number = Number(token);
    if (!Number.isFinite(number) || (/^\d+$/.test(token) && digitsOf(number) !== token)) {
      throw new RangeError(`a number of JavaScript cannot hold ${token.slice(0, 40)}; read it with another codec`);
    }
  }
  return value;
}

/** Returns a whole number as JavaScript prints it, but without an exponent. */
function digitsOf(number: number): string {
  const [digits = '', exponent] = number.toExponential().replace('.', '').split('e');
  return digits.padEnd(Number(exponent) + 1, '0');
}
