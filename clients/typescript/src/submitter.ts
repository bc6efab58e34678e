import { randomHex } from './append.js';
import type { Cluster } from './cluster.js';
import {
  ConflictError, InvalidRequestError, messageOf, NotSubmittedError, OtherLogError, UnavailableError,
  UnknownOutcomeError,
} from './errors.js';
import type { Limits } from './failover.js';
import { Position } from './position.js';
import { Failure, KeyReusedError, LimitError } from './problems.js';
import type { Cancellation } from './signals.js';
import { SubmitSocket } from './submit-socket.js';

/** Gets single appends into the log exactly once, by repeating each under one idempotency key until it is answered. */
export class Submitter {
  /** The service makes `KEYS:NUMBER` the key of each append on the WebSocket. */
  readonly #keys = randomHex(16);
  readonly #sockets = new Map<string, SubmitSocket>();
  #number = 0;

  constructor(private readonly cluster: Cluster) {}

  /**
   * Returns the position of the append's first value.
   *
   * @param append the append's JSON
   * @param key the caller's own key, in place of the one that the append's number gives
   */
  async submit(append: string, key: string | undefined, limits: Limits): Promise<Position> {
    const number = ++this.#number;
    const members = `${key === undefined ? '' : `"key":${JSON.stringify(key)},`}"append":${append}`;
    /** How many copies were sent and not refused. While there is one, the append may be written. */
    let copies = 0;
    /** A refusal that every copy gets. */
    let verdict: unknown;
    const attempt = async (origin: string, cancellation: Cancellation) => {
      const copy = { isSent: false };
      const onSend = () => {
        copy.isSent = true;
        copies++;
      };
      try {
        const { logId, instance, index } = await this.#socketTo(origin).submit(number, members, cancellation, onSend);
        if (logId === undefined) throw new UnknownOutcomeError('the response to the append names no log');
        if (typeof index !== 'number') throw new Failure('lost', 'the append is written, but its index is not known');
        return Position.of(logId, instance, index);
      } catch (error) {
        if (copy.isSent && !(error instanceof Failure && error.kind === 'lost')) copies--;
        if (copy.isSent && holdsForAllCopies(error)) verdict = error;
        throw error;
      }
    };
    try {
      return await this.cluster.call('append', limits, attempt);
    } catch (error) {
      if (error === verdict) throw error;
      if (copies > 0) throw unknownOutcome(error);
      throw error instanceof UnavailableError || error === limits.signal?.reason ? notSubmitted(error) : error;
    }
  }

  #socketTo(origin: string): SubmitSocket {
    let socket = this.#sockets.get(origin);
    if (socket === undefined || socket.hasEnded) {
      socket = new SubmitSocket(this.cluster.transport, `${origin}/ws/submit?keys=${this.#keys}`);
      this.#sockets.set(origin, socket);
    }
    return socket;
  }

  close(): void {
    this.#sockets.forEach((socket) => socket.close('the log is closed'));
  }
}

/** Returns whether a refusal follows from the append and the log alone, and not from the host that refused. */
function holdsForAllCopies(error: unknown): boolean {
  if ([ConflictError, OtherLogError, KeyReusedError].some((type) => error instanceof type)) return true;
  return error instanceof InvalidRequestError && !(error instanceof LimitError);
}

export function unknownOutcome(cause: unknown): UnknownOutcomeError {
  return new UnknownOutcomeError(`the append may be in the log, or may still get there: ${messageOf(cause)}`,
    { cause });
}

export function notSubmitted(cause: unknown): NotSubmittedError {
  return new NotSubmittedError(`the append is not written: ${messageOf(cause)}`, { cause });
}
