import type { Labeled } from './append.js';
import type { Cluster } from './cluster.js';

const PAUSE_MILLIS = 60_000;
const dueAt = new WeakMap<Cluster, number>();

/**
 * @internal Warns, at most once a minute, of updates that write to none of the streams that they have read. Such an
 * update is right if it only needs those streams to be unchanged, so it is not refused.
 */
export function warnIfStray(cluster: Cluster, read: readonly string[], placed: readonly Labeled<unknown>[]): void {
  if (placed.some(({ labels }) => labels.streams?.some((name) => read.includes(name)))) return;
  const now = performance.now();
  if (now < (dueAt.get(cluster) ?? now)) return;
  dueAt.set(cluster, now + PAUSE_MILLIS);
  console.warn('%s', `An update of ${JSON.stringify(read)} writes only to other streams, so the next update will not`
    + ' see it, and may decide the same again. Label a value with the stream that was read as well.');
}
