import {
  encodeAppend, encodeConditions, type EncodedAppend, Labeled, type Labels, requireValues, type Values,
} from './append.js';
import type { Codec } from './codec.js';
import type { CommandKey } from './command-key.js';
import type { Marked } from './cursor.js';
import { InvalidRequestError } from './errors.js';

/** @internal Encodes what a function has decided, if anything. A value without streams goes to those that were read. */
export function encodeDecision<T>(
  codec: Codec<T>, streams: readonly string[], values: Values<T>, { headers }: Labels, key: CommandKey | undefined,
): EncodedAppend | undefined {
  requireNoKey(values);
  if (requireValues(values).length === 0) return undefined;
  const placed = values.map((each) => each instanceof Labeled ? each : new Labeled(each, {}))
    .map((each) => each.labels.streams?.length ? each : new Labeled(each.value, { ...each.labels, streams }));
  const offset = placed.findIndex(({ labels }) => labels.streams?.some((name) => streams.includes(name)));
  const own = placed[offset];
  if (own === undefined) {
    throw new InvalidRequestError(`the decision on ${JSON.stringify(streams)} writes only to other streams, so the next`
      + ' decision would not see it, and could decide the same again. Label a value with a stream that was read as'
      + ' well, or use append with ifUnchanged');
  }
  return encodeAppend(codec, key ? placed.with(offset, key.stamp(own, offset)) : placed, { headers });
}

/** A repeat must be recognized before the function decides on a history that has the first call's values. */
export function requireNoKey(decision: unknown): void {
  if (typeof decision === 'object' && decision !== null && 'key' in decision) {
    throw new InvalidRequestError("a decision cannot have a key; give the option 'key' to update or decide");
  }
}

/** A condition notices no erasure, so the mark guards what is not confirmed (rule T18). The mark 0 asks for a mark. */
export function encodeUnchanged(streams: readonly string[], { next, erasureMark }: Marked, isGuarded: boolean): string {
  const mark = isGuarded || erasureMark === 0 ? `,"erasureMark":${String(erasureMark)}` : '';
  return encodeConditions({ ifUnchanged: { streams, next } }, undefined) + mark;
}
