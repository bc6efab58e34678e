import { isText, requireKnown } from './append.js';
import type { Cluster } from './cluster.js';
import { InvalidRequestError, OtherLogError, UnavailableError, UnknownOutcomeError } from './errors.js';
import { Position } from './position.js';
import { bodyOf, Failure } from './problems.js';
import { pause } from './signals.js';

export interface ErasureOptions {
  /** Makes the call reject with the signal's reason. It does not withdraw an erasure. */
  readonly signal?: AbortSignal | undefined;
}

export interface AwaitErasureOptions extends ErasureOptions {
  /** For how many milliseconds to wait; `Infinity` is allowed. The default is the connection's timeout. */
  readonly timeout?: number | undefined;
}

/** How far the members have got with an erasure and with all erasures before it. */
export interface Erasure {
  /** Where the erasure is in the log. */
  readonly position: Position;
  /** Whether every member has removed the bytes from its memory and its files. */
  readonly isComplete: boolean;
  /** The members that have not said so yet, such as `acceptor 2`. */
  readonly missing: readonly string[];
}

export interface NewErasure extends Erasure {
  /** False if the learner retains no value of the stream, as after a typing error; undefined if it could not tell. */
  readonly found: boolean | undefined;
}

interface RawErasure {
  readonly instance: number;
  readonly logId: string;
  readonly complete: boolean;
  readonly missing: string[];
  readonly found?: boolean | null;
}

/** No instance has so many values. */
const LAST_INDEX = 999_999_999;
const POLL_MILLIS = 250;

export async function erase(
  cluster: Cluster, stream: string, upTo: Position | null | undefined, options: ErasureOptions,
): Promise<NewErasure> {
  requireKnown(options, ['signal']);
  if (!isText(stream) || stream === '' || stream.endsWith('*')) {
    throw new InvalidRequestError('an erasure needs the whole name of a stream, and no prefix');
  }
  if (upTo === null) {
    throw new InvalidRequestError('upTo has no value; give a Position, or leave it out to erase the whole stream');
  }
  if (upTo !== undefined) requirePosition(upTo, 'upTo');
  const limits = { deadline: cluster.deadline(), signal: options.signal };
  // Every attempt names the same place. Otherwise a host that hangs with one would erase newer values when it wakes.
  const last = upTo ?? await cluster.call('read', limits, async (origin, { signal: abort }) => {
    const { log, instance } = await cluster.readIndex(origin, abort);
    if (instance === 0) throw new Failure('busy', 'the log has not begun yet');
    return Position.of(log, instance, LAST_INDEX);
  });
  const headers = { 'Content-Type': 'application/json' };
  const body = JSON.stringify({ stream, upTo: last.place, logId: last.log });
  try {
    const raw = await cluster.call('read', limits, async (origin, { signal }) => bodyOf(
      await cluster.transport.request({ method: 'POST', url: `${origin}/api/erasures`, headers, body, signal }),
    ) as RawErasure);
    return { ...erasureOf(raw), found: raw.found ?? undefined };
  } catch (cause) {
    if (!(cause instanceof UnavailableError)) throw cause;
    throw new UnknownOutcomeError(`the erasure may be in the log, or may still get there: ${cause.message}`, { cause });
  }
}

export async function erasure(cluster: Cluster, position: Position, options: ErasureOptions): Promise<Erasure> {
  requireKnown(options, ['signal']);
  requirePosition(position, 'position');
  const limits = { deadline: cluster.deadline(), signal: options.signal };
  return cluster.call('read', limits, async (origin, { signal: abort }) => {
    // A host that is cut off would call the others missing for ever.
    const point = await cluster.readIndex(origin, abort);
    if (point.log !== position.log) {
      throw new OtherLogError(`the erasure at ${position.toString()} is not of the present log; erase again`);
    }
    // A balancer that takes turns may give the next request to that very host each time, so ask a second time.
    let best: RawErasure | undefined;
    for (let asked = 0; asked < 2 && !best?.complete; asked++) {
      const raw = await cluster.get<RawErasure>(origin, `/api/erasures/${position.instance}`, abort);
      if (raw.logId === point.log && raw.missing.length < (best?.missing.length ?? Infinity)) best = raw;
    }
    if (best === undefined) throw new Failure('busy', 'the log is changing');
    return erasureOf(best);
  });
}

export async function awaitErasure(
  cluster: Cluster, position: Position, options: AwaitErasureOptions,
): Promise<Erasure> {
  requireKnown(options, ['timeout', 'signal']);
  const { timeout = cluster.timeout, signal } = options;
  if (!(timeout >= 0)) throw new InvalidRequestError(`timeout is ${timeout}; it must be 0 or more milliseconds`);
  const deadline = performance.now() + timeout;
  for (;;) {
    try {
      const state = await erasure(cluster, position, { signal });
      if (state.isComplete) return state;
      throw new UnavailableError(`the erasure at ${position.toString()} still waits for ${state.missing.join(', ')}`);
    } catch (error) {
      if (!(error instanceof UnavailableError) || performance.now() >= deadline) throw error;
    }
    await pause(POLL_MILLIS, signal);
  }
}

function requirePosition(given: unknown, name: string): void {
  if (!(given instanceof Position)) throw new InvalidRequestError(`${name} must be a Position`);
}

function erasureOf({ logId, instance, complete, missing }: RawErasure): Erasure {
  return { position: Position.of(logId, instance, 0), isComplete: complete, missing };
}
