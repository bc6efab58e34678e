// Reads the log page by page, in both directions. The learner filters by stream, so a page may lie far from the one before it.

import { call } from './access.js';
import { noteLog } from './address.js';

const PAGE = 50;
/** How long to wait after a failure that may pass. */
export const RETRY_MILLIS = 1000;

const TIME_OF_DAY = /^([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d))?$/;

/** Returns what to type for a position. One that looks like a time of day needs a # before it. */
export const typedFor = (position) => (TIME_OF_DAY.test(position) ? `#${position}` : position);

/** Turns what was typed into a position that a learner understands. A time without a zone is the browser's. */
export function positionOf(text) {
  if (text.startsWith('#')) return text.slice(1);
  const today = TIME_OF_DAY.exec(text);
  if (today) return new Date(new Date().setHours(today[1], today[2], today[3] ?? 0, 0)).toISOString();
  const time = /^\d{4}-\d\d-\d\d/.test(text) ? new Date(text.length === 10 ? `${text}T00:00` : text.replace(' ', 'T')) : null;
  return time && !Number.isNaN(time.getTime()) ? time.toISOString() : text;
}

/** Makes a query of the parameters that are not empty. */
export const queryOf = (parameters) => Object.entries(parameters).filter(([, value]) => value !== '')
  .map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&');

/** A read that failed. Its message is for the user. The status is 0 if the learner did not answer. */
class ReadFailure extends Error {
  constructor(status, problem) {
    const lead = { 409: 'This address is of another log', 410: 'Retention has dropped this' }[status] ?? 'Not read';
    super(`${lead}: ${problem.detail ?? (status ? `status ${status}` : 'the learner does not answer')}.`);
    this.status = status;
    this.problem = problem;
    /** Whether the same read may succeed later, without the user's help. */
    this.mayPass = status === 0 || status === 429 || status > 500;
  }
}

/** Returns the JSON that the learner answers, in which logId is empty while it knows no log. Throws a ReadFailure. */
export async function read(path, parameters, signal) {
  const answer = await call(`${path}?${queryOf(parameters)}`, { signal }).catch(() => null);
  const body = await answer?.json().catch(() => null);
  signal.throwIfAborted();
  if (!answer?.ok || !body) throw new ReadFailure(answer && !answer.ok ? answer.status : 0, body ?? {});
  return { ...body, logId: noteLog(body.logId) };
}

/** The problems of a learner that cannot confirm that it has all that was acknowledged. */
const UNCONFIRMED = /:(no-quorum|not-delivered|stopped)$/;

/**
 * Reads all that was acknowledged, or else what the learner has, since the console is wanted most in an outage. In that case the
 * answer's doubt is a sentence for the user.
 *
 * @param doubt that of an earlier answer, which spares this read the wait for a quorum
 */
export async function readOrLocal(path, parameters, signal, doubt) {
  if (doubt) return { ...await read(path, { ...parameters, linearizable: false }, signal), doubt };
  try {
    return await read(path, parameters, signal);
  } catch (failure) {
    if (!UNCONFIRMED.test(failure.problem?.type)) throw failure;
    return readOrLocal(path, parameters, signal, `This learner may lack the latest values: ${failure.problem.detail}.`);
  }
}

/**
 * Reads the values before a position, or from it on.
 *
 * @return the values, the newest first; the positions at which older and newer ones continue; whether the log's beginning or its end
 *   was reached; whether retention has dropped what came before the beginning; why the learner has stopped or paused, if it has;
 *   and the doubt of readOrLocal
 */
export async function readPage(from, backwards, { stream, log }, signal, size = PAGE) {
  const values = [];
  // What is delivered during a long search must not fall between this page and the next newer one.
  let page = from === 'latest' ? await readOrLocal('/api/values', { from, log }, signal) : null;
  const start = page?.next ?? from;
  let next = start;
  let complete = true;
  for (;;) {
    page = await readOrLocal('/api/values',
      { limit: size - values.length, order: backwards ? 'newest' : 'oldest', from: next, stream, log }, signal, page?.doubt);
    values.push(...page.values);
    next = page.next;
    complete &&= page.complete;
    const ended = backwards ? next === `${page.firstInstance}:0` : Number(next.split(':')[0]) > page.lastInstance;
    if (ended || values.length >= size) {
      // The values of an append come in their own order, in whichever direction the log is read.
      values.sort((a, b) => b.instance - a.instance || b.index - a.index);
      const [newest, oldest] = [values[0], values.at(-1)];
      return {
        values,
        logId: page.logId,
        older: backwards ? next : oldest ? `${oldest.instance}:${oldest.index}` : next,
        newer: !backwards ? next : newest ? `${newest.instance}:${newest.index + 1}` : start,
        atBeginning: backwards ? ended : from === 'earliest' || !complete,
        atEnd: backwards ? from === 'latest' : ended,
        dropped: stream ? !complete : page.firstInstance > 1,
        stopped: page.stopped,
        paused: page.paused,
        doubt: page.doubt,
      };
    }
  }
}
