import { type EncodedAppend, requireKnown, requireWholeNames, type Values } from './append.js';
import type { Appender } from './appender.js';
import { loopTime } from './clock.js';
import type { Cluster } from './cluster.js';
import type { Codec } from './codec.js';
import type { CommandOptions } from './command.js';
import { CommandKey, noteKeys } from './command-key.js';
import type { Page, Start } from './cursor.js';
import { encodeDecision, encodeUnchanged } from './decision.js';
import { type Decoded, decodeEntry, type Entry } from './entry.js';
import {
  ConflictError, InvalidRequestError, isOutdated, LogGoneError, NotSubmittedError, UnknownOutcomeError,
} from './errors.js';
import { Follower, type FollowOptions } from './follower.js';
import { type History, historyOf, requireErasureAsked } from './history.js';
import { Position } from './position.js';
import { KeyReusedError } from './problems.js';
import { HistoryReader } from './raw-history.js';
import { readLast } from './read-last.js';
import { conflictPauseMillis, pause } from './signals.js';
import { Permit, type Queues } from './update-queue.js';

export interface ReadOptions {
  /**
   * Where to begin. The default is the beginning of the log, with a `LogGoneError` if retention may have dropped values
   * of these streams.
   */
  readonly from?: Start | undefined;
  /** Makes the call reject with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export type UpdateOptions = ReadOptions & Pick<CommandOptions, 'headers' | 'key'>;

/** Returns the values to append; none or undefined to append nothing. */
export type Decide<T> = (history: History<T>) => Values<T> | undefined | PromiseLike<Values<T> | undefined>;

const ERASED_REMEDY = "let the function ask the history's hasErased first, or pass { from: 'earliest' } to decide on"
  + ' what is left';

/** The values of some streams, or of the whole log. */
export class Stream<T> {
  /** @internal */
  constructor(
    private readonly cluster: Cluster,
    private readonly appender: Appender,
    private readonly queues: Queues,
    private readonly codec: Codec<T>,
    /** The names, and the prefixes with a `*` at their ends; none for the whole log. */
    readonly names: readonly string[],
  ) {}

  /**
   * Selects the values of this selection and of another one, such as some names and a prefix, at most 16 together.
   *
   * @throws InvalidRequestError if the other selection is of another `Log`
   */
  and(other: Stream<T>): Stream<T> {
    if (other.cluster !== this.cluster) {
      throw new InvalidRequestError('and needs the result of stream or streamsWithPrefix of the same log');
    }
    const isWholeLog = this.names.length === 0 || other.names.length === 0;
    const names = isWholeLog ? [] : [...new Set([...this.names, ...other.names])];
    return new Stream(this.cluster, this.appender, this.queues, this.codec, names);
  }

  /**
   * Reads up to the end of the log, into memory. The result has every append that was acknowledged to any client
   * before the call. The connection's timeout applies to each page.
   *
   * @throws LogGoneError, OtherLogError, DecodeError, UnavailableError
   */
  async read(options: ReadOptions = {}): Promise<History<T>> {
    requireKnown(options, ['from', 'signal']);
    return this.#decode(await new HistoryReader(this.cluster, this.names, options.from, options.signal).read());
  }

  /**
   * Reads the newest entries that are retained, newest first, and as current as {@link read}. An atomic append is never
   * split, and appends that were not awaited may share one. So the result may have more entries than `count`.
   *
   * @param count 1 or more
   * @throws InvalidRequestError, DecodeError, UnavailableError
   */
  async readLast(count: number, options: Pick<ReadOptions, 'signal'> = {}): Promise<Entry<T>[]> {
    requireKnown(options, ['signal']);
    const { log, values } = await readLast(this.cluster, this.names, count, options.signal);
    return values.map((each) => decodeEntry(this.codec, log, each));
  }

  /** Returns an iterable that catches up, and then follows the log through failures of hosts. */
  follow(options: FollowOptions = {}): Follower<T> {
    requireKnown(options, ['from', 'signal', 'onCurrent', 'onUnavailable']);
    return new Follower(this.cluster, this.appender, this.codec, this.names, options);
  }

