import {
  AuthError, ConflictError, InvalidRequestError, LogGoneError, OtherLogError, SynodError, UnavailableError,
} from './errors.js';
import { Position } from './position.js';
import type { HttpResponse } from './transport.js';

/**
 * Why one host did not serve a call that another host might serve.
 *
 * - `absent`: the host has no such call, as a learner has no `/ws/submit`.
 * - `untrusted`: the host's certificate is not trusted.
 * - `unreachable`: there was no connection, so nothing was sent.
 * - `no-websocket`: a handshake was answered as a plain request.
 * - `busy`: the host answered that it cannot serve the call now.
 * - `gone`: the host has dropped the part of the log that a read needs.
 * - `lost`: the request may have taken effect. No other kind has had an effect.
 */
export type FailureKind = 'absent' | 'untrusted' | 'unreachable' | 'no-websocket' | 'busy' | 'gone' | 'lost';

export class Failure extends Error {
  constructor(readonly kind: FailureKind, message: string) {
    super(message);
  }
}

/** A call exceeds a limit that another host, or the same host at another time, may judge differently. */
export class LimitError extends InvalidRequestError {}

/** The idempotency key stands for other values, which are in the log or under way. */
export class KeyReusedError extends InvalidRequestError {}

/** A claim is refused, because another owner's lease lasts. */
export class OwnedError extends SynodError {}

/** A renewal, a read or a move does not have the consumer's epoch. */
export class FencedError extends ConflictError {}

/** The token is refused, or its supplier has given none. Asking the supplier again may help. */
export class TokenError extends AuthError {}

/** The token is valid, but its role or its prefixes do not allow the call. */
export class GrantError extends AuthError {}

/** All hosts have answered that they have no such call. */
export class NoSuchServiceError extends InvalidRequestError {}

/** All hosts are behind proxies that do not pass WebSockets on. */
export class NoWebSocketError extends UnavailableError {}

/** The members that a problem document shares with a refusal on `/ws/submit`. */
export interface Problem {
  readonly detail?: string;
  readonly logId?: string;
  readonly fenced?: boolean;
  /** Another learner may have the part of the log that this one lacks. */
  readonly elsewhere?: boolean;
  /** No learner has the damaged part of the log. */
  readonly lost?: boolean;
  readonly conflicts?: readonly {
    stream?: string;
    consumer?: string;
    unchangedSince?: string;
    from?: string | null;
    actual: string | null;
  }[];
}

/** Returns the error for a problem. A SynodError ends the call; after a Failure, the call goes to another host. */
export function errorOfProblem(type: string, problem: Problem): SynodError | Failure {
  const message = problem.detail ?? type;
  switch (type) {
    case 'conflict':
      return conflictOf(message, problem);
    case 'fenced':
      return new FencedError(message, []);
    case 'owned':
      return new OwnedError(message);
    case 'gone':
      return problem.elsewhere ? new Failure('busy', message) : new LogGoneError(message);
    case 'damaged':
      return problem.lost ? new LogGoneError(message) : new Failure('busy', message);
    case 'other-log':
      return new OtherLogError(message);
    case 'no-token': case 'wrong-token': case 'too-many-tries':
      return new TokenError(message);
    case 'role-too-small':
      return new GrantError(message);
    case 'foreign-origin': case 'foreign-host':
      return new AuthError(message);
    case 'too-large': case 'too-many-consumers': case 'not-upgraded':
      return new LimitError(message);
    case 'key-of-another-value':
      return new KeyReusedError(message);
    case 'bad-request': case 'bad-idempotency-key':
      return new InvalidRequestError(message);
    case 'not-found': case 'method-not-allowed': case 'no-store':
      return new Failure('absent', message);
    case 'overloaded': case 'not-submitted': case 'no-quorum': case 'stopped': case 'doubted': case 'unavailable':
    case 'not-delivered': case 'no-room': case 'wrong-ticket':
      return new Failure('busy', message);
    default:
      return new Failure('lost', message);
  }
}

function conflictOf(message: string, { logId = '', conflicts = [], fenced }: Problem): ConflictError {
  const positionOf = (place: string | null | undefined) => place ? Position.parse(`${logId}/${place}`) : undefined;
  return new (fenced ? FencedError : ConflictError)(message, conflicts.map((conflict) => ({
    kind: conflict.stream === undefined ? 'consumer' : 'stream',
    name: conflict.stream ?? conflict.consumer ?? '',
    expected: positionOf(conflict.unchangedSince ?? conflict.from),
    actual: positionOf(conflict.actual),
  })));
}

/** Returns the error for an answer that is no success. Such an answer may also come from a proxy. */
export function errorOfAnswer({ status, body }: HttpResponse): SynodError | Failure {
  const problem = parseObject(body) as (Problem & { type?: unknown }) | undefined;
  const type = /^urn:synod:problem:(.+)/.exec(String(problem?.type))?.[1];
  if (problem !== undefined && type !== undefined) return errorOfProblem(type, problem);
  if (body.includes('requires TLS')) return new Failure('unreachable', 'the host requires TLS; use synods://');
  const message = `the response has the status ${status}, and does not come from Synod`;
  if (status === 413) return new LimitError(`the request is too large for a proxy: ${message}`);
  if (status === 401) return new TokenError(message);
  return status === 403 ? new AuthError(message) : new Failure('lost', message);
}

/** Returns the error for a handshake that has got a plain answer. */
export function errorOfHandshake(answer: HttpResponse): SynodError | Failure {
  const error = errorOfAnswer(answer);
  const isUnexplained = error instanceof InvalidRequestError || (error instanceof Failure && error.kind === 'lost');
  if (!isUnexplained || ![400, 426, 501].includes(answer.status)) return error;
  return new Failure('no-websocket', 'it opens no WebSocket; a proxy must use HTTP/1.1, and pass on the headers Upgrade'
    + ` and Connection: ${error.message}`);
}

/** Each answer that the client asks for has one of these members. The JSON of a proxy's fallback has none. */
const OWN_MEMBERS = ['logId', 'instance', 'ticket'];

/** Returns the JSON object of a successful answer, and throws for any other answer. */
export function bodyOf(answer: HttpResponse): object {
  const body = answer.status === 200 || answer.status === 201 ? parseObject(answer.body) : undefined;
  if (body === undefined || !OWN_MEMBERS.some((name) => name in body)) throw errorOfAnswer(answer);
  return body;
}

export function parseObject(text: string): object | undefined {
  try {
    const parsed: unknown = JSON.parse(text);
    return typeof parsed === 'object' && parsed !== null ? parsed : undefined;
  } catch {
    return undefined;
  }
}
