// The value that the address names, in whole: its streams, its headers, and its text.

import { address, fragmentOf, go, onReread } from './address.js';
import { onToken } from './access.js';
import { readOrLocal, RETRY_MILLIS } from './history.js';
import { formatted } from './json.js';
import { ofObject } from './objects.js';
import { bytesOf, marked, originalTime, placeOf, streamLink, visible } from './values.js';

const $ = (id) => document.getElementById(id);
/** The position and the log of the open value. */
let opened = { value: '', log: '' };
let stored = '';
let pretty = null;
/** Gets the focus back when the pane closes. */
let opener = null;
/** Ends the read of a value that is no longer wanted. */
let turn = new AbortController();

/** Opens the value that an address names, or closes the pane. The log's page must be visible, to take the focus. */
export function showValue(parts) {
  const { value = '', log = '' } = parts ?? {};
  if (value === opened.value && log === opened.log) return;
  const hadFocus = $('whole').contains(document.activeElement);
  if (value && !hadFocus) opener = document.activeElement;
  opened = { value, log };
  $('whole').hidden = !value;
  if (value) $('whole-title').focus();
  else if (hadFocus) opener?.focus();
  load();
}

async function load() {
  turn.abort();
  turn = new AbortController();
  const { signal } = turn;
  const { value: place, log } = opened;
  tell('');
  if (!place) return;
  $('whole-title').textContent = `Value ${place}`;
  if (!/^[1-9]\d*:(0|[1-9]\d*)$/.test(place)) {
    tell('This is not the position of a value. A position looks like 42:7.');
    return;
  }
  tell('Reading…');
  try {
    const page = await readOrLocal('/api/values', { from: place, limit: 1, log }, signal);
    const value = page.values.find((found) => placeOf(found) === place);
    if (value) {
      show(value);
    } else if (Number(place.split(':')[0]) > page.lastInstance) {
      tell(`This learner has not delivered ${place} yet. Its log ends with instance ${page.lastInstance}.`);
      setTimeout(() => signal.aborted || load(), RETRY_MILLIS);
    } else {
      tell(`The log has no value at ${place}.`);
    }
  } catch (failure) {
    if (signal.aborted) return;
    tell(failure.message);
    if (failure.mayPass) setTimeout(() => signal.aborted || load(), RETRY_MILLIS);
  }
}

function tell(text) {
  $('whole-about').textContent = text;
  $('whole-body').hidden = true;
  stored = '';
  pretty = null;
  ['whole-streams', 'whole-headers', 'whole-value'].forEach((id) => $(id).replaceChildren());
}

function show(value) {
  const call = ofObject(value);
  const form = call ? ' of a replicated object or a set of locks' : ' that are not text, in base64';
  const size = `${bytesOf(value).toLocaleString()} bytes${value.encoding ? form : ''}`;
  tell(`${value.erased ? 'This value was erased, with its headers. ' : ''}Number ${value.number} of session `
    + `${value.session}${value.erased ? '' : `, ${size}`}${value.time ? `, at ${value.time}` : ''}.`
    + (originalTime(value) ? ` It was imported, and happened at ${originalTime(value)}.` : ''));
  $('whole-copy').hidden = $('whole-value').hidden = Boolean(value.erased);
  $('whole-streams').replaceChildren(...(value.streams ?? []).map(streamLink));
  const headers = Object.entries(value.headers ?? {});
  $('whole-headers').replaceChildren(...headers.flatMap((header) => header.map((text, i) => {
    const element = document.createElement(i ? 'dd' : 'dt');
    element.append(visible(text));
    return element;
  })));
  stored = value.value;
  pretty = value.encoding ? call : formatted(stored);
  $('whole-stored').hidden = pretty === null;
  $('whole-copied').textContent = '';
  $('whole-body').hidden = false;
  showText(false);
}

function showText(asStored) {
  $('whole-stored').setAttribute('aria-pressed', asStored);
  $('whole-value').dir = pretty === null ? 'auto' : 'ltr';
  // A large value may have more parts than a call takes arguments.
  const parts = document.createDocumentFragment();
  marked(asStored ? stored : pretty ?? stored).forEach((part) => parts.append(part));
  $('whole-value').replaceChildren(parts);
}

// Browsers have navigator.clipboard only on pages that came by TLS or from this machine.
function copy(text, selected) {
  const exact = (event) => {
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
  };
  getSelection().selectAllChildren(selected);
  document.addEventListener('copy', exact, { once: true });
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', exact);
  $('whole-copied').textContent = copied ? 'Copied.' : 'The browser did not copy it.';
}

$('whole-copy').addEventListener('click', () => copy(stored, $('whole-value')));
$('whole-share').addEventListener('click', () => {
  const { stream, value, log } = address();
  copy(new URL(fragmentOf({ stream, value, log }), location.href).href, $('whole-title'));
});
$('whole-stored').addEventListener('click', () => showText($('whole-stored').getAttribute('aria-pressed') !== 'true'));
$('whole-close').addEventListener('click', () => go({ value: '' }));
onToken(load);
onReread(load);
