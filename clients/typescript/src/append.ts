import { toBase64 } from './base64.js';
import type { Codec } from './codec.js';
import { InvalidRequestError, messageOf, OtherLogError } from './errors.js';
import { requireErasureAsked } from './history.js';
import { brand, isBytes, tagOf } from './identity.js';
import { Position } from './position.js';

export interface Labels {
  /** The streams that a value belongs to, at most 8. */
  readonly streams?: readonly string[] | undefined;
  /** At most 4,096 bytes of names and texts together. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
}

export const LABELS = ['streams', 'headers'];

/** A value with labels of its own; see {@link labeled}. */
export class Labeled<T> {
  static { brand(this, 'Labeled'); }

  constructor(readonly value: T, readonly labels: Labels) {}
}

/** Gives one value of an append streams and headers in addition to those of the whole append. */
export function labeled<T>(value: T, labels: Labels): Labeled<T> {
  requireKnown(labels, LABELS);
  return new Labeled(value, labels);
}

/** The values of one atomic append, at most 1,000. Either all of them have streams, or none has. */
export type Values<T> = readonly (T | Labeled<T>)[];

/**
 * Holds if none of the streams has a value at or after `next`. A `History` is such a condition. If it has an erased
 * value and nobody has read its `hasErased`, the append rejects with a `LogGoneError`.
 */
export interface Condition {
  readonly streams: readonly string[];
  readonly next: Position;
}

export interface Conditions {
  readonly ifUnchanged?: Condition | readonly Condition[] | undefined;
}

export interface AppendOptions extends Labels, Conditions {
  /** An idempotency key of 1 to 64 printable ASCII characters. It makes the append safe to repeat in any process. */
  readonly key?: string | undefined;
  /** Ends the wait with a `NotSubmittedError`, or with an `UnknownOutcomeError` if the append is under way. */
  readonly signal?: AbortSignal | undefined;
}

/** A change of a consumer's position; `from` is undefined for a new consumer. */
export interface Move {
  readonly consumer: string;
  readonly from: Position | undefined;
  readonly to: Position;
  readonly epoch: number;
}

/** An append in the JSON of the HTTP API, in parts, so that the values of several appends can be joined. */
export interface EncodedAppend {
  /** The elements of the array `values`, with commas between them. */
  readonly values: string;
  readonly count: number;
  /** The members that follow the array, each with a comma in front; empty if the append is unconditional. */
  readonly conditions: string;
}

/** A text of this length may go as base64, because escapes can make it longer than a frame may be. */
const LONG_CHARS = 4096;

/**
 * Encodes an append. It refuses what would make the service close the WebSocket, on which other appends travel too.
 * The service checks the limits.
 */
export function encodeAppend<T>(
  codec: Codec<T>, values: Values<T>, options: Labels & Conditions, move?: Move,
): EncodedAppend {
  if (requireValues(values).length === 0 && move === undefined) {
    throw new InvalidRequestError('an append needs at least one value');
  }
  const common = encodeLabels(options);
  if (!options.streams?.length && values.some(hasOwnStreams) && !values.every(hasOwnStreams)) {
    throw new InvalidRequestError('the append mixes values with and without streams, and no reader of a stream would'
      + " see the latter; label every value, or give the append the option 'streams'");
  }
  let encoded = '';
  for (const each of values) {
    const members = each instanceof Labeled
      ? encodeValue(codec, each.value) + encodeLabels({
        streams: [...new Set([...options.streams ?? [], ...requireNames(each.labels.streams ?? [])])],
        headers: { ...options.headers, ...each.labels.headers },
      })
      : encodeValue(codec, each) + common;
    encoded += encoded === '' ? `{${members}}` : `,{${members}}`;
  }
  return { values: encoded, count: values.length, conditions: encodeConditions(options, move) };
}

function hasOwnStreams(value: unknown): boolean {
  return value instanceof Labeled && !!value.labels.streams?.length;
}

function encodeValue<T>(codec: Codec<T>, value: T): string {
  let data: unknown;
  try {
    data = codec.encode(value);
  } catch (cause) {
    throw new InvalidRequestError(`the codec cannot encode the value: ${messageOf(cause)}`, { cause });
  }
  if (isText(data)) {
    const quoted = JSON.stringify(data);
    if (data.length < LONG_CHARS || quoted.length < 2 * data.length) return `"value":${quoted}`;
    data = new TextEncoder().encode(data);
  }
  if (isBytes(data)) return `"value":"${toBase64(data)}","encoding":"base64"`;
  throw new InvalidRequestError(typeof data === 'string'
    ? 'the value has half of a surrogate pair, which UTF-8 cannot represent'
    : `the codec made ${typeof data} of the value; it must make a string or a Uint8Array`);
}

function encodeLabels({ streams, headers }: Labels): string {
  let members = streams === undefined ? '' : `,"streams":${JSON.stringify(requireNames(streams))}`;
  if (headers !== undefined) {
    if (tagOf(headers) !== 'Object'
      || !Object.entries(headers).every(([name, text]) => isText(name) && isText(text))) {
      throw new InvalidRequestError('headers must be an object of strings');
    }
    members += `,"headers":${JSON.stringify(headers)}`;
  }
  return members;
}

export function encodeConditions({ ifUnchanged }: Conditions, move: Move | undefined): string {
  if (ifUnchanged === undefined && move === undefined) return '';
  const conditions = [ifUnchanged ?? []].flat();
  const streams = conditions.flatMap((condition) => {
    const { streams: names, next } = condition;
    requireErasureAsked(condition, "ask the history's hasErased before you pass it as ifUnchanged");
    if (!(next instanceof Position)) throw new InvalidRequestError('a condition needs a Position as its next');
    return requireWholeNames(names).map((stream) => ({ stream, unchangedSince: next.place }));
  });
  const moved = move?.to;
  const [log, other] = new Set([...conditions.map(({ next }) => next.log), ...moved ? [moved.log] : []]);
  if (log === undefined) return '';
  if (other !== undefined) {
    throw new OtherLogError(`the append has positions of two logs, ${log} and ${other}; read again`);
  }
  const moves = move ? [{ ...move, from: move.from?.place ?? null, to: move.to.place }] : [];
  return `,"if":${JSON.stringify(streams)},"moves":${JSON.stringify(moves)},"log":"${log}"`;
}

/** Refuses members of other names, because a misspelled condition or stream would be left out silently. */
export function requireKnown(members: unknown, names: readonly string[]): void {
  if (typeof members !== 'object' || members instanceof Date) {
    throw new InvalidRequestError(`expected an object with any of ${names.join(', ')}`);
  }
  for (const name in members) {
    if (!names.includes(name)) throw new InvalidRequestError(`'${name}' is not one of ${names.join(', ')}`);
  }
}

export function requireValues<T>(values: Values<T>): Values<T> {
  if (!isArray(values)) throw new InvalidRequestError('the values of an append must be an array');
  return values;
}

export function requireKey(key: string): void {
  if (!/^[!-~]{1,64}$/.test(key)) {
    throw new InvalidRequestError('a key must have 1 to 64 printable ASCII characters without spaces');
  }
}

export function randomHex(bytes: number): string {
  return [...crypto.getRandomValues(new Uint8Array(bytes))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

export function requireNames(names: readonly string[]): readonly string[] {
  if (!isArray(names) || !Array.from(names).every(isText)) {
    throw new InvalidRequestError('streams must be an array of strings');
  }
  return names;
}

/** Refuses a selection of streams that cannot be a condition, and so would protect nothing. */
export function requireWholeNames(names: readonly string[], caller = 'a condition'): readonly string[] {
  if (requireNames(names).length === 0 || !names.every(isWholeName)) {
    throw new InvalidRequestError(
      `${caller} needs streams with whole names, and no prefix, control character or the whole log`,
    );
  }
  return names;
}

/** A learner takes each line of a name for a name or a prefix of its own. */
export function isWholeName(name: string): boolean {
  return !/^$|\*$|\p{Cc}/u.test(name);
}

export function isText(text: unknown): text is string {
  return typeof text === 'string' && text.isWellFormed();
}

/** Unlike `Array.isArray`, it leaves the type of the elements as it is. */
function isArray(array: unknown): boolean {
  return Array.isArray(array);
}
