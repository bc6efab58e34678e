// Bundlers make several copies of this module, and Jest runs it in a realm with built-in classes of its own. A plain
// `instanceof` fails in both cases.

/** Makes `instanceof` accept the instances of every copy of a class. Subclasses keep the usual test. */
export function brand(type: { readonly prototype: object }, name: string): void {
  const mark = Symbol.for(`synod-client.${name}`);
  Object.defineProperty(type.prototype, mark, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      return this === type ? typeof value === 'object' && value !== null && mark in value
        : Function.prototype[Symbol.hasInstance].call(this, value);
    },
  });
}

/** Returns the built-in class of a value, such as `Map`. */
export function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Returns whether an object is of no class but `Object`. */
export function isPlain(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null;
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

export function isBytes(value: unknown): value is Uint8Array {
  return tagOf(value) === 'Uint8Array';
}

export function isDate(value: unknown): value is Date {
  return value instanceof Date || tagOf(value) === 'Date';
}

export function isError(value: unknown): value is Error {
  return value instanceof Error || tagOf(value) === 'Error';
}
