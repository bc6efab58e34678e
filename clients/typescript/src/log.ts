import { type Address, parseAddress } from './address.js';
import { Aggregate, type AggregateOptions } from './aggregate.js';
import {
  type AppendOptions, encodeAppend, isText, isWholeName, LABELS, requireKnown, requireNames, requireWholeNames,
  type Values,
} from './append.js';
import type { Appender } from './appender.js';
import { Cluster } from './cluster.js';
import { type Codec, json } from './codec.js';
import { Consumer, type ConsumerOptions } from './consumer.js';
import { ConsumerCalls } from './consumer-calls.js';
import {
  awaitErasure, type AwaitErasureOptions, erase, type Erasure, erasure, type ErasureOptions, type NewErasure,
} from './erasure.js';
import { InvalidRequestError } from './errors.js';
import { type AggregateEvent, Fold } from './fold.js';
import { requireImmutable } from './immutable.js';
import type { Position } from './position.js';
import { NoSuchServiceError } from './problems.js';
import { StateCache } from './state-cache.js';
import { Stream } from './stream.js';
import { type ListOptions, listStreams, type StreamPage } from './stream-list.js';
import { Tokens, type TokenSupplier } from './tokens.js';
import type { Transport } from './transport.js';
import type { Queues } from './update-queue.js';
import { type ExitGuard, Work } from './work.js';

declare global {
  /** Lets the types compile in a project without the library `esnext.disposable`. */
  interface SymbolConstructor {
    readonly asyncDispose: unique symbol;
  }
}

export interface ConnectOptions<T> {
  /** The default is `json`. */
  readonly codec?: Codec<T> | undefined;
  /** For how many milliseconds a call tries the hosts before it fails, from 1 to 10^9. The default is 30,000. */
  readonly timeout?: number | undefined;
  /**
   * Gives the token, in place of the connection string. It is asked at the start, for a new WebSocket, and when a host
   * refuses the token. It must answer within 10 s, and within half of the timeout.
   */
  readonly tokens?: TokenSupplier | undefined;
  /** Makes `connect` reject with the signal's reason. It has no effect afterwards. */
  readonly signal?: AbortSignal | undefined;
}

const APPEND_OPTIONS = [...LABELS, 'ifUnchanged', 'key', 'signal'];

/** The log of a cluster, with values of the type `T`. One `Log` serves any number of concurrent calls. */
export class Log<T> {
  readonly #cluster: Cluster;
  readonly #appender: Appender;
  readonly #codec: Codec<T>;
  readonly #queues: Queues = new Map();
  readonly #work: Work;

  private constructor(cluster: Cluster, codec: Codec<T>, guard: ExitGuard | undefined) {
    this.#cluster = cluster;
    this.#work = new Work(cluster, guard);
    this.#appender = this.#work.appender;
    this.#codec = codec;
  }

  /** @internal */
  static async connect<T>(
    connectionString: string,
    options: ConnectOptions<T>,
    transportFor: (address: Address, tokens: Tokens) => Transport,
    guard?: ExitGuard,
  ): Promise<Log<T>> {
    requireKnown(options, ['codec', 'timeout', 'tokens', 'signal']);
    const { codec = json as Codec<T>, timeout = 30_000, signal } = options;
    const address = parseAddress(connectionString);
    if (!Number.isFinite(timeout) || timeout < 1 || timeout > 1e9) {
      throw new InvalidRequestError(`timeout is ${timeout}; it must be 1 to 1,000,000,000 milliseconds`);
    }
    const tokens = new Tokens(address.token, options.tokens, timeout);
    const cluster = new Cluster(transportFor(address, tokens), tokens, address.origins, timeout);
    try {
      const limits = { deadline: cluster.deadline(), signal, failsFast: true };
      await cluster.call('read', limits, (origin, { signal: abort }) => cluster.readIndex(origin, abort));
    } catch (error) {
      // A program that only appends needs no learner.
      if (!(error instanceof NoSuchServiceError)) {
        cluster.close();
        throw error;
      }
    }
    return new Log(cluster, codec, guard);
  }

  /**
   * Appends a value exactly once, and returns its position. An array is one value.
   *
   * There is no need to await one append before the next. Appends without `ifUnchanged` and `key` that succeed are in
   * the log in the order of the calls. Any other append has no order relative to appends that are still under way.
   *
   * @throws UnknownOutcomeError if the value may be in the log. After any other error, it is not
   */
  append(value: T, options?: AppendOptions): Promise<Position> {
    return this.appendAll([value], options);
  }

