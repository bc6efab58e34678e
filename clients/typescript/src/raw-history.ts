import type { Cluster } from './cluster.js';
import { Cursor, type Page, type Start } from './cursor.js';
import { LogGoneError, OtherLogError } from './errors.js';
import { isDate } from './identity.js';
import { Position } from './position.js';

/** The values of a read as the pages had them, joined into one page. The application never gets these objects. */
export interface RawHistory extends Page {
  /** Whether it has all that was acknowledged to any client before the read. */
  readonly isConfirmed: boolean;
}

/** Reads the history of some streams for one call, and brings it up to date. */
export class HistoryReader {
  constructor(
    private readonly cluster: Cluster,
    private readonly streams: readonly string[],
    private readonly from: Start | undefined,
    private readonly signal: AbortSignal | undefined,
  ) {}

  /** Reads linearizably. */
  async read(from = this.from, firstDeadline?: number): Promise<RawHistory> {
    const cursor = this.#cursor(from);
    const first = await cursor.page(this.signal, firstDeadline);
    const later: Page[] = [];
    while (!cursor.hasPassedReadIndex) later.push(await cursor.page(this.signal));
    return confirmed(first, later);
  }

  /** Reads without a quorum if one page has the whole history, and all that this client has written or read. */
  async peek(deadline: number): Promise<RawHistory> {
    // A learner that is behind would begin too early with these starts.
    if (this.from === 'latest' || isDate(this.from)) return this.read(this.from, deadline);
    const found = await this.#cursor(this.from).peek(this.signal, deadline);
    if (found === undefined) return this.read(this.from, deadline);
    return found.isLast ? { ...found.page, isConfirmed: false } : this.refresh(found.page);
  }

  /** Reads on linearizably. It fetches the known values again only if an erasure or a restore may have taken some. */
  async refresh(known: Page): Promise<RawHistory> {
    const { log } = known.next;
    const [oldest] = known.values;
    try {
      let kept = known;
      let more = await this.read(known.next);
      if (oldest !== undefined && (more.lastErasure ?? Infinity) > (known.lastErasure ?? 0)) {
        kept = { ...known, values: [] };
        more = await this.read(Position.of(log, oldest.instance, oldest.index));
      }
      if (more.next.log === log) return confirmed({ ...kept, lastErasure: more.lastErasure }, [more]);
    } catch (error) {
      if (!(error instanceof OtherLogError || error instanceof LogGoneError)) throw error;
    }
    return this.read();
  }

  #cursor(from: Start | undefined): Cursor {
    return new Cursor(this.cluster, this.streams, from, undefined, true);
  }
}

/** Returns whether a decision on the earlier history also holds for the later one. */
export function isUnchanged(earlier: Page, later: Page): boolean {
  return earlier.next.log === later.next.log && earlier.values.length === later.values.length
    && earlier.values.at(-1)?.instance === later.values.at(-1)?.instance
    && earlier.isComplete === later.isComplete && earlier.hasErased === later.hasErased;
}

function confirmed(first: Page, later: readonly Page[]): RawHistory {
  const pages = [first, ...later];
  return {
    values: pages.flatMap(({ values }) => values),
    next: (later.at(-1) ?? first).next,
    isComplete: pages.every(({ isComplete }) => isComplete),
    hasErased: pages.some(({ hasErased }) => hasErased),
    lastErasure: first.lastErasure,
    isConfirmed: true,
  };
}
