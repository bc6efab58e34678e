import { type Cluster, requireReached } from './cluster.js';
import type { RawEntry } from './entry.js';
import { InvalidRequestError, LogGoneError, OtherLogError, UnavailableError } from './errors.js';
import { isDate } from './identity.js';
import { Position } from './position.js';
import { Failure } from './problems.js';

/**
 * Where a read begins: at a position, at a time of the log, at the `'earliest'` value that is retained, or at the
 * `'latest'` position, where the next value will be.
 */
export type Start = Position | Date | 'earliest' | 'latest';

/** The position up to which the log was searched, and the erasures that the result reflects. */
export interface Marked {
  readonly next: Position;
  /** Whether a value of the streams may be erased in this part of the log. */
  readonly hasErased: boolean;
  /** The values reflect the erasures up to this instance, and the host had no later one. */
  readonly lastErasure: number;
  /** If it is above 0, it moves before any erasure is acknowledged that the values do not reflect. */
  readonly erasureMark?: number | undefined;
}

export interface Page extends Marked {
  readonly values: readonly RawEntry[];
  /** False if retention may have dropped earlier values of the streams. */
  readonly isComplete: boolean;
  /** No erasure after this instance has taken a value of the streams. */
  readonly lastStreamErasure?: number | undefined;
  /** A first page that no quorum has confirmed has an erasure mark above 0. */
  readonly isConfirmed?: boolean;
}

export interface RawPage extends Pick<Page, 'lastStreamErasure' | 'erasureMark'> {
  readonly logId: string;
  readonly values: RawEntry[];
  readonly next: string;
  readonly firstInstance: number;
  readonly lastInstance: number;
  readonly complete: boolean;
  readonly erased: boolean;
  readonly lastErasure: number;
  readonly readIndex?: number;
  readonly stopped?: string;
  readonly paused?: string;
}

const PAGE_VALUES = 2000;
/** How long a learner holds back an empty page. Silence beyond that shows a hung learner. */
const WAIT_MILLIS = 1000;
/** A learner that is cut off has no new values either, so a quiet learner must prove so often that it is current. */
const PROOF_MILLIS = 1500;

/** Sends a read on to another learner if this one has halted, or if another one may retain more. */
export async function served(fetching: Promise<RawPage>): Promise<RawPage> {
  const page = await fetching.catch((error: unknown) => {
    throw error instanceof LogGoneError ? new Failure('gone', error.message) : error;
  });
  const halted = page.stopped ?? page.paused;
  if (halted !== undefined) throw new Failure('busy', halted);
  return page;
}

/**
 * Reads the log page by page, from whichever learner answers. A learner's pages count only after that learner has
 * reached a read index. The cursor fetches nothing ahead, so a slow reader needs the memory of one page.
 */
export class Cursor {
  /** Whether the pages so far reach the read index, and also the end that the log had a moment ago. */
  isCurrent = false;
  #next: Position | undefined;
  /** The learner that has last reached a read index. */
  #proven: { origin: string; log: string; at: number } | undefined;
  /** The instance of the newest read index. */
  #end = Infinity;
  /** Where the log ended when the last page came. */
  #seen = { instance: 0, at: -Infinity };
  #hasReachedTime = false;
  #fence: [string, string][] = [];

  /**
   * @param from undefined for the beginning of the log. Retention must then have dropped no value of the streams
   * @param next where an earlier cursor with the same start has stopped
   * @param notesMark whether the cluster is to remember the erasure mark of each page
   * @param mayLag whether the first page needs no quorum if it has an erasure mark, which will guard a decision
   */
  constructor(
    private readonly cluster: Cluster,
    private readonly streams: readonly string[],
    private readonly from: Start | undefined,
    next?: Position,
    private readonly notesMark = false,
    private readonly mayLag = false,
  ) {
    const isValid = isDate(from) ? !Number.isNaN(from.getTime())
      : from instanceof Position || [undefined, 'earliest', 'latest'].includes(from);
    if (!isValid) {
      throw new InvalidRequestError("from must be a Position, a valid Date, 'earliest' or 'latest'");
    }
    this.#next = next ?? (from instanceof Position ? from : undefined);
  }

  /** Makes pages fail with a FencedError once the consumer has a higher epoch. */
  fenceBy(consumer: string, epoch: number): void {
    this.#fence = [['consumer', consumer], ['epoch', String(epoch)]];
  }

  /** Whether the pages so far have all that was acknowledged before the first of them was asked for. */
  get hasPassedReadIndex(): boolean {
    return this.#next !== undefined && this.#next.instance > this.#end;
  }

