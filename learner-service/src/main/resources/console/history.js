// Reads the log page by page, in both directions. The learner filters by stream, so a page may lie far from the one before it.

import { call } from './access.js';

const PAGE = 50;

/** Turns what was typed into a position that a learner understands. A time without a zone is the browser's. */
export function positionOf(text) {
  const time = /^\d{4}-\d\d-\d\d/.test(text) ? new Date(text.length === 10 ? `${text}T00:00` : text.replace(' ', 'T')) : null;
  return time && !Number.isNaN(time.getTime()) ? time.toISOString() : text;
}

/** The part of a query that names a stream; empty for all values. */
export const streamQuery = (stream) => (stream ? `&stream=${encodeURIComponent(stream)}` : '');

/**
 * Reads the values before a position, or from it on.
 *
 * @return the values, the newest first; the positions at which older and newer ones continue; whether the log's beginning or its end
 *   was reached; whether retention has dropped what came before the beginning; and why the learner has stopped or paused, if it has
 */
export async function readPage(from, backwards, stream, isWanted) {
  const values = [];
  // What is delivered during a long search must not fall between this page and the next newer one.
  const start = from === 'latest' ? (await (await call('/api/values?from=latest')).json()).next ?? from : from;
  let next = start;
  let complete = true;
  for (;;) {
    const answer = await call(`/api/values?limit=${PAGE - values.length}&order=${backwards ? 'newest' : 'oldest'}`
      + `&from=${encodeURIComponent(next)}${streamQuery(stream)}`);
    const page = await answer.json();
    if (!answer.ok) throw new Error(page.detail);
    values.push(...page.values);
    next = page.next;
    complete &&= page.complete;
    const ended = backwards ? next === `${page.firstInstance}:0` : Number(next.split(':')[0]) > page.lastInstance;
    if (ended || values.length >= PAGE || !isWanted()) {
      // The values of an append come in their own order, in whichever direction the log is read.
      values.sort((a, b) => b.instance - a.instance || b.index - a.index);
      const [newest, oldest] = [values[0], values.at(-1)];
      return {
        values,
        older: backwards ? next : oldest ? `${oldest.instance}:${oldest.index}` : next,
        newer: !backwards ? next : newest ? `${newest.instance}:${newest.index + 1}` : start,
        atBeginning: backwards ? ended : from === 'earliest' || !complete,
        atEnd: backwards ? from === 'latest' : ended,
        dropped: page.firstInstance > 1,
        stopped: page.stopped,
        paused: page.paused,
      };
    }
  }
}
