import { type EncodedAppend, requireKey } from './append.js';
import { loopTime, yieldIfBlocked } from './clock.js';
import type { Cluster } from './cluster.js';
import { InvalidRequestError, NotSubmittedError, UnavailableError } from './errors.js';
import { Position } from './position.js';
import { GrantError } from './problems.js';
import { onAbort, pause } from './signals.js';
import { notSubmitted, Submitter, unknownOutcome } from './submitter.js';

/** The service's limit for one append. */
const BATCH_VALUES_MAX = 1000;
/** A character has at most three bytes, so a batch stays within the default limit of a megabyte. */
const BATCH_CHARS_MAX = 256 << 10;
/** Singles that are under way together share the rounds of the cluster, as the values of a batch do. */
const SINGLES_UNDER_WAY_MAX = 1000;
/** What a waiting call takes besides its JSON. */
const CALL_BYTES = 256;
/** A few batches. More waiting calls would outlive young collections, which costs half as much CPU again. */
const READY_BYTES = 1 << 20;
const WAITING_BYTES_MAX = 64 << 20;

interface Call {
  readonly number: number;
  readonly append: EncodedAppend;
  readonly key: string | undefined;
  readonly signal: AbortSignal | undefined;
  readonly deadline: number;
  /** What must have ended before the call is sent. */
  readonly hold: Promise<unknown> | undefined;
  state: 'waiting' | 'sent' | 'aborted';
  forget: (() => void) | undefined;
  resolve(position: Position): void;
  reject(error: unknown): void;
}

/**
 * Queues the appends of one connection.
 *
 * Plain appends, which have neither a condition nor a key, are joined into batches. A batch is one atomic append with
 * one key, so a fast writer does not push other writers' keys out of the cluster's bounded table. Only one batch is
 * under way at a time: a service may refuse one frame and take the next, which would break the order of the calls.
 *
 * Every other append is a single. It can fail or be repeated by itself, so it has a frame of its own, and many singles
 * are under way at once.
 */
export class Appender {
  readonly #submitter: Submitter;
  readonly #plain = new Queue();
  readonly #singles = new Queue();
  #hasBatchUnderWay = false;
  #singlesUnderWay = 0;
  #bytes = 0;
  #room: { promise: Promise<void>; resolve(): void } | undefined;
  #closing: Promise<void> | undefined;
  #hold: Promise<unknown> | undefined;
  /** Present from a failure until the next turn of the event loop. */
  #reported: Promise<unknown> | undefined;
  #calls = 0;
  #pending = 0;
  readonly #flushes = new Set<{ readonly upTo: number; left: number; resolve(): void }>();

  /** @param onBusy called when an append is the only one without an outcome */
  constructor(private readonly cluster: Cluster, private readonly onBusy: () => void) {
    this.#submitter = new Submitter(cluster);
  }

