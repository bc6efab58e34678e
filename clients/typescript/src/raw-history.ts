import type { Cluster } from './cluster.js';
import { Cursor, type Page, type Start } from './cursor.js';
import { LogGoneError, OtherLogError } from './errors.js';
import { Position } from './position.js';

/**
 * Reads the history of some streams for one call, and brings it up to date. A history is the pages of a read joined
 * into one, and the application never gets its objects.
 */
export class HistoryReader {
  constructor(
    private readonly cluster: Cluster,
    private readonly streams: readonly string[],
    private readonly from: Start | undefined,
    private readonly signal: AbortSignal | undefined,
  ) {}

  /** Reads linearizably, unless the history may lag. What the first page says about erasures counts for all pages. */
  async read(mayLag = false, from = this.from, firstDeadline?: number): Promise<Page> {
    const cursor = new Cursor(this.cluster, this.streams, from, undefined, true, mayLag);
    const first = await cursor.page(this.signal, firstDeadline);
    const pages = [first];
    while (!cursor.hasPassedReadIndex) pages.push(await cursor.page(this.signal));
    return joined(first, pages);
  }

  /** Reads on. It fetches the known values again only if an erasure or a restore may have taken some. */
  async refresh(known: Page, mayLag: boolean): Promise<Page> {
    const { log } = known.next;
    const [oldest] = known.values;
    try {
      let kept = known;
      let more = await this.read(mayLag, known.next);
      if (oldest !== undefined && (more.lastStreamErasure ?? Infinity) > known.lastErasure) {
        kept = { ...known, values: [] };
        more = await this.read(mayLag, Position.of(log, oldest.instance, oldest.index));
      }
      if (more.next.log === log) return joined(more, [kept, more]);
    } catch (error) {
      if (!(error instanceof OtherLogError || error instanceof LogGoneError)) throw error;
    }
    return this.read();
  }
}

function joined(marked: Page, pages: readonly Page[]): Page {
  return {
    ...marked,
    values: pages.flatMap(({ values }) => values),
    next: (pages.at(-1) ?? marked).next,
    isComplete: pages.every(({ isComplete }) => isComplete),
    hasErased: pages.some(({ hasErased }) => hasErased),
  };
}
