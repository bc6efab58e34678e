import type { EncodedAppend } from './append.js';
import type { Codec } from './codec.js';
import type { Page } from './cursor.js';
import { dataOf, decodeEntry, type RawEntry } from './entry.js';
import { type ErasureMark, isUnbroken, tick } from './erasure-watch.js';
import { InvalidRequestError, isOutdated } from './errors.js';
import type { KeptState } from './kept-stream.js';
import type { Position } from './position.js';

/** Begins a linearizable read. Each call of its result fetches a page, and says whether that is the last. */
export type Pages = (from: Position | undefined) => () => Promise<[Page, boolean]>;

/** How the states of an aggregate follow from events. Only one page of events is in memory at a time. */
export class Fold<S, T> {
  constructor(
    readonly codec: Codec<T>,
    private readonly initial: S,
    private readonly ifErased: { readonly state: S } | undefined,
    private readonly evolve: (state: S, event: T) => S,
    readonly copy: (state: S) => S,
  ) {}

  /** Folds a decision from its bytes, so that the kept state is the one that a read would give. */
  after(state: S, stream: string, append: EncodedAppend): S {
    return (JSON.parse(`[${append.values}]`) as RawEntry[]).filter(({ streams }) => streams?.includes(stream))
      .reduce((own, raw) => this.#step(own, this.codec.decode(dataOf(raw))), this.copy(state));
  }

  /** Folds a whole stream. It begins again if it meets an erasure, and erased streams have a state of their own. */
  async load(pages: Pages, erased?: { readonly state: S }): Promise<KeptState<S>> {
    const mayRestart = erased === undefined && this.ifErased !== undefined;
    const askedAt = tick();
    let state = this.copy(erased ? erased.state : this.initial);
    let mark: ErasureMark | undefined;
    let failure: { error: unknown } | undefined;
    for (const fetch = pages(undefined); ;) {
      const [page, isLast] = await fetch();
      if (page.hasErased && mayRestart) return this.load(pages, this.ifErased);
      mark ??= markOf(page, askedAt);
      try {
        if (failure === undefined) state = this.#page(state, page);
      } catch (error) {
        failure = { error };
      }
      // A failure counts only if the fold has begun with the right state.
      if (failure !== undefined && (isLast || !mayRestart)) throw failure.error;
      if (isLast) return { state, next: page.next, mark, currentAt: askedAt };
    }
  }

  /** Folds what is new. Returns undefined if an erasure, a restore or retention has come between. */
  async extend(pages: Pages, kept: KeptState<S>): Promise<KeptState<S> | undefined> {
    const askedAt = tick();
    let { state } = kept;
    let isCopy = false;
    for (const fetch = pages(kept.next); ;) {
      const [page, isLast] = await fetch().catch((error: unknown) => {
        if (isOutdated(error)) return [undefined, true] as const;
        throw error;
      });
      if (page === undefined || !isUnbroken(kept.mark, markOf(page, askedAt))) return undefined;
      if (page.values.length > 0) {
        state = this.#page(isCopy ? state : this.copy(state), page);
        isCopy = true;
      }
      if (isLast) return { state, next: page.next, mark: { ...kept.mark, askedAt }, currentAt: askedAt };
    }
  }

  #page(state: S, { values, next }: Page): S {
    return values.reduce((own, raw) => this.#step(own, decodeEntry(this.codec, next.log, raw).value), state);
  }

  #step(state: S, event: T): S {
    const next = this.evolve(state, event);
    if ((next === undefined && this.initial !== undefined) || next instanceof Promise) {
      throw new InvalidRequestError('the function that folds an event must return the state, and cannot be async');
    }
    return next;
  }
}

function markOf({ next, lastErasure }: Page, askedAt: number): ErasureMark {
  return { log: next.log, lastErasure, askedAt };
}
