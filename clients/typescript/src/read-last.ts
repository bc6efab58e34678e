import { type Cluster, type ReadIndex, requireReached } from './cluster.js';
import { type RawPage, served } from './cursor.js';
import type { RawEntry } from './entry.js';
import { InvalidRequestError } from './errors.js';
import { Position } from './position.js';

const PAGE_VALUES = 2000;

/** Reads backwards from a confirmed end of the log, until it has enough values or all that are retained. */
export async function readLast(
  cluster: Cluster, streams: readonly string[], count: number, signal: AbortSignal | undefined,
): Promise<{ log: string; values: RawEntry[] }> {
  if (!Number.isInteger(count) || count < 1) {
    throw new InvalidRequestError(`count is ${count}; it must be a whole number from 1`);
  }
  const values: RawEntry[] = [];
  const query = new URLSearchParams([['order', 'newest'], ...streams.map((stream) => ['stream', stream])]);
  for (let end: ReadIndex | undefined; ;) {
    query.set('limit', String(Math.min(PAGE_VALUES, count - values.length)));
    const path = `/api/values?${query.toString()}`;
    const get = async (origin: string, abort: AbortSignal) => end === undefined
      ? cluster.getConfirmed<RawPage>(origin, path, abort)
      : requireReached(await cluster.getLocal<RawPage>(origin, path, abort), end);
    const limits = { deadline: cluster.deadline(), signal };
    const page = await cluster.call('read', limits, (origin, { signal: abort }) => served(get(origin, abort)));
    end ??= { log: page.logId, instance: page.lastInstance };
    values.push(...page.values);
    const hasMore = Position.parse(`${end.log}/${page.next}`).compare(Position.of(end.log, page.firstInstance, 0)) > 0;
    if (values.length >= count || !hasMore) return { log: end.log, values };
    query.set('from', page.next);
    query.set('log', end.log);
  }
}
