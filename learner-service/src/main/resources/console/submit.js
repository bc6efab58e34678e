// Submits a value to the stream in the page's field, or to no stream while that field is empty.

import { onToken, post } from './access.js';
import { address, go, link, onAddress, toStream } from './address.js';
import { queryOf } from './history.js';
import { listStreams } from './stream-list.js';
import { millis, placeOf } from './values.js';

const ANSWER_MILLIS = 30000;
const $ = (id) => document.getElementById(id);
let hasService = true;
let isOtherLog = false;
let openStream = '';
/** The last submission. Its key is used again until the user edits the value, so that no repeat writes twice. */
let last = null;

/** Returns the stream in the field. Blanks at its ends are slips, unless the open stream's name has them. */
export function typedStream() {
  const { value } = $('streams');
  return value === address()?.stream ? value : value.trim();
}

// Browsers have crypto.randomUUID only on pages that came by TLS or from this machine.
const newKey = () => `console-${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;

function update() {
  const stream = typedStream();
  const obstacle = (!hasService && 'No client-service is configured here (paxos.learner.client-services).')
    || (isOtherLog && 'This address is of another log.')
    || (stream.endsWith('*') && 'Open a single stream to submit a value.');
  $('value').placeholder = obstacle || (stream ? `A value to submit to ${stream}` : 'A value to submit, in no stream');
  $('submit').querySelector('button').disabled = Boolean(obstacle);
  $('submit').title = obstacle || '';
}

/** Says whether the learner has a service that takes values. */
export function setService(has) {
  hasService = has;
  update();
}

/** Says whether the address is of another log, whose stream of the same name may be a different one. */
export function setOtherLog(is) {
  isOtherLog = is;
  update();
}

function tell(kind, ...content) {
  $('submitted').className = kind;
  $('submitted').replaceChildren(...content);
}

$('submit').addEventListener('submit', async (event) => {
  event.preventDefault();
  const start = performance.now();
  const target = typedStream();
  const body = $('value').value;
  if (last?.target !== target || last.body !== body) last = { target, body, key: newKey() };
  const own = last;
  if (own.isOnItsWay) return;
  if (target !== openStream) go(toStream(target));
  own.isOnItsWay = true;
  tell('', 'On its way…');
  const [ok, place, problem, isUnknown] = await post(`/api/values?${queryOf({ stream: target })}`,
    { body, headers: { 'Idempotency-Key': own.key }, signal: AbortSignal.timeout(ANSWER_MILLIS) });
  own.isOnItsWay = false;
  if (!ok) {
    own.isUnknown ||= isUnknown;
    tell(own.isUnknown ? 'warn' : 'bad', own.isUnknown
      ? `The outcome is unknown (${problem}). Submit it again unchanged: it is written only once.` : problem);
    return;
  }
  own.isUnknown = false;
  const where = place.index == null ? `${place.instance}:?`
    : link({ stream: target, value: placeOf(place) }, placeOf(place));
  tell('good', 'Decided at ', where,
    own.isDecided ? ' already. Type the value again to write it again.' : ` after ${millis(performance.now() - start)}.`);
  own.isDecided = true;
  if (address()?.stream === target) $('value').select();
  if (target) listStreams();
});

$('value').addEventListener('input', () => {
  if (last?.isDecided) last = null;
});
$('streams').addEventListener('input', update);
onToken(() => tell(''));
onAddress((parts) => {
  if (!parts) return;
  if (parts.stream !== openStream) {
    tell('');
    $('streams').value = parts.stream;
  }
  openStream = parts.stream;
  update();
});