  /** Returns the next page. At the end of the log, it waits a short time for values. */
  async page(signal: AbortSignal | undefined, deadline = this.cluster.deadline()): Promise<Page> {
    const proven = this.#proven;
    const waitMillis = proven !== undefined && this.hasPassedReadIndex ? WAIT_MILLIS : 0;
    const limits = { deadline: deadline + waitMillis, signal, waitMillis };
    // After any failure, the learner has to prove again that it is current.
    let trusted = proven;
    this.#proven = undefined;
    const { origin, page } = await this.cluster.call('read', limits, async (host, { signal: abort }) => {
      const known = trusted?.origin === host ? trusted : undefined;
      trusted = undefined;
      const fetched = await this.#fetch(host, known ? waitMillis : 0, known === undefined, abort);
      return { origin: host, page: known ? requireReached(fetched, { log: known.log, instance: this.#end }) : fetched };
    });
    const taken = this.#take(page);
    const next = this.#next = taken.next;
    const now = performance.now();
    const proof = page.readIndex === undefined ? proven : { origin, log: page.logId, at: now };
    this.#proven = proof && page.values.length === 0 && now - proof.at > PROOF_MILLIS ? undefined : proof;
    this.#end = page.readIndex ?? Math.min(this.#end, page.lastInstance);
    if (this.notesMark && this.streams.length > 0) this.cluster.erasureMark = page.erasureMark;
    // A busy log grows while a page is made, so even a fast reader reaches only the end that the page before has seen.
    const recentEnd = now - this.#seen.at < PROOF_MILLIS ? this.#seen.instance : page.lastInstance;
    this.isCurrent = this.hasPassedReadIndex && next.instance > recentEnd;
    this.#seen = { instance: page.lastInstance, at: now };
    return taken;
  }

  #take(page: RawPage): Page {
    const next = Position.parse(`${page.logId}/${page.next}`);
    return {
      values: this.#sinceStart(page.values),
      next,
      isComplete: page.complete,
      hasErased: page.erased,
      lastErasure: page.lastErasure,
      lastStreamErasure: page.lastStreamErasure,
      erasureMark: page.erasureMark,
      isConfirmed: page.readIndex !== undefined,
    };
  }

  /** Like {@link page}, but outlasts any outage. It returns undefined once the signal or the log's close ends it. */
  async pageUntilStopped(
    signal: AbortSignal | undefined, onUnavailable: ((error: UnavailableError) => void) | undefined,
  ): Promise<Page | undefined> {
    for (;;) {
      try {
        return await this.page(signal);
      } catch (error) {
        if (signal?.aborted || this.cluster.closed.aborted) return undefined;
        if (!(error instanceof UnavailableError)) throw error;
        onUnavailable?.(error);
      }
    }
  }

  async #fetch(origin: string, waitMillis: number, confirms: boolean, signal: AbortSignal): Promise<RawPage> {
    const query = new URLSearchParams([...this.streams.map((stream) => ['stream', stream]), ...this.#fence]);
    if (this.#next !== undefined) query.set('log', this.#next.log);
    query.set('from', this.#next?.place
      ?? (isDate(this.from) ? this.from.toISOString() : this.from === 'latest' ? 'latest' : 'earliest'));
    query.set('limit', String(PAGE_VALUES));
    if (waitMillis > 0) query.set('wait', String(waitMillis));
    const path = `/api/values?${query.toString()}`;
    const page = await served(this.#get(origin, path, confirms, signal));
    if (!page.complete && this.from !== 'earliest') {
      throw new Failure('gone', `retention has dropped the log before instance ${page.firstInstance}, so values may be`
        + " missing; { from: 'earliest' } reads what is left");
    }
    return page;
  }

  /** A page without a quorum is of no use if it has no mark, or if its host has not reached the start. */
  async #get(origin: string, path: string, confirms: boolean, signal: AbortSignal): Promise<RawPage> {
    if (!confirms) return this.cluster.getLocal(origin, path, signal);
    try {
      if (this.mayLag && this.#end === Infinity && this.cluster.erasureMark) {
        const page = await this.cluster.getLocal<RawPage>(origin, path, signal);
        const end = Position.of(page.logId, page.lastInstance + 1, 0);
        if (page.erasureMark && end.compare(this.#next ?? end) >= 0) return page;
      }
    } catch (error) {
      if (!(error instanceof OtherLogError)) throw error;
    }
    return this.cluster.getConfirmed(origin, path, signal);
  }

  /**
   * Leaves out the values before a starting time that had not come yet, since a position does not remember the time.
   * After that time it leaves out nothing, so that a clock that is set back makes no hole.
   */
  #sinceStart(values: RawEntry[]): RawEntry[] {
    const { from } = this;
    if (!isDate(from) || this.#hasReachedTime) return values;
    return values.filter(({ time }) => time === undefined || (this.#hasReachedTime ||= new Date(time) >= from));
  }
}
