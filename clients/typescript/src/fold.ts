import type { EncodedAppend } from './append.js';
import { tick } from './clock.js';
import type { Codec } from './codec.js';
import { noteKeys } from './command-key.js';
import type { Page } from './cursor.js';
import { dataOf, decodeValue, type Entry, type RawEntry } from './entry.js';
import { InvalidRequestError, isOutdated } from './errors.js';
import { erasedFrom } from './history.js';
import type { KeptState } from './kept-stream.js';
import { Position } from './position.js';

/** An event as the fold of an aggregate gets it. */
export interface AggregateEvent<T> extends Pick<Entry<T>, 'value' | 'position' | 'streams' | 'headers'> {
  /** The stream whose state is being folded. */
  readonly stream: string;
}

/** What a fold needs of the command that reads. */
export interface Source<S> {
  readonly stream: string;
  /** Begins a read. Each call of its result fetches a page, and says whether that is the last. */
  pages(from: Position | undefined): () => Promise<[Page, boolean]>;
  /** Takes the state after the last whole page of a read that has failed. */
  keep(progress: KeptState<S>): void;
}

/** How the states of an aggregate follow from events. Only one page of events is in memory at a time. */
export class Fold<S, T> {
  /**
   * @param copy returns a state that may be changed, or an immutable state itself. Without it, states are folded in
   *   place, and only from events that are in the log
   */
  constructor(
    readonly codec: Codec<T>,
    private readonly initial: () => S,
    private readonly ifErased: (() => S) | undefined,
    private readonly evolve: (state: S, event: AggregateEvent<T>) => S,
    readonly copy?: (state: S) => S,
  ) {}

  /**
   * Folds a decision from its bytes, so that the kept state is the one that a read would give. Without copies it only
   * checks that the events can be decoded, since a conflict could not be undone.
   */
  after(state: S, stream: string, append: EncodedAppend): S {
    // The fold of `Log.aggregate` gets only the value.
    const events = eventsOf(stream, append)
      .map((raw) => ({ value: this.codec.decode(dataOf(raw)) }) as AggregateEvent<T>);
    return this.copy ? events.reduce((own, event) => this.#step(own, event), this.copy(state)) : state;
  }

  /** Takes an acknowledged append as a read would. If the fold throws, the state goes, and the next read reports it. */
  written(kept: KeptState<S>, stream: string, append: EncodedAppend, at: Position): KeptState<S> | undefined {
    const page = { values: eventsOf(stream, append, at), next: kept.next };
    try {
      const state = this.copy ? kept.state : this.#page(kept.state, stream, page);
      return { ...kept, state, keys: noteKeys(page, kept.keys), changedAt: tick() };
    } catch {
      return undefined;
    }
  }

  /**
   * Folds what follows a kept state, or else the whole stream. It begins again after a loss to an erasure, a restore
   * or retention. At the first erased event it begins again with the state for erased streams, or else throws.
   */
  async read(source: Source<S>, kept?: KeptState<S>, ifErased?: () => S): Promise<KeptState<S>> {
    const askedAt = tick();
    let hasErased = kept?.hasErased ?? ifErased !== undefined;
    const mayRestart = !hasErased && this.ifErased !== undefined;
    let state = kept ? kept.state : (ifErased ?? this.initial)();
    let copy = kept && this.copy;
    let reached = kept;
    let first: Page | undefined;
    let failure: { error: unknown } | undefined;
    for (const fetch = source.pages(kept?.next); ;) {
      const [page, isLast] = await fetch().catch((error: unknown) => {
        if (kept && isOutdated(error)) return [undefined, true] as const;
        if (reached && !failure) source.keep(reached);
        throw error;
      });
      if (!page || (kept && !continues(page, kept))) return this.read(source);
      if (page.hasErased && this.ifErased === undefined) {
        throw erasedFrom([source.stream], "give the aggregate the option 'ifErased', the state of such a stream");
      }
      if (page.hasErased && mayRestart) return this.read(source, undefined, this.ifErased);
      hasErased ||= page.hasErased;
      if (copy && page.values.length > 0) [state, copy] = [copy(state), undefined];
      try {
        if (failure === undefined) state = this.#page(state, source.stream, page);
      } catch (error) {
        failure = { error };
      }
      // A failure counts only if the fold has begun with the right state.
      if (failure !== undefined && (isLast || !mayRestart)) throw failure.error;
      const keys = noteKeys(page, reached?.keys);
      const { lastErasure, erasureMark, isConfirmed } = first ??= { ...page, values: [] };
      const changedAt = reached && page.values.length === 0 ? reached.changedAt : askedAt;
      reached = { state, keys, hasErased, next: page.next, lastErasure, erasureMark, changedAt, confirmedAt: 0 };
      if (isLast) return { ...reached, confirmedAt: isConfirmed ? askedAt : 0 };
    }
  }

  #page(state: S, stream: string, { values, next }: Pick<Page, 'values' | 'next'>): S {
    return values.reduce((own, raw) => {
      const position = Position.of(next.log, raw.instance, raw.index);
      const value = decodeValue(this.codec, position, raw);
      return this.#step(own, { value, position, streams: raw.streams ?? [], headers: { ...raw.headers }, stream });
    }, state);
  }

  #step(state: S, event: AggregateEvent<T>): S {
    const next = this.evolve(state, event);
    if ((next === undefined && this.initial() !== undefined) || next instanceof Promise) {
      throw new InvalidRequestError('the function that folds an event must return the state, and cannot be async');
    }
    return next;
  }
}

function continues({ next, lastStreamErasure = Infinity }: Page, kept: KeptState<unknown>): boolean {
  return next.log === kept.next.log && lastStreamErasure <= kept.lastErasure;
}

function eventsOf(stream: string, append: EncodedAppend, { instance, index } = { instance: 0, index: 0 }): RawEntry[] {
  return (JSON.parse(`[${append.values}]`) as RawEntry[]).map((raw, at) => ({ ...raw, instance, index: index + at }))
    .filter(({ streams }) => streams?.includes(stream));
}
