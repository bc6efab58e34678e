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

  /** Reads linearizably. */
  async read(from = this.from, firstDeadline?: number): Promise<Page> {
    const cursor = this.#cursor(from);
    const first = await cursor.page(this.signal, firstDeadline);
    const later: Page[] = [];
    while (!cursor.hasPassedReadIndex) later.push(await cursor.page(this.signal));
    return joined(first, later);
  }

  /** Reads on linearizably. It fetches the known values again only if an erasure or a restore may have taken some. */
  async refresh(known: Page): Promise<Page> {
    const { log } = known.next;
    const [oldest] = known.values;
    try {
      let kept = known;
      let more = await this.read(known.next);
      if (oldest !== undefined && (more.lastErasure ?? Infinity) > (known.lastErasure ?? 0)) {
        kept = { ...known, values: [] };
        more = await this.read(Position.of(log, oldest.instance, oldest.index));
      }
      if (more.next.log === log) return joined({ ...kept, lastErasure: more.lastErasure }, [more]);
    } catch (error) {
      if (!(error instanceof OtherLogError || error instanceof LogGoneError)) throw error;
    }
    return this.read();
  }

  #cursor(from: Start | undefined): Cursor {
    return new Cursor(this.cluster, this.streams, from, undefined, true);
  }
}

function joined(first: Page, later: readonly Page[]): Page {
  const pages = [first, ...later];
  return {
    values: pages.flatMap(({ values }) => values),
    next: (later.at(-1) ?? first).next,
    isComplete: pages.every(({ isComplete }) => isComplete),
    hasErased: pages.some(({ hasErased }) => hasErased),
    lastErasure: first.lastErasure,
  };
}