  /** Like {@link append}, for 1 to 1,000 values that are written atomically. Returns the position of the first. */
  appendAll(values: Values<T>, options: AppendOptions = {}): Promise<Position> {
    try {
      requireKnown(options, APPEND_OPTIONS);
      return this.#appender.append(encodeAppend(this.#codec, values, options), options.key, options.signal);
    } catch (error) {
      this.#appender.noteFailure();
      return Promise.reject(error instanceof Error ? error : new InvalidRequestError(String(error)));
    }
  }

  /**
   * Resolves once less than 1 MiB of appends wait for their outcomes. A writer that does not await its appends awaits
   * this instead. From 64 MiB on, further appends fail with a `NotSubmittedError`.
   */
  ready(): Promise<void> {
    return this.#appender.ready();
  }

  /**
   * Resolves once every earlier append has its outcome. It never rejects: a failure goes to the append's promise. If
   * nobody handles that promise, the runtime reports an unhandled rejection before this call resolves.
   */
  flush(): Promise<void> {
    return this.#appender.flush();
  }

  /**
   * Returns the end of the log. It lies after every append that was acknowledged to any client before the call, and
   * before every append that is made after the call has resolved.
   *
   * @throws UnavailableError
   */
  async position(options: { readonly signal?: AbortSignal | undefined } = {}): Promise<Position> {
    requireKnown(options, ['signal']);
    return this.#cluster.end({ deadline: this.#cluster.deadline(), signal: options.signal });
  }

  /**
   * Selects up to 16 streams by their exact names, or the whole log if there is no name.
   *
   * @throws InvalidRequestError for a name that no stream has: it is empty, ends in `*` or has a control character
   */
  stream(...names: string[]): Stream<T> {
    const wrong = requireNames(names).find((name) => !isWholeName(name));
    if (wrong !== undefined) {
      throw new InvalidRequestError(`${JSON.stringify(wrong)} is not the name of a stream, since it is empty, ends in *`
        + ' or has a control character; for a prefix, use streamsWithPrefix');
    }
    return this.#select(names);
  }

  /**
   * Selects all streams whose names begin with one of 1 to 16 prefixes. The empty prefix selects every stream.
   *
   * @throws InvalidRequestError if there is no prefix, or if one ends in `*` or has a control character
   */
  streamsWithPrefix(...prefixes: string[]): Stream<T> {
    if (requireNames(prefixes).length === 0 || !prefixes.every((prefix) => prefix === '' || isWholeName(prefix))) {
      throw new InvalidRequestError('streamsWithPrefix needs at least one prefix, and takes each without a * at its end'
        + ' and without control characters');
    }
    return this.#select(prefixes.map((prefix) => `${prefix}*`));
  }

  /**
   * Like {@link stream}, but needs at least one name.
   *
   * @deprecated Use {@link stream}, which takes only exact names too.
   */
  streamNamed(...names: string[]): Stream<T> {
    return this.stream(...requireWholeNames(names, 'streamNamed'));
  }

  #select(patterns: readonly string[]): Stream<T> {
    return new Stream(this.#cluster, this.#appender, this.#queues, this.#codec, patterns);
  }

  /**
   * Returns an aggregate, whose commands decide on kept states, and read only what is new. A state may be of any kind,
   * since it is never copied.
   *
   * @param initial makes a new state for a stream without events
   * @param evolve returns the state after an event. It may change its argument, and should have no other effects
   * @param options `ifErased` takes the place of `initial` for a stream of which any event is erased. Without
   *   it, the commands and reads of such a stream reject with a `LogGoneError`
   */
  aggregateFrom<S>(
    initial: () => S, evolve: (state: S, event: AggregateEvent<T>) => S,
    options: { readonly ifErased?: (() => S) | undefined } = {},
  ): Aggregate<S, T> {
    requireKnown(options, ['ifErased']);
    const { ifErased = initial } = options;
    if ([initial, evolve, ifErased].some((each) => typeof each !== 'function')) {
      throw new InvalidRequestError('aggregateFrom needs functions that make a state, such as () => 0, and a fold');
    }
    return this.#aggregateOf(new Fold(this.#codec, initial, options.ifErased, evolve));
  }

