import type { EncodedAppend } from './append.js';
import type { Codec } from './codec.js';
import { noteKeys } from './command-key.js';
import type { Page } from './cursor.js';
import { dataOf, decodeEntry, type Entry, type RawEntry } from './entry.js';
import { isUnbroken, tick } from './erasure-watch.js';
import { InvalidRequestError, isOutdated } from './errors.js';
import type { KeptState } from './kept-stream.js';
import type { Position } from './position.js';

/** An event as the fold of an aggregate gets it. */
export interface AggregateEvent<T> extends Pick<Entry<T>, 'value' | 'position' | 'streams' | 'headers'> {
  /** The stream whose state is being folded. */
  readonly stream: string;
}

/** What a fold needs of the command that reads. */
export interface Source<S> {
  readonly stream: string;
  /** Begins a linearizable read. Each call of its result fetches a page, and says whether that is the last. */
  pages(from: Position | undefined): () => Promise<[Page, boolean]>;
  /** Takes the state after the last whole page of a read that has failed. */
  keep(progress: KeptState<S>): void;
}

/** How the states of an aggregate follow from events. Only one page of events is in memory at a time. */
export class Fold<S, T> {
  /** @param copy without it, states are folded in place, and only from events that were read */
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
    // The fold of an aggregate that copies gets only the value.
    const events = (JSON.parse(`[${append.values}]`) as RawEntry[]).filter(({ streams }) => streams?.includes(stream))
      .map((raw) => ({ value: this.codec.decode(dataOf(raw)) }) as AggregateEvent<T>);
    return this.copy ? events.reduce((own, event) => this.#step(own, event), this.copy(state)) : state;
  }

  /**
   * Folds what follows a kept state, or else the whole stream. It begins again if an erasure, a restore or retention
   * has come between, and at the first erased event if erased streams have a state of their own.
   */
  async read(source: Source<S>, kept?: KeptState<S>, ifErased?: () => S): Promise<KeptState<S>> {
    const askedAt = tick();
    let hasErased = kept?.hasErased ?? ifErased !== undefined;
    const mayRestart = !hasErased && this.ifErased !== undefined;
    let state = kept ? kept.state : (ifErased ?? this.initial)();
    let copy = kept && this.copy;
    let reached = kept;
    let failure: { error: unknown } | undefined;
    for (const fetch = source.pages(kept?.next); ;) {
      const [page, isLast] = await fetch().catch((error: unknown) => {
        if (kept && isOutdated(error)) return [undefined, true] as const;
        if (reached && !failure) source.keep(reached);
        throw error;
      });
      const mark = page && { log: page.next.log, lastErasure: page.lastErasure, askedAt };
      if (!mark || (kept && !isUnbroken(kept.mark, mark))) return this.read(source);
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
      reached = { state, keys, hasErased, next: page.next, mark: { ...reached?.mark ?? mark, askedAt }, currentAt: 0 };
      if (isLast) return { ...reached, currentAt: askedAt };
    }
  }

  #page(state: S, stream: string, { values, next }: Page): S {
    return values.reduce((own, raw) => {
      const { value, position, streams, headers } = decodeEntry(this.codec, next.log, raw);
      return this.#step(own, { value, position, streams, headers, stream });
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
