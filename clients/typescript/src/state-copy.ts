import { InvalidRequestError } from './errors.js';
import { isBytes, tagOf } from './identity.js';
import { Position } from './position.js';

const REMEDY = "use aggregateFrom, which copies nothing, or give the aggregate the option 'copy'";
/** So many members are examined for each copy on average, which covers every copy of a small state. */
const MEMBERS_PER_COPY = 64;

type Member = readonly [PropertyKey, PropertyDescriptor | undefined];

export function isPrimitive(value: unknown): boolean {
  return value === null || (typeof value !== 'object' && typeof value !== 'function');
}

/** Copies plain data deeply. It refuses other classes, whose methods `structuredClone` would drop silently. */
export function copyState<S>(state: S, copies = new Map<object, object>()): S {
  return copy(state, copies) as S;
}

/** Returns one aggregate's copier. It refuses all states once a copy has differed, and warns once if one may differ. */
export function checkedCopier<S>(): (state: S) => S {
  let [count, dueAt, hasWarned] = [0, 0, false];
  let outdated: Member | undefined;
  /** The getters that a copy has as fixed values. That does no harm until a fold changes what they compute. */
  const fixed = new WeakMap<object, Member[]>();
  return (state) => {
    const copies = new Map<object, object>();
    const made = copyState(state, copies);
    const isDue = ++count >= dueAt || Number.isInteger(Math.log2(count));
    if (isDue) dueAt = count;
    for (const [original, copied] of copies) {
      let getters = fixed.get(original);
      outdated ??= getters?.find((getter) => differs(original, getter));
      if (isDue && !isBytes(original)) {
        const members = Reflect.ownKeys(original)
          .map((name): Member => [name, Object.getOwnPropertyDescriptor(original, name)]);
        dueAt += members.length / MEMBERS_PER_COPY;
        getters ??= members.filter(([name, member]) => name in copied && member?.get && !member.set);
        if (!hasWarned && mayDiffer(original, copied, members, original !== state)) {
          hasWarned = true;
          console.warn(`A copy of a state loses getters, hidden members and the identity of objects; ${REMEDY}.`);
        }
      }
      if (getters?.length) fixed.set(copied, getters);
    }
    if (outdated) throw new InvalidRequestError(`'${String(outdated[0])}' is wrong in a copy of the state; ${REMEDY}`);
    return made;
  };
}

function differs(copied: object, [name, getter]: Member): boolean {
  try {
    return JSON.stringify(getter?.get?.call(copied)) !== JSON.stringify(Reflect.get(copied, name));
  } catch {
    // That proves nothing, and the getter has had its warning.
    return false;
  }
}

/** Nothing shows whether the application compares an object with a constant, or needs what the copy lacks. */
function mayDiffer(original: object, copied: object, members: Member[], isNested: boolean): boolean {
  return Object.isFrozen(original) || (isNested && tagOf(original) === 'Object')
    || members.length !== Reflect.ownKeys(copied).length || members.some(([, member]) => member && 'get' in member)
    || Object.keys(Object.getPrototypeOf(original) as object | null ?? {}).length > 0;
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
      throw new InvalidRequestError(`a state with a ${type} cannot be copied; ${REMEDY}`);
  }
}
