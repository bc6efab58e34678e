import {
  encodeAppend, encodeConditions, type EncodedAppend, inStreams, type Labels, requireKnown, requireValues,
  requireWholeNames, type Values,
} from './append.js';
import type { Appender } from './appender.js';
import { loopTime } from './clock.js';
import type { Cluster } from './cluster.js';
import { CommandKey } from './command-key.js';
import { Cursor } from './cursor.js';
import { type ErasureWatch, tick } from './erasure-watch.js';
import { ConflictError, isOutdated, UnknownOutcomeError } from './errors.js';
import type { Fold, Source } from './fold.js';
import type { Batch, KeptState, KeptStream } from './kept-stream.js';
import { Position } from './position.js';
import { KeyReusedError } from './problems.js';
import { conflictPauseMillis, pause, unlessAborted } from './signals.js';
import type { StateCache } from './state-cache.js';
import { warnIfStray } from './stray-update.js';
import { notSubmitted, unknownOutcome } from './submitter.js';
import { Permit, type Queues } from './update-queue.js';

/** Returns the events to append; none or undefined to append nothing. */
export type Command<S, T> = (state: S) => Values<T> | undefined | PromiseLike<Values<T> | undefined>;

export interface CommandOptions extends Pick<Labels, 'headers'> {
  /** An idempotency key of 1 to 64 printable ASCII characters. It makes the command safe to repeat in any process. */
  readonly key?: string | null | undefined;
  /** Ends the call. It rejects with an `UnknownOutcomeError` if the command's append is under way. */
  readonly signal?: AbortSignal | undefined;
}

/** @internal What all commands of an aggregate share. */
export interface Shared<S, T> {
  readonly cluster: Cluster;
  readonly appender: Appender;
  readonly queues: Queues;
  readonly erasures: ErasureWatch;
  readonly fold: Fold<S, T>;
  readonly cache: StateCache<S>;
}

/** @internal One command of an aggregate (rules T18 and T19). It holds the stream's permit to read and to decide. */
export class CommandCall<S, T> {
  /** Whether the position that the call has returned is that of an earlier command with its key. */
  isRepeat = false;
  /** Whether the caller gets the state of the last decision, so that no later event may be folded into it. */
  givesStateAway = false;
  readonly #key: CommandKey | undefined;
  readonly #calledAt = tick();
  readonly #stream: KeptStream<S>;
  #deadline: number;
  #decisions = 0;
  #isAlone = false;
  #conflict: unknown;
  /** Present if the last decision has written nothing, or has thrown. */
  #declined: { readonly on: S; readonly failure?: { readonly error: unknown } } | undefined;

  constructor(
    private readonly shared: Shared<S, T>,
    stream: string,
    private readonly command: Command<S, T>,
    private readonly options: CommandOptions,
  ) {
    requireKnown(options, ['headers', 'key', 'signal']);
    requireWholeNames([stream], 'an aggregate');
    this.#key = options.key == null ? undefined : new CommandKey(options.key, [stream], options.signal);
    this.#stream = shared.cache.of(stream);
    this.#deadline = shared.cluster.deadline();
  }