  /**
   * Reads the streams, and appends what `decide` returns on the condition that they are unchanged. After a conflict it
   * calls `decide` again with the longer history, so `decide` should have no effects. A value goes to all the streams,
   * unless it is `labeled` with streams of its own. At least one value must go to a stream that was read.
   *
   * With `from: 'earliest'`, `decide` decides on what retention and erasures have left. Otherwise a cut history is
   * refused, and so is one with an erased value unless `decide` has read its `hasErased`.
   *
   * The decision that counts has seen every value that was acknowledged to any client before this call, and no value
   * whose erasure was. An earlier attempt may see an outdated history. Updates of one stream take turns. A repeat under
   * a `key` returns the first position.
   *
   * @returns the position of the first value; undefined if `decide` returned none
   * @throws RepeatedCommandError if the first update under the `key` is erased, or lies before the history
   * @throws LogGoneError if the history is refused for what it has lost; nothing is written
   * @throws ConflictError if conflicts go on for the connection's timeout; any error of a read, an append or `decide`
   */
  async update(decide: Decide<T>, options: UpdateOptions = {}): Promise<Position | undefined> {
    requireKnown(options, ['from', 'signal', 'headers', 'key']);
    const { from, signal } = options;
    const key = options.key == null ? undefined : new CommandKey(options.key, this.names, signal);
    const reader = new HistoryReader(this.cluster, this.names, from, signal);
    const firstDeadline = this.cluster.deadline();
    const permit = new Permit(this.queues, requireWholeNames(this.names, 'update'));
    try {
      await permit.waitUpTo(Math.min(1000, this.cluster.timeout / 4), [signal, this.cluster.closed]);
      // Reading a long history does not use up the time for conflicts.
      const leftMillis = firstDeadline - loopTime();
      // A host that lags would find an earlier place for a time, or for the end of the log.
      let mayLag = from instanceof Position || (from ?? 'earliest') === 'earliest';
      let known = await reader.read(mayLag, from, firstDeadline);
      const deadline = loopTime() + leftMillis;
      const decoded: Decoded<T> = new WeakMap();
      const decideOn = async (page: Page) => {
        const history = this.#decode(page, decoded);
        const values = await permit.decide(() => decide(history)).finally(() => {
          // What the function has thrown may also be due to the missing values.
          if (from !== 'earliest') requireErasureAsked(history, ERASED_REMEDY);
        });
        return encodeDecision(this.codec, this.names, values ?? [], options, key);
      };
      let decision: Promise<EncodedAppend | undefined> | undefined;
      let declinedOn: Page | undefined;
      for (let conflicts = 0; ; known = await reader.refresh(known, mayLag && conflicts < 2 && loopTime() < deadline)) {
        const first = key && noteKeys(known).get(key.text);
        const isPartial = known.hasErased || !known.isComplete || (from ?? 'earliest') !== 'earliest';
        // A decision that has written nothing stands if the confirming read has found nothing.
        const stands = declinedOn?.hasErased === known.hasErased && declinedOn.values.at(-1) === known.values.at(-1);
        const append = first || stands ? undefined : await (decision = decideOn(known)).catch(() => undefined);
        declinedOn = first || append ? undefined : known;
        if (append === undefined) {
          mayLag = false;
          if (!known.isConfirmed || (!first && isPartial && await key?.isTaken(this.cluster, this.appender))) continue;
          return first?.position ?? await decision?.then(() => undefined);
        }
        try {
          const conditions = encodeUnchanged(this.names, known, !known.isConfirmed);
          return await this.appender.append({ ...append, conditions }, key?.text, signal);
        } catch (error) {
          if (error instanceof UnknownOutcomeError || error instanceof NotSubmittedError) throw error;
          mayLag &&= error instanceof ConflictError;
          // An outdated history may have caused the refusal.
          if (!known.isConfirmed && !mayLag) continue;
          if (key && error instanceof KeyReusedError) await key.onReused(error, isPartial);
          else if (!isOutdated(error)) throw error;
          // However slow the function was, it gets a second attempt.
          else if (conflicts++ > 0) {
            if (error instanceof LogGoneError || loopTime() > deadline) throw error;
            await pause(conflictPauseMillis(conflicts - 1), signal);
          }
        }
      }
    } finally {
      permit.leave();
    }
  }

  #decode({ values: raw, next, isComplete, hasErased }: Page, decoded?: Decoded<T>): History<T> {
    const entries = raw.map((each) => decodeEntry(this.codec, next.log, each, decoded));
    const values = entries.filter(({ erased }) => !erased).map(({ value }) => value);
    return historyOf({ streams: [...this.names], entries, values, next, isComplete }, hasErased);
  }
}
