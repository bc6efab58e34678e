// The names of the streams, one page at a time, so that the page is as quick with many streams as with few.

import { onToken } from './access.js';
import { address, go, link, onAddress, onReread, toStream } from './address.js';
import { readOrLocal, RETRY_MILLIS } from './history.js';
import { clock, visible } from './values.js';

const PAGE = 100;
const TYPING_MILLIS = 200;
const $ = (id) => document.getElementById(id);
/** The prefix and the start of the page that is listed; null while the log's page is hidden. */
let listed = null;
let next = null;
/** The learner lists only forwards, so this maps the start of each page to the start of the page before it. */
const earlier = new Map();
let typing = 0;
/** Ends the read of a page that is no longer wanted. */
let turn = new AbortController();

function follow(parts) {
  if (parts?.prefix !== listed?.prefix || parts?.after !== listed?.after) {
    if (parts?.prefix !== listed?.prefix) earlier.clear();
    clearTimeout(typing);
    listed = parts && { prefix: parts.prefix, after: parts.after };
    $('prefix').value = parts?.prefix ?? '';
    $('names').replaceChildren();
    next = null;
    listStreams();
  }
  markOpen();
}

/** Reads the present page of the list again. */
export async function listStreams() {
  turn.abort();
  turn = new AbortController();
  const { signal } = turn;
  if (!listed) return;
  const { prefix, after } = listed;
  if (!$('names').children.length) $('names-state').textContent = 'Reading…';
  try {
    let page = { streams: [], next: after };
    // A page may be empty where retention has dropped many streams.
    do page = await readOrLocal('/api/streams', { prefix, after: page.next, limit: PAGE }, signal, page.doubt);
    while (!page.streams.length && page.next);
    next = page.next;
    if (next) earlier.set(next, after);
    $('names').replaceChildren(...page.streams.map(item));
    const none = after ? 'No more streams are here.' : prefix ? 'No stream begins so.' : 'No value has a stream yet.';
    $('names-state').textContent = [page.doubt ?? (!page.streams.length && none),
      !page.complete && 'Retention has dropped values. A stream that has none left is not listed.'].filter(Boolean).join(' ');
    markOpen();
  } catch (failure) {
    if (signal.aborted) return;
    next = null;
    $('names').replaceChildren();
    $('names-state').textContent = failure.message;
    if (failure.mayPass) setTimeout(() => signal.aborted || listStreams(), RETRY_MILLIS);
  }
  $('names-first').disabled = !after;
  $('names-previous').disabled = !earlier.has(after);
  $('names-next').disabled = !next;
}

function item({ name, position, time }) {
  const last = document.createElement('small');
  last.textContent = time ? `${position} · ${clock(time)}` : position;
  const element = document.createElement('li');
  element.append(link(toStream(name), visible(name), last));
  element.firstChild.dataset.stream = name;
  return element;
}

function markOpen() {
  const open = address()?.stream;
  for (const element of document.querySelectorAll('#stream-list a')) {
    element.setAttribute('aria-current', element.dataset.stream === open);
  }
}

function narrow() {
  clearTimeout(typing);
  // Each letter would otherwise be a step of the browser's history.
  if ($('prefix').value !== listed.prefix) go({ prefix: $('prefix').value, after: '' }, listed.prefix !== '');
  else listStreams();
}

$('all').append(link(toStream(''), 'The whole log'));
$('all').firstChild.dataset.stream = '';
$('prefix').addEventListener('input', () => {
  clearTimeout(typing);
  typing = setTimeout(narrow, TYPING_MILLIS);
});
$('names-form').addEventListener('submit', (event) => {
  event.preventDefault();
  narrow();
});
$('names-first').addEventListener('click', () => go({ after: '' }));
$('names-previous').addEventListener('click', () => go({ after: earlier.get(listed.after) ?? '' }));
$('names-next').addEventListener('click', () => next && go({ after: next }));
onToken(listStreams);
onReread(listStreams);
onAddress(follow);
