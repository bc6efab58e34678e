import { InvalidRequestError } from './errors.js';
import { isPlain } from './identity.js';
import { Position } from './position.js';

/** A state shares most of its parts with the state before it, so each part is examined only once. */
const proven = new WeakSet();

export function isPrimitive(value: unknown): boolean {
  return value === null || (typeof value !== 'object' && typeof value !== 'function');
}

/**
 * Returns whether a value is a primitive, a position, or a frozen array or plain object of such values. Freezing does
 * not protect the content of a Map, a Date or a private field, nor the result of a getter.
 */
export function isImmutable(value: unknown): boolean {
  const isKnown = (part: unknown) => isPrimitive(part) || part instanceof Position || proven.has(part as object);
  if (isKnown(value)) return true;
  const parts = new Set([value as object]);
  for (const part of parts) {
    if (!Object.isFrozen(part) || !(Array.isArray(part) || isPlain(part))) return false;
    for (const name of Reflect.ownKeys(part)) {
      const member = Object.getOwnPropertyDescriptor(part, name);
      if (member?.get) return false;
      if (!isKnown(member?.value)) parts.add(member?.value as object);
    }
  }
  for (const part of parts) proven.add(part);
  return true;
}

/** Returns the state of an aggregate that has no function to copy it. */
export function requireImmutable<S>(state: S): S {
  if (isImmutable(state)) return state;
  throw new InvalidRequestError('aggregate needs immutable states, such as numbers, strings or deeply frozen plain'
    + ' data, but the initial state or a result of the fold can be changed. Use aggregateFrom(() => state, fold), or'
    + " give aggregate the option 'copy', such as { copy: (state) => structuredClone(state) }");
}
