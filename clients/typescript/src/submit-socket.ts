import { AuthError, InvalidRequestError } from './errors.js';
import { HEDGE_MILLIS } from './failover.js';
import { errorOfProblem, Failure, GrantError, LimitError, parseObject, type Problem } from './problems.js';
import type { Cancellation } from './signals.js';
import type { Socket, Transport } from './transport.js';

/** Where the first value of an append is. The index is null if the service did not learn it in time. */
export interface Place {
  readonly instance: number;
  readonly index: number | null;
  readonly logId?: string | undefined;
}

interface Outcome extends Problem, Partial<Omit<Place, 'logId'>> {
  readonly number: number;
  readonly count: number;
  readonly problem?: string;
}

interface Sent {
  readonly chars: number;
  resolve(place: Place): void;
  reject(error: Error): void;
}

const FRAME_NOT_UNDERSTOOD = 1007;
const FRAME_TOO_LONG = 1009;
/** Every service takes a frame of this length. */
const FRAME_CHARS_SAFE = 64 << 10;

/** One connection to `/ws/submit`. It matches outcomes to the appends under way, and is not used again once ended. */
export class SubmitSocket {
  readonly #sent = new Map<number, Sent>();
  readonly #ended = new AbortController();
  readonly #socket: Promise<Socket>;
  #heardAt = -Infinity;
  /** How many appends have not given up on the handshake. */
  #waiting = 0;

  constructor(transport: Transport, url: string) {
    this.#socket = transport.open(url, {
      message: (text) => this.#onMessage(text),
      closed: (code, reason) => this.#onClosed(code, reason),
    }, this.#ended.signal).catch((error: unknown) => {
      // A token that may not open the WebSocket may make no append, so splitting a batch would not help.
      if (error instanceof GrantError) throw new AuthError(error.message);
      // The handshake is the same for all appends, so the fault lies with this host, or with a proxy in front of it.
      throw error instanceof InvalidRequestError ? new Failure('unreachable', error.message) : error;
    });
    this.#socket.catch(() => this.#ended.abort());
  }

  get hasEnded(): boolean {
    return this.#ended.signal.aborted;
  }

  /**
   * Sends an append under a number, and returns its outcome.
   *
   * @param members the JSON of the frame's other members
   * @param onSend called just before the append leaves, and so may be written
   */
  async submit(number: number, members: string, cancellation: Cancellation, onSend: () => void): Promise<Place> {
    const since = performance.now();
    let isWaiting = true;
    this.#waiting++;
    cancellation.onCancel = () => {
      // An unanswered handshake would keep Node running.
      if (isWaiting && --this.#waiting === 0) this.close('no answer');
      isWaiting = false;
      this.#sent.get(number)?.reject(new Failure('lost', 'no answer'));
      this.#sent.delete(number);
      if (this.#heardAt < since && performance.now() - since >= HEDGE_MILLIS) this.close('no answer');
    };
    try {
      const socket = await this.#socket;
      isWaiting = false;
      if (cancellation.isCancelled || this.hasEnded) throw new Failure('unreachable', 'the WebSocket has ended');
      onSend();
      return await new Promise((resolve, reject) => {
        this.#sent.set(number, { chars: members.length, resolve, reject });
        socket.send(`{"number":${number},${members}}`);
      });
    } finally {
      cancellation.onCancel = undefined;
    }
  }

  #onMessage(text: string): void {
    this.#heardAt = performance.now();
    const { outcomes } = (parseObject(text) ?? {}) as { outcomes?: Outcome[] };
    if (!Array.isArray(outcomes)) {
      this.close('the WebSocket sent something other than outcomes');
      return;
    }
    for (const outcome of outcomes) {
      const { number, count, instance, index, logId, problem } = outcome;
      // The service joins the outcomes of appends whose numbers and first indexes follow each other.
      for (let at = 0; at < count; at++) {
        const sent = this.#sent.get(number + at);
        this.#sent.delete(number + at);
        if (instance === undefined) sent?.reject(errorOfProblem(problem ?? 'unknown', outcome));
        else sent?.resolve({ instance, index: typeof index === 'number' ? index + at : null, logId });
      }
    }
  }

  #onClosed(code: number, reason: string): void {
    if (code === FRAME_TOO_LONG) {
      // The service does not say which frame was too long, but the longest one certainly is.
      const [longest] = [...this.#sent.values()].sort((a, b) => b.chars - a.chars);
      if (longest !== undefined && longest.chars > FRAME_CHARS_SAFE) {
        longest.reject(new LimitError(`the append is too large (paxos.limits.value-bytes-max): ${reason}`));
      }
    }
    if (code === FRAME_NOT_UNDERSTOOD) {
      // The service has answered all frames before the one that it refuses.
      const [oldest] = this.#sent.values();
      oldest?.reject(new LimitError(`the service refuses the append, and may be older than this client: ${reason}`));
    }
    this.close(`the WebSocket was closed with ${code} ${reason}`.trim());
  }

  close(why: string): void {
    this.#ended.abort();
    this.#socket.then((socket) => socket.close(), () => undefined);
    this.#sent.forEach((sent) => sent.reject(new Failure('lost', why)));
    this.#sent.clear();
  }
}