  /** Queues an append. It throws at once if it does not take the append. */
  append(append: EncodedAppend, key: string | undefined, signal: AbortSignal | undefined): Promise<Position> {
    if (this.isClosing) throw new InvalidRequestError('the log is closed');
    if (key !== undefined) requireKey(key);
    if (signal?.aborted) throw notSubmitted(signal.reason);
    if (this.#bytes >= WAITING_BYTES_MAX) {
      throw new NotSubmittedError('the append is not written: 64 MiB of appends are waiting; await ready() first');
    }
    this.#bytes += bytesOf(append);
    if (++this.#pending === 1) this.onBusy();
    return new Promise((resolve, reject) => {
      const deadline = this.cluster.deadline();
      const call: Call = {
        number: ++this.#calls, append, key, signal, deadline, hold: this.#hold, state: 'waiting', forget: undefined,
        resolve, reject,
      };
      if (signal !== undefined) {
        call.forget = onAbort(signal, () => {
          reject(call.state === 'sent' ? unknownOutcome(signal.reason) : notSubmitted(signal.reason));
          this.noteFailure();
          call.state = 'aborted';
        });
      }
      if (key !== undefined || append.conditions !== '') {
        this.#singles.push(call);
        this.#sendSingles();
      } else {
        this.#plain.push(call);
        if (!this.#hasBatchUnderWay) void this.#sendBatches();
      }
    });
  }

  /** Sends the appends that are called from now on only after some work has ended, in whichever way. */
  holdUntil(work: Promise<unknown>): void {
    const hold = this.#hold = Promise.allSettled([this.#hold, work]).then(() => {
      if (this.#hold === hold) this.#hold = undefined;
    });
  }

  /**
   * Makes `flush` and `close` last until the runtime has reported a rejection that nobody handles. Node does that only
   * between two turns of its event loop, so a program that exits right after those calls would hide the failure.
   */
  noteFailure(): void {
    this.#reported ??= pause(0, undefined).then(() => this.#reported = undefined);
  }

  get isClosing(): boolean {
    return this.#closing !== undefined;
  }

  ready(): Promise<void> {
    if (this.#bytes < READY_BYTES) return yieldIfBlocked();
    if (this.#room === undefined) {
      let resolve = (): void => undefined;
      const promise = new Promise<void>((done) => resolve = done);
      this.#room = { promise, resolve };
    }
    return this.#room.promise;
  }

  /** How many appends have no outcome. */
  get pending(): number {
    return this.#pending;
  }

  /** Waits for the outcomes of the appends so far. */
  async flush(): Promise<void> {
    if (this.#pending > 0) {
      await new Promise<void>((resolve) => this.#flushes.add({ upTo: this.#calls, left: this.#pending, resolve }));
    }
    await this.#reported;
  }

  /** Takes no more appends, and waits for the outcomes of the others. */
  close(): Promise<void> {
    return this.#closing ??= this.flush().then(() => this.#submitter.close());
  }

  async #sendBatches(): Promise<void> {
    this.#hasBatchUnderWay = true;
    // The calls that the application makes in one go share the first batch.
    await Promise.resolve();
    while (this.#plain.first !== undefined) await this.#send(this.#takeBatch());
    this.#hasBatchUnderWay = false;
  }

  #takeBatch(): Call[] {
    const batch: Call[] = [];
    let values = 0;
    let chars = 0;
    for (let call = this.#plain.first; call !== undefined; call = this.#plain.first) {
      values += call.append.count;
      chars += call.append.values.length;
      if (batch.length > 0 && (values > BATCH_VALUES_MAX || chars > BATCH_CHARS_MAX)) break;
      batch.push(call);
      this.#plain.dropFirst();
    }
    return batch;
  }

  #sendSingles(): void {
    for (let call = this.#singles.first; call && this.#singlesUnderWay < SINGLES_UNDER_WAY_MAX;
      call = this.#singles.first) {
      this.#singles.dropFirst();
      this.#singlesUnderWay++;
      void this.#send([call]).then(() => {
        this.#singlesUnderWay--;
        this.#sendSingles();
      });
    }
  }

  /** Sends calls as one append, and settles them. */
  async #send(taken: readonly Call[]): Promise<void> {
    // The hold of a call includes those of all earlier calls.
    const hold = taken.at(-1)?.hold;
    if (hold !== undefined) await hold;
    const now = loopTime();
    const calls = taken.filter((call) => this.#begin(call, now));
    const first = calls[0];
    if (first === undefined) return;
    const append = `{"values":[${calls.map((call) => call.append.values).join()}]${first.append.conditions}}`;
    // No call fails before its own deadline, and a call that shares a batch cannot end that batch.
    const { deadline } = calls.at(-1) ?? first;
    const limits = { deadline, signal: calls.length === 1 ? first.signal : undefined };
    if (calls.length === 1) first.forget?.();
    try {
      const { log, instance, index } = await this.#submitter.submit(append, first.key, limits);
      let next = index;
      for (const call of calls) {
        call.resolve(Position.of(log, instance, next));
        next += call.append.count;
        this.#release(call);
      }
    } catch (error) {
      if ((error instanceof InvalidRequestError || error instanceof GrantError) && calls.length > 1) {
        // One wrong, forbidden or oversized append must not fail its neighbours.
        for (const call of calls) if (call.state === 'sent') call.state = 'waiting';
        await this.#send(calls.slice(0, calls.length >> 1));
        await this.#send(calls.slice(calls.length >> 1));
        return;
      }
      this.noteFailure();
      for (const call of calls) {
        call.reject(error);
        this.#release(call);
      }
    }
  }

  /** Returns whether a call is still to be sent, and ends it otherwise. */
  #begin(call: Call, now: number): boolean {
    if (call.state === 'waiting' && now < call.deadline) {
      call.state = 'sent';
      return true;
    }
    call.reject(notSubmitted(new UnavailableError('earlier calls had no outcome until the timeout')));
    this.noteFailure();
    this.#release(call);
    return false;
  }

  #release(call: Call): void {
    call.forget?.();
    this.#bytes -= bytesOf(call.append);
    if (this.#bytes < READY_BYTES) {
      this.#room?.resolve();
      this.#room = undefined;
    }
    this.#pending--;
    for (const flush of this.#flushes) {
      if (call.number > flush.upTo || --flush.left > 0) continue;
      this.#flushes.delete(flush);
      flush.resolve();
    }
  }
}

function bytesOf(append: EncodedAppend): number {
  return CALL_BYTES + append.values.length + append.conditions.length;
}

/** A queue whose operations take constant time, which `Array.shift` does not on a long array. */
class Queue {
  #newest: Call[] = [];
  #oldest: Call[] = [];

  get first(): Call | undefined {
    if (this.#oldest.length === 0) [this.#oldest, this.#newest] = [this.#newest.reverse(), this.#oldest];
    return this.#oldest.at(-1);
  }

  /** Drops the call that `first` has returned. */
  dropFirst(): void {
    this.#oldest.pop();
  }

  push(call: Call): void {
    this.#newest.push(call);
  }
}
