import { type EncodedAppend, type Labels, requireKnown, requireWholeNames, type Values } from './append.js';
import type { Appender } from './appender.js';
import { loopTime, tick } from './clock.js';
import type { Cluster } from './cluster.js';
import { CommandKey } from './command-key.js';
import { Cursor } from './cursor.js';
import { encodeDecision } from './decision.js';
import { ConflictError, isOutdated, NotSubmittedError, UnavailableError, UnknownOutcomeError } from './errors.js';
import type { Fold, Source } from './fold.js';
import type { Batch, KeptState, KeptStream, Lone } from './kept-stream.js';
import { Position } from './position.js';
import { KeyReusedError } from './problems.js';
import { conflictPauseMillis, pause, unlessAborted } from './signals.js';
import type { StateCache } from './state-cache.js';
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
  /** Whether the command shares no append, and waits for the outcomes of all earlier ones. */
  #isAlone: boolean;
  #conflict: unknown;
  /** The last decision's append, and the state after it. */
  #decision: Promise<[EncodedAppend, S] | undefined> | undefined;
  /** Present if the last decision has written nothing, or has thrown. */
  #declinedOn: KeptState<S> | undefined;

  constructor(
    private readonly shared: Shared<S, T>,
    stream: string,
    private readonly command: Command<S, T>,
    private readonly options: CommandOptions,
    /** Whether the command's reads need a quorum. */
    private confirms = false,
  ) {
    requireKnown(options, ['headers', 'key', 'signal']);
    requireWholeNames([stream], 'an aggregate');
    this.#key = options.key == null ? undefined : new CommandKey(options.key, [stream], options.signal);
    this.#isAlone = this.#key !== undefined || !shared.fold.copy;
    this.#stream = shared.cache.of(stream);
    this.#deadline = shared.cluster.deadline();
  }

  async run(): Promise<Position | undefined> {
    const { cluster, queues } = this.shared;
    for (;;) {
      const permit = new Permit(queues, [this.#stream.name]);
      try {
        // The holder may be loading a long stream, which all who pass it would load too.
        await permit.waitUpTo(cluster.timeout / 2, [this.options.signal, cluster.closed]);
        const end = await this.#attempt(permit);
        if (end instanceof Position) return end;
        if (end === 'declined') return await this.#decision?.then(() => undefined);
      } finally {
        permit.leave();
      }
    }
  }

  async #attempt(permit: Permit): Promise<Position | 'declined' | 'again'> {
    const { cluster, appender, cache, fold } = this.shared;
    const { signal } = this.options;
    const [stream, key] = [this.#stream, this.#key];
    while (stream.last && (this.#isAlone || !this.#usable())) {
      await unlessAborted([signal], async () => stream.last?.outcome);
    }
    let kept = this.#usable();
    if (kept === undefined) {
      if (stream.isStale && stream.conflicts > 1) await pause(conflictPauseMillis(stream.conflicts - 1), signal);
      const known = stream.kept;
      kept = await this.#read(known);
      if (kept === undefined) return 'again';
      if (known) cache.onRead(kept.changedAt !== known.changedAt);
      stream.replace(kept);
    }
    signal?.throwIfAborted();

    const { last } = stream;
    const { state } = last ?? kept;
    const first = key && kept.keys.get(key.text);
    const on = this.#declinedOn;
    const isKnown = on !== undefined && Object.is(on.state, state) && (!!fold.copy || on.changedAt === kept.changedAt);
    // A state that is folded in place has one user at a time, and a slow function loses its permit.
    if (!fold.copy) stream.replace(undefined);
    const decided = first || isKnown ? undefined : await this.#decide({ ...kept, state }, permit);
    const isConfirmed = kept.confirmedAt > this.#calledAt;
    if (!fold.copy && !(this.givesStateAway && isConfirmed && !decided)) stream.replace(kept);
    // The next command goes on only after this one has joined its batch, since nothing is awaited in between.
    permit.leave();
    if (decided !== undefined) {
      if (signal?.aborted) throw notSubmitted(signal.reason);
      const added = stream.add(state, ...decided, this.#calledAt, this.#isAlone ? this.#lone(decided[0]) : undefined);
      return added ? this.#outcome(...added, kept.hasErased) : 'again';
    }
    this.confirms = true;
    if (last !== undefined) {
      const outcome = await unlessAborted([signal], () => last.outcome);
      if (outcome instanceof Position && (isConfirmed || last.guardedAt > this.#calledAt)) return 'declined';
      if (isKnown) this.#countDecision();
      return 'again';
    }
    if (!isConfirmed) return 'again';
    this.isRepeat = first !== undefined;
    if (first || !kept.hasErased || !await key?.isTaken(cluster, appender)) return first?.position ?? 'declined';
    stream.isStale = true;
    return 'again';
  }

  /** Returns the kept state, unless the command should read first. */
  #usable(): KeptState<S> | undefined {
    const { cluster, cache } = this.shared;
    const { kept, isStale, last } = this.#stream;
    if (kept === undefined || isStale) return undefined;
    const prefersRead = last === undefined && (this.confirms || cache.prefersRead);
    const hasLatestMark = !!kept.erasureMark && kept.erasureMark === cluster.erasureMark;
    return kept.confirmedAt > this.#calledAt || (hasLatestMark && !prefersRead) ? kept : undefined;
  }

  /** Returns undefined if a read without a quorum has failed, perhaps because of an event that is erased. */
  async #read(kept: KeptState<S> | undefined): Promise<KeptState<S> | undefined> {
    const { fold } = this.shared;
    const stream = this.#stream;
    this.confirms ||= stream.conflicts > 1 || !this.shared.cluster.erasureMark || loopTime() > this.#deadline;
    // A state that is folded in place is not put back if the fold throws.
    if (!fold.copy) stream.replace(undefined);
    const keep = (progress: KeptState<S>) => {
      // Another command may have passed this one, and got further.
      if (stream.kept === undefined || stream.kept === kept) stream.replace(progress, true);
    };
    return fold.read({ stream: stream.name, pages: this.#pages, keep }, kept).catch((error: unknown) => {
      if (this.confirms || error instanceof UnavailableError) throw error;
      this.confirms = true;
      return undefined;
    });
  }

  readonly #pages: Source<S>['pages'] = (from) => {
    // The state that a load replaces may hold erased data, so it goes even if the load fails.
    if (from === undefined) this.#stream.replace(undefined);
    const { cluster } = this.shared;
    const cursor = new Cursor(cluster, [this.#stream.name], from, undefined, true, !this.confirms);
    // The time that the command has waited counts against the first page.
    let deadline: number | undefined = Math.max(this.#deadline, loopTime() + cluster.timeout / 4);
    return async () => {
      const page = await cursor.page(this.options.signal, deadline);
      deadline = undefined;
      return [page, cursor.hasPassedReadIndex];
    };
  };

  async #decide(on: KeptState<S>, permit: Permit): Promise<[EncodedAppend, S] | undefined> {
    this.#countDecision();
    const { fold } = this.shared;
    const { name } = this.#stream;
    this.#decision = permit.decide(() => this.command(fold.copy ? fold.copy(on.state) : on.state)).then((values) => {
      const append = encodeDecision(fold.codec, [name], values ?? [], this.options, this.#key);
      return append && [append, fold.after(on.state, name, append)];
    });
    const decided = await this.#decision.catch(() => undefined);
    this.#declinedOn = decided ? undefined : on;
    return decided;
  }

  /** A long load does not use up the time for conflicts. However slow the function is, it gets a second attempt. */
  #countDecision(): void {
    if (++this.#decisions === 1) this.#deadline = this.shared.cluster.deadline();
    // A refusal of the key is no conflict, and has a limit of its own.
    if (this.#decisions <= 2 + (this.#key?.refusals ?? 0) || loopTime() <= this.#deadline) return;
    this.#conflict ??= new ConflictError(`'${this.#stream.name}' has changed under each decision`, []);
    throw this.#conflict;
  }

  #lone(append: EncodedAppend): Lone<S> {
    const { fold } = this.shared;
    const isGivenAway = this.givesStateAway && !fold.copy;
    const written: Lone<S>['written'] = (kept, at) =>
      isGivenAway ? undefined : fold.written(kept, this.#stream.name, append, at);
    return { key: this.#key?.text, signal: this.options.signal, written };
  }

  async #outcome(batch: Batch<S>, offset: number, hasErased: boolean): Promise<Position | 'again'> {
    // The append of a lone command has the signal itself.
    const signal = batch.lone ? undefined : this.options.signal;
    const outcome = await unlessAborted([signal], () => batch.outcome).catch((reason: unknown) => {
      throw this.#stream.withdraw(batch) ? notSubmitted(reason) : unknownOutcome(reason);
    });
    if (outcome instanceof Position) return Position.of(outcome.log, outcome.instance, outcome.index + offset);
    if (outcome === undefined) return 'again';
    const { error } = outcome;
    if (error instanceof UnknownOutcomeError) throw error;
    if (isOutdated(error)) {
      this.#conflict = error;
      return 'again';
    }
    // A decision on an outdated state, or another command's values, may be the cause of the refusal.
    if (batch.guardedAt === 0 || error instanceof NotSubmittedError) {
      if (this.#key && error instanceof KeyReusedError) await this.#key.onReused(error, hasErased);
      else if (this.#isAlone || loopTime() > this.#deadline) throw error;
    }
    this.#isAlone = this.confirms = true;
    return 'again';
  }
}
