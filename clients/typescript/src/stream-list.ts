import { isText, requireKnown } from './append.js';
import type { Cluster } from './cluster.js';
import { InvalidRequestError } from './errors.js';
import { Position } from './position.js';

export interface ListOptions {
  /** Only the streams whose names begin so. One `*` at the end is ignored. */
  readonly prefix?: string | undefined;
  /** Only the streams after this name, such as the `next` of the page before. */
  readonly after?: string | undefined;
  /** How many streams at most, from 1 to 1,000. The default is 100. */
  readonly limit?: number | undefined;
  /** Makes the call reject with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** A stream, with the position and the time of its last value. */
export interface StreamSummary {
  readonly name: string;
  readonly position: Position;
  /** The log's time of the append; undefined if the log recorded none. */
  readonly time: Date | undefined;
}

export interface StreamPage {
  /** In the order of the names' bytes in UTF-8. */
  readonly streams: readonly StreamSummary[];
  /** The `after` of the next page. Only undefined ends the list, because a page may be short or empty. */
  readonly next: string | undefined;
  /** False if retention has dropped values. A stream without a retained value is not listed. */
  readonly isComplete: boolean;
}

interface RawPage {
  readonly streams: readonly { name: string; position: string; time?: string }[];
  readonly next: string | null;
  readonly logId: string;
  readonly lastInstance: number;
  readonly complete: boolean;
}

/** Asks for one page. A host must show that it has all that was acknowledged so far. */
export async function listStreams(cluster: Cluster, options: ListOptions): Promise<StreamPage> {
  requireKnown(options, ['prefix', 'after', 'limit', 'signal']);
  const { prefix = '', after = '', limit = 100, signal } = options;
  if (!isText(prefix) || !isText(after)) throw new InvalidRequestError('prefix and after must be well-formed text');
  const query = `prefix=${encodeURIComponent(prefix)}&after=${encodeURIComponent(after)}`
    + `&limit=${encodeURIComponent(limit)}`;
  return cluster.call('read', { deadline: cluster.deadline(), signal }, async (origin, { signal: abort }) => {
    const page = await cluster.getConfirmed<RawPage>(origin, `/api/streams?${query}`, abort);
    const streams = page.streams.map(({ name, position, time }) => ({
      name,
      position: Position.parse(`${page.logId}/${position}`),
      time: time === undefined ? undefined : new Date(time),
    }));
    return { streams, next: page.next ?? undefined, isComplete: page.complete };
  });
}
