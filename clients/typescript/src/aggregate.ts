import { requireKnown, type Values } from './append.js';
import { type Command, CommandCall, type CommandOptions, type Shared } from './command.js';
import { requireNoKey } from './decision.js';
import { RepeatedCommandError } from './errors.js';
import { isImmutable } from './immutable.js';
import type { Position } from './position.js';

export interface AggregateOptions<S> {
  /**
   * The initial state of a stream of which any event is erased; the events that are left are folded into it. Without
   * it, the commands and reads of such a stream reject with a `LogGoneError`.
   */
  readonly ifErased?: S;
  /**
   * Copies a state deeply, so that a command and a fold may change their argument. Without it, every state must be
   * immutable. Pass `(state) => state` for states that are not frozen, but that nobody changes.
   */
  readonly copy?: ((state: S) => S) | undefined;
}

/** What a command decides. */
export interface Decision<R, T> {
  /** The caller gets it once the events are in the log. */
  readonly result: R;
  /** The events; none or undefined to append nothing. */
  readonly values?: Values<T> | undefined;
}

const giveState = <S>(result: S) => ({ result });

/**
 * Runs commands on the states of streams of one kind, such as all accounts. Keep it for as long as the log, since it
 * holds the states of the 10,000 streams that were used last.
 */
export class Aggregate<S, T> {
  readonly #shared: Shared<S, T>;

  /** @internal */
  constructor(shared: Shared<S, T>) {
    this.#shared = shared;
  }

  /**
   * Appends what a function decides on a stream's state, with the guarantees and the errors of `Stream.update`. The
   * function must not change the state, and should have no effects, since it runs again after a conflict. What it
   * returns or throws counts only once its state is confirmed. An event that cannot be decoded is not written; the call
   * rejects with that failure.
   *
   * @returns the position of the command's first value, also for a repeat under a `key`; undefined if it writes nothing
   */
  async update(stream: string, command: Command<S, T>, options: CommandOptions = {}): Promise<Position | undefined> {
    return new CommandCall(this.#shared, stream, command, options).run();
  }

  /**
   * Like {@link update}, but returns the result of the decision that has counted. The result should hold no part of the
   * state that the fold changes, which it may do before the call returns.
   *
   * @throws RepeatedCommandError with the first position, if a command with this `key` has written before
   */
  async decide<R>(
    stream: string, command: (state: S) => Decision<R, T> | PromiseLike<Decision<R, T>>, options?: CommandOptions,
  ): Promise<R> {
    let result: R | undefined;
    const call = new CommandCall<S, T>(this.#shared, stream, async (state) => {
      const decision = await command(state);
      requireNoKey(decision);
      requireKnown(decision, ['result', 'values']);
      result = decision.result;
      call.givesStateAway = Object.is(result, state) && !isImmutable(state);
      return decision.values;
    }, options ?? {}, command === giveState);
    const position = await call.run();
    if (call.isRepeat) throw new RepeatedCommandError(position);
    return result as R;
  }

  /**
   * Returns a stream's state, with every event that was acknowledged to any client before the call. A mutable state
   * then belongs to the caller, so an aggregate of `aggregateFrom` folds the stream again; {@link decide} avoids that.
   *
   * @throws LogGoneError if the stream has lost events to retention, or to an erasure and `ifErased` was not given
   */
  read(stream: string, options?: Pick<CommandOptions, 'signal'>): Promise<S> {
    return this.decide(stream, giveState, options);
  }
}
