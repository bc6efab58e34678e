import { encodeConditions, type EncodedAppend } from './append.js';
import type { UsedKeys } from './command-key.js';
import { type ErasureMark, isUnbroken, tick } from './erasure-watch.js';
import { isOutdated } from './errors.js';
import { Position } from './position.js';

const SHARED_VALUES_MAX = 1000;
const SHARED_CHARS_MAX = 64 << 10;

/** The state of a stream before a position. Nobody changes the state's object while a stream keeps it. */
export interface KeptState<S> {
  readonly state: S;
  readonly next: Position;
  readonly keys: UsedKeys;
  readonly hasErased: boolean;
  /** The state reflects all erasures up to this mark. */
  readonly mark: ErasureMark;
  /** It reflects all values that were acknowledged anywhere before this tick. */
  readonly currentAt: number;
}

/** Undefined stands for a batch that was never sent, because what it rested on has failed. */
type Outcome = Position | { readonly error: unknown } | undefined;

/** The decisions that share an append. */
export class Batch<S> {
  readonly values: string[] = [];
  count = 0;
  chars = 0;
  /** The tick at which it was sent; 0 before. */
  sentAt = 0;
  settle: (outcome: Outcome) => void = () => undefined;
  readonly outcome = new Promise<Outcome>((resolve) => this.settle = resolve);

  constructor(public state: S, readonly isShared: boolean) {}

  takes({ count, values }: EncodedAppend): boolean {
    return this.isShared && this.sentAt === 0 && this.count + count <= SHARED_VALUES_MAX
      && this.chars + values.length <= SHARED_CHARS_MAX;
  }
}

/**
 * The kept state of one stream, and the batches that rest on it (rule T19). Only the first batch is under way. If it
 * fails, the commands of all later batches decide again.
 */
export class KeptStream<S> {
  kept: KeptState<S> | undefined;
  /** Whether the kept state needs a read before the next decision. */
  isStale = false;
  /** How many appends in a row have had a conflict. */
  conflicts = 0;
  readonly #batches: Batch<S>[] = [];

  constructor(readonly name: string, private readonly send: (append: EncodedAppend) => Promise<Position>) {}

  get last(): Batch<S> | undefined {
    return this.#batches.at(-1);
  }

  /** Returns whether the next decision must rest on this state. A read that finds nothing keeps the object. */
  isAt(state: S): boolean {
    const newest = this.last ?? this.kept;
    return newest !== undefined && !this.isStale && Object.is(newest.state, state);
  }

  /** Takes the answer to a question about erasures. */
  check(mark: ErasureMark | undefined): void {
    if (mark === undefined || this.kept === undefined || mark.askedAt < this.kept.mark.askedAt) return;
    if (isUnbroken(this.kept.mark, mark)) this.kept = { ...this.kept, mark };
    else this.replace(undefined);
  }

  replace(kept: KeptState<S> | undefined, isStale = false): void {
    this.kept = kept;
    this.isStale = isStale;
    this.#dropFrom(0);
  }

  /** Takes a decision on the present state. Returns its batch, and how many values precede it there. */
  add(append: EncodedAppend, after: S, isShared: boolean): [Batch<S>, number] {
    let batch = this.last;
    if (!isShared || !batch?.takes(append)) this.#batches.push(batch = new Batch(after, isShared));
    batch.values.push(append.values);
    batch.count += append.count;
    batch.chars += append.values.length;
    batch.state = after;
    void this.#sendFirst();
    return [batch, batch.count - append.count];
  }

  /** Returns whether a batch will never be sent. Its other commands then decide again. */
  withdraw(batch: Batch<S>): boolean {
    if (batch.sentAt === 0 && this.#batches.includes(batch)) this.#dropFrom(this.#batches.indexOf(batch));
    return batch.sentAt === 0;
  }

  /** A batch that is under way still gets its outcome, but no later one rests on it. */
  #dropFrom(index: number): void {
    for (const batch of this.#batches.splice(index)) if (batch.sentAt === 0) batch.settle(undefined);
  }

  async #sendFirst(): Promise<void> {
    const [batch] = this.#batches;
    if (batch?.sentAt !== 0 || this.kept === undefined) return;
    batch.sentAt = tick();
    let outcome: Outcome;
    try {
      const conditions = encodeConditions({ ifUnchanged: { streams: [this.name], next: this.kept.next } }, undefined);
      outcome = await this.send({ values: batch.values.join(), count: batch.count, conditions });
      this.conflicts = 0;
    } catch (error) {
      outcome = { error };
      this.conflicts = isOutdated(error) ? this.conflicts + 1 : 0;
    }
    batch.settle(outcome);
    if (this.#batches[0] === batch) this.#advance(batch, outcome);
  }

  #advance({ state, count, sentAt }: Batch<S>, at: Outcome): void {
    if (at instanceof Position && at.log === this.kept?.next.log) {
      this.kept = { ...this.kept, state, next: Position.of(at.log, at.instance, at.index + count), currentAt: sentAt };
      this.#batches.shift();
      void this.#sendFirst();
    } else {
      this.isStale = true;
      this.#dropFrom(0);
    }
  }
}
