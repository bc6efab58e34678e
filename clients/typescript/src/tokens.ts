import { alarm, loopTime } from './clock.js';
import { AuthError, InvalidRequestError, messageOf, UnavailableError } from './errors.js';
import { isError } from './identity.js';
import { TokenError } from './problems.js';

/** Returns a token that is valid now, without `Bearer`. Blanks and line breaks around the token are ignored. */
export type TokenSupplier = () => string | PromiseLike<string>;

const SUPPLY_MILLIS_MAX = 10_000;
/** New connections share an answer of this age. */
const FRESH_MILLIS = 1000;
/** In an outage of the provider, the rest between two questions to the supplier doubles up to the limit. */
const REST_MILLIS_MIN = 250;
const REST_MILLIS_MAX = 5000;
/** A supplier may be a little late with its next token, which is not worth a warning. */
const QUIET_QUESTIONS = 3;
const WARNING_MILLIS = 60_000;
const JWT = /^eyJ[\w=-]+\.[\w=-]+\.[\w=-]+$/;

/** The token that requests carry. It is fixed, or comes from a supplier, whose answer all waiting calls share. */
export class Tokens {
  readonly #supplier: TokenSupplier | undefined;
  readonly #supplyMillis: number;
  #token: string | undefined;
  #suppliedAt = -Infinity;
  #askedAt = -Infinity;
  #pending: Promise<void> | undefined;
  #cancelAlarm: (() => void) | undefined;
  #wasAccepted = false;
  /** How often the supplier was asked since a host last accepted a token. */
  #questions = 0;
  #restsUntil = -Infinity;
  /** Why the last question brought no token. */
  #failure: unknown;
  #warnedAt = -Infinity;

  /** @param timeout that of calls. The supplier gets half of it, so that its silence is not blamed on the hosts */
  constructor(fixed?: string, supplier?: TokenSupplier, timeout = Infinity) {
    if (supplier !== undefined && typeof supplier !== 'function') {
      throw new InvalidRequestError('tokens must be a function; a fixed token belongs in the connection string');
    }
    if (supplier !== undefined && fixed !== undefined) {
      throw new InvalidRequestError('the connection string has a token, and tokens supplies others; give only one');
    }
    this.#token = fixed;
    this.#supplier = supplier;
    this.#supplyMillis = Math.min(SUPPLY_MILLIS_MAX, timeout / 2);
  }

  get isSupplied(): boolean {
    return this.#supplier !== undefined;
  }

  /** Returns the header with the latest token; undefined if there is no token. */
  authorization(): Record<string, string> | undefined {
    return this.#token === undefined ? undefined : { Authorization: `Bearer ${this.#token}` };
  }

  /** Asks the supplier, unless it has given a token after that time of `performance.now()`. */
  async renew(after: number): Promise<void> {
    if (this.#supplier === undefined || this.#suppliedAt > after) return;
    await (this.#pending ??= this.#ask(this.#supplier));
  }

  /**
   * A WebSocket ends with its token, so it begins with a new one. If the supplier fails, the last token may still be
   * valid. If a host refuses that token, the call asks the supplier again, and reports its failure.
   */
  async renewForSocket(): Promise<void> {
    // While no host serves, one question is enough. Providers limit and bill their tokens.
    if (this.#questions > 0 || performance.now() - this.#askedAt < FRESH_MILLIS) return;
    await this.renew(Infinity).catch(() => undefined);
  }

  onAccepted(): void {
    this.#wasAccepted = true;
    this.#questions = 0;
    this.#restsUntil = -Infinity;
  }

  /**
   * Returns the outage that an error stands for, and warns of it; undefined if it is none. A supplier that has worked
   * shows an outage by failing or by a stale JWT. Any other token is refused because an operator has withdrawn it.
   */
  outageOf(error: unknown): UnavailableError | undefined {
    const isStale = error instanceof TokenError && JWT.test(this.#token ?? '');
    const hasFailed = this.#failure !== undefined && (error === this.#failure || error instanceof TokenError);
    if (!this.#wasAccepted || !(isStale || hasFailed)) return undefined;
    const cause = this.#failure ?? error;
    const message = `there is no valid token: ${messageOf(cause)}`;
    if ((hasFailed || this.#questions > QUIET_QUESTIONS) && performance.now() - this.#warnedAt >= WARNING_MILLIS) {
      this.#warnedAt = performance.now();
      console.warn('%s', `Synod's client keeps trying, since ${message}`);
    }
    return new UnavailableError(message, { cause });
  }

  /** Returns how long a call must wait in an outage before it calls {@link renew} with the same argument. */
  restMillis(after: number): number {
    return this.#suppliedAt > after ? 0 : this.#restsUntil - performance.now();
  }

  close(): void {
    this.#cancelAlarm?.();
  }

  async #ask(supplier: TokenSupplier): Promise<void> {
    const silence = new Promise<never>((_, reject) => {
      this.#cancelAlarm = alarm(loopTime() + this.#supplyMillis, () => {
        reject(new AuthError(`the supplier of tokens has not answered within ${this.#supplyMillis} ms`));
      });
    });
    try {
      this.#token = await Promise.race([tokenOf(supplier), silence]);
      this.#suppliedAt = performance.now();
      this.#failure = undefined;
    } catch (error) {
      this.#failure = error;
      throw error;
    } finally {
      this.#cancelAlarm?.();
      this.#askedAt = performance.now();
      this.#restsUntil = this.#askedAt + Math.min(REST_MILLIS_MAX, REST_MILLIS_MIN * 2 ** this.#questions++);
      this.#pending = undefined;
    }
  }
}

async function tokenOf(supplier: TokenSupplier): Promise<string> {
  let given: unknown;
  try {
    given = await supplier();
  } catch (thrown) {
    throw new TokenError(
      `the supplier of tokens has thrown ${kindOf(thrown)}; its message is left out, since it may quote a secret`);
  }
  if (typeof given !== 'string') {
    throw new TokenError(`the supplier of tokens must return a string, not ${given === null ? 'null' : typeof given}`);
  }
  const token = given.trim();
  if (!/^[!-~]+$/.test(token)) {
    throw new TokenError("the supplier of tokens must return printable ASCII without blanks, and without 'Bearer'");
  }
  return token;
}

/** Names an error, and its code if that is one like `ENOENT`. `fetch` has such a code in its error's cause. */
function kindOf(thrown: unknown): string {
  if (!isError(thrown)) return typeof thrown;
  const { code } = (thrown.cause ?? thrown) as { code?: unknown };
  return typeof code === 'string' && /^[A-Z_]+$/.test(code) ? `${thrown.name} (${code})` : thrown.name;
}