  /**
   * Returns an aggregate whose states are immutable, or are copied by the option `copy`. Commands without keys that
   * wait for one stream share an append, and an event that cannot be folded is not written.
   *
   * @param initial the state of a stream without events
   * @param evolve returns the state after an event, and should have no effects. With `copy` it may change its argument
   * @throws InvalidRequestError without `copy`, if a state is not a primitive, a position, or a frozen array or plain
   *   object of such values. A command or a read rejects likewise if `evolve` returns such a state
   */
  aggregate<S>(initial: S, evolve: (state: S, event: T) => S, options: AggregateOptions<S> = {}): Aggregate<S, T> {
    requireKnown(options, ['ifErased', 'copy']);
    const { ifErased, copy = requireImmutable } = options;
    const maker = (state: S) => () => copy(state);
    const erased = ifErased === undefined ? undefined : maker(copy(ifErased));
    // A state may begin as null, and become an object with the first event.
    const checked = options.copy ? evolve : (state: S, event: T) => requireImmutable(evolve(state, event));
    return this.#aggregateOf(
      new Fold(this.#codec, maker(copy(initial)), erased, (state, { value }) => checked(state, value), copy));
  }

  #aggregateOf<S>(fold: Fold<S, T>): Aggregate<S, T> {
    return new Aggregate({
      appender: this.#appender,
      cluster: this.#cluster,
      queues: this.#queues,
      fold,
      cache: new StateCache<S>((append, key, signal) => this.#appender.append(append, key, signal)),
    });
  }

  /**
   * Returns a page of the streams that have a retained value. It takes into account every append that was acknowledged
   * to any client before the call.
   *
   * @throws InvalidRequestError, UnavailableError
   */
  listStreams(options: ListOptions = {}): Promise<StreamPage> {
    return listStreams(this.#cluster, options);
  }

  /**
   * Erases the values of a stream for good, in all their streams. It needs an operator's token, and resolves once the
   * erasure is in the log. The members remove the bytes afterwards; see {@link awaitErasure}.
   *
   * @param upTo the last value to erase. The default is all that was acknowledged to any client before the call.
   *   Null is refused. So is `undefined`, unless it only holds the place before the options
   * @throws UnknownOutcomeError if the erasure may be in the log. Repeating it with the same `upTo` does no harm
   * @throws AuthError, InvalidRequestError, OtherLogError, UnavailableError
   */
  erase(stream: string, upTo?: Position, options: ErasureOptions = {}): Promise<NewErasure> {
    // A variable without a value must not erase the whole stream.
    return erase(this.#cluster, stream, arguments.length === 2 ? upTo ?? null : upTo, options);
  }

  /**
   * Returns how far the members have got with the erasure at a position.
   *
   * @throws OtherLogError after a restore or a recovery, which may have lost the erasure
   */
  erasure(position: Position, options: ErasureOptions = {}): Promise<Erasure> {
    return erasure(this.#cluster, position, options);
  }

  /**
   * Like {@link erasure}, but resolves only once the erasure is complete.
   *
   * @throws UnavailableError that names the missing members, when the timeout has passed. The erasure goes on
   */
  awaitErasure(position: Position, options: AwaitErasureOptions = {}): Promise<Erasure> {
    return awaitErasure(this.#cluster, position, options);
  }

  /**
   * Returns the consumer of that name.
   *
   * @param streams up to 16 patterns. One that ends in `*` selects all streams with that prefix, and none the whole log
   */
  consumer(name: string, streams: readonly string[] = [], options: ConsumerOptions = {}): Consumer<T> {
    if (!isText(name) || !/^\P{Cc}+$/u.test(name) || new TextEncoder().encode(name).length > 255) {
      throw new InvalidRequestError("a consumer's name must have 1 to 255 bytes of UTF-8, without control characters");
    }
    const calls = new ConsumerCalls(this.#cluster, this.#appender, name, [...requireNames(streams)]);
    return new Consumer(calls, this.#codec, this.#work, options);
  }

  /**
   * Waits for the outcomes of all appends, and closes the connections. Followers and consumers end. A consumer stores
   * the position that it has reached, and is released if its handler returns within 1 s. As with {@link flush}, a
   * failure of an append that nobody handles is reported before the call resolves.
   */
  async close(): Promise<void> {
    await this.#work.close();
    this.#cluster.close();
  }

  /** Closes the log at the end of the block of an `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