  async run(): Promise<Position | undefined> {
    const { cluster, queues, fold } = this.shared;
    for (;;) {
      const permit = new Permit(queues, [this.#stream.name]);
      try {
        // The holder may be loading a long stream, which all who pass it would load too.
        await permit.waitUpTo(cluster.timeout / 2, [this.options.signal, cluster.closed]);
        const end = await (fold.copy && !this.#key ? this.#attemptInBatch(permit) : this.#attemptAfterRead(permit));
        if (end instanceof Position) return end;
        if (end === 'again') continue;
        if (this.#declined?.failure) throw this.#declined.failure.error;
        return undefined;
      } finally {
        permit.leave();
      }
    }
  }

  /** Only a read gives the state after this command. So the command keeps its permit until it has its outcome. */
  async #attemptAfterRead(permit: Permit): Promise<Position | 'declined' | 'again'> {
    const { cluster, appender, fold } = this.shared;
    const { signal } = this.options;
    const [stream, key] = [this.#stream, this.#key];
    await unlessAborted([signal], async () => stream.last?.outcome);
    const kept = await this.#read();
    const first = key && kept.keys.get(key.text);
    this.isRepeat = first !== undefined;
    let append: EncodedAppend | undefined;
    try {
      if (first) return first.position;
      [append] = await this.#decide(kept.state, permit) ?? [];
    } finally {
      if (fold.copy || !this.givesStateAway) stream.replace(kept, true);
    }
    if (append === undefined) return kept.hasErased && await key?.isTaken(cluster, appender) ? 'again' : 'declined';
    const conditions = encodeConditions({ ifUnchanged: { streams: [stream.name], next: kept.next } }, undefined);
    try {
      return await appender.append({ ...append, conditions }, key?.text, signal);
    } catch (error) {
      if (key && error instanceof KeyReusedError) await key.onReused(error, kept.hasErased);
      else if (!isOutdated(error)) throw error;
      else {
        this.#conflict = error;
        if (this.#decisions > 1) await pause(conflictPauseMillis(this.#decisions - 1), signal);
      }
      return 'again';
    }
  }

  async #attemptInBatch(permit: Permit): Promise<Position | 'declined' | 'again'> {
    const { signal } = this.options;
    const stream = this.#stream;
    const mark = this.#usable()?.mark;
    if (mark?.lastErasure !== undefined && mark.askedAt < this.#calledAt) {
      stream.check(await this.shared.erasures.after(this.#calledAt, stream.name, signal));
    }
    let kept = this.#usable();
    if (kept === undefined || kept.mark.askedAt < this.#calledAt) {
      if (stream.isStale && stream.conflicts > 1) await pause(conflictPauseMillis(stream.conflicts - 1), signal);
      stream.replace(kept = await this.#read());
    }
    signal?.throwIfAborted();

    const { last } = stream;
    const { state } = last ?? kept;
    const isKnown = this.#declined !== undefined && Object.is(this.#declined.on, state);
    const decided = isKnown ? undefined : await this.#decide(state, permit);
    // The next command goes on only after this one has joined its batch, since nothing is awaited in between.
    permit.leave();
    if (decided !== undefined) {
      if (signal?.aborted) throw notSubmitted(signal.reason);
      return stream.isAt(state) ? this.#outcome(...stream.add(...decided, !this.#isAlone)) : 'again';
    }
    this.shared.cache.onRead(true);
    if (last === undefined) return kept.currentAt > this.#calledAt ? 'declined' : 'again';
    // Another client's value may follow an append that was sent before the call, and precede the call.
    const outcome = await unlessAborted([signal], () => last.outcome);
    if (outcome instanceof Position && last.sentAt > this.#calledAt) return 'declined';
    if (isKnown) this.#countDecision();
    return 'again';
  }

  /** Returns the kept state, unless the command should read first. */
  #usable(): KeptState<S> | undefined {
    const { kept, isStale, last } = this.#stream;
    const prefersRead = last === undefined && (this.#declined !== undefined || this.shared.cache.prefersRead);
    return kept === undefined || isStale || (prefersRead && kept.currentAt < this.#calledAt) ? undefined : kept;
  }

  async #read(): Promise<KeptState<S>> {
    const { fold, cache } = this.shared;
    const stream = this.#stream;
    const kept = stream.kept?.mark.lastErasure === undefined ? undefined : stream.kept;
    // A state that is folded in place has one user at a time. It is not put back if the fold throws.
    if (!fold.copy) stream.replace(undefined);
    const keep = (progress: KeptState<S>) => {
      // Another command may have passed this one, and got further.
      if (stream.kept === undefined || stream.kept === kept) stream.replace(progress, true);
    };
    const read = await fold.read({ stream: stream.name, pages: this.#pages, keep }, kept);
    if (kept) cache.onRead(read.state !== kept.state);
    return read;
  }

  readonly #pages: Source<S>['pages'] = (from) => {
    // The state that a load replaces may hold erased data, so it goes even if the load fails.
    if (from === undefined) this.#stream.replace(undefined);
    const { cluster } = this.shared;
    const cursor = new Cursor(cluster, [this.#stream.name], from, undefined, true);
    // The time that the command has waited counts against the first page.
    let deadline: number | undefined = Math.max(this.#deadline, loopTime() + cluster.timeout / 4);
    return async () => {
      const page = await cursor.page(this.options.signal, deadline);
      deadline = undefined;
      return [page, cursor.hasPassedReadIndex];
    };
  };

  /** Returns the append, and the state after it. */
  async #decide(on: S, permit: Permit): Promise<[EncodedAppend, S] | undefined> {
    this.#countDecision();
    const { fold } = this.shared;
    const { name } = this.#stream;
    const copy = fold.copy ? fold.copy(on) : on;
    try {
      const values = requireValues(await permit.decide(() => this.command(copy)) ?? []);
      this.#declined = values.length === 0 ? { on } : undefined;
      if (this.#declined) return undefined;
      const placed = values.map((each) => inStreams(each, [name]));
      const append = encodeAppend(fold.codec, this.#key?.stamp(placed) ?? placed, this.options);
      warnIfStray(this.shared.cluster, [name], placed);
      return [append, fold.after(on, name, append)];
    } catch (error) {
      this.#declined = { on, failure: { error } };
      return undefined;
    }
  }

  /** A long load does not use up the time for conflicts. However slow the function is, it gets a second attempt. */
  #countDecision(): void {
    if (++this.#decisions === 1) this.#deadline = this.shared.cluster.deadline();
    // A refusal of the key is no conflict, and has a limit of its own.
    if (this.#decisions <= 2 + (this.#key?.refusals ?? 0) || loopTime() <= this.#deadline) return;
    this.#conflict ??= new ConflictError(`'${this.#stream.name}' has changed under each decision`, []);
    throw this.#conflict;
  }

  async #outcome(batch: Batch<S>, offset: number): Promise<Position | 'again'> {
    const outcome = await unlessAborted([this.options.signal], () => batch.outcome).catch((reason: unknown) => {
      throw this.#stream.withdraw(batch) ? notSubmitted(reason) : unknownOutcome(reason);
    });
    if (outcome instanceof Position) return Position.of(outcome.log, outcome.instance, outcome.index + offset);
    if (outcome === undefined) return 'again';
    const { error } = outcome;
    if (isOutdated(error)) {
      this.#conflict = error;
    } else {
      if (error instanceof UnknownOutcomeError || this.#isAlone || loopTime() > this.#deadline) throw error;
      // Another command's values, or a decision on an outdated state, may be the cause of the refusal.
      this.#isAlone = true;
    }
    return 'again';
  }
}
