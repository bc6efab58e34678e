import { InvalidRequestError } from './errors.js';
import { Position } from './position.js';

export function isPrimitive(value: unknown): boolean {
  return value === null || (typeof value !== 'object' && typeof value !== 'function');
}

/** Copies plain data deeply. It refuses other classes, whose methods `structuredClone` would drop silently. */
export function copyState<S>(state: S): S {
  return copy(state, new Map()) as S;
}

function copy(value: unknown, copies: Map<unknown, unknown>): unknown {
  if (isPrimitive(value) || value instanceof Position) return value;
  if (copies.has(value)) return copies.get(value);
  const noted = <C>(made: C): C => {
    copies.set(value, made);
    return made;
  };
  // Names also identify the built-in classes of another realm.
  const type = (Object.getPrototypeOf(value) as object | null)?.constructor.name;
  switch (type) {
    case undefined:
    case 'Object': {
      // A spread takes over a member named __proto__, which an assignment would make the prototype.
      const made = noted<Record<PropertyKey, unknown>>({ ...value as object });
      for (const key of Reflect.ownKeys(made)) made[key] = copy(made[key], copies);
      return type === undefined ? Object.setPrototypeOf(made, null) : made;
    }
    case 'Array': {
      const made = noted<unknown[]>([]);
      for (const each of value as unknown[]) made.push(copy(each, copies));
      return made;
    }
    case 'Map': {
      const made = noted(new Map());
      for (const [key, each] of value as Map<unknown, unknown>) made.set(copy(key, copies), copy(each, copies));
      return made;
    }
    case 'Set': {
      const made = noted(new Set());
      for (const each of value as Set<unknown>) made.add(copy(each, copies));
      return made;
    }
    case 'Date':
      return noted(new Date(value as Date));
    case 'Uint8Array':
      return noted((value as Uint8Array).slice());
    default:
      throw new InvalidRequestError(`a state with a ${type} cannot be copied; give the aggregate the option 'copy'`);
  }
}
