// Submits a value to the stream that is open, or to no stream while the whole log is open.

import { post } from './access.js';
import { address, link, onAddress } from './address.js';
import { queryOf } from './history.js';
import { listStreams } from './stream-list.js';
import { millis, placeOf } from './values.js';

const $ = (id) => document.getElementById(id);
let hasService = true;
let isOtherLog = false;
let stream = '';

function update() {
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
  const target = stream;
  tell('', 'On its way…');
  const [ok, place, problem] = await post(`/api/values?${queryOf({ stream: target })}`, { body: $('value').value });
  if (!ok) {
    tell('bad', problem);
    return;
  }
  const where = place.index == null ? `${place.instance}:?`
    : link({ stream: target, value: placeOf(place) }, placeOf(place));
  tell('good', 'Decided at ', where, ` after ${millis(performance.now() - start)}.`);
  if (address()?.stream === target) $('value').select();
  if (target) listStreams();
});

onAddress((parts) => {
  if (!parts) return;
  if (parts.stream !== stream) tell('');
  ({ stream } = parts);
  update();
});
