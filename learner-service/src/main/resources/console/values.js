// Shows values so that no two look the same: what cannot be seen has a name, and what is long can be opened.

import { link, toStream } from './address.js';
import { ofObject } from './objects.js';

const CHARACTERS_SHOWN = 120;
const utf8 = new TextEncoder();

/** Blanks at the ends, control and format characters, and blanks that are no space; but not those that scripts need within words. */
const UNSEEN = /(^\s+|\s+$|(?![\t\n\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|(?![ \u3000])\p{Zs})/u;
const NAMES = { ' ': '␣', '\t': '⇥', '\n': '↵' };
const nameOf = (character) => NAMES[character] ?? `U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, '0')}`;

export const placeOf = ({ instance, index }) => `${instance}:${index}`;
export const millis = (n) => (n == null ? '–' : `${n < 10 ? n.toFixed(2) : Math.round(n)} ms`);

/** How many bytes a value has. */
export function bytesOf({ value, encoding }) {
  return encoding ? value.length / 4 * 3 - (value.match(/=*$/)[0].length) : utf8.encode(value).length;
}

// Isolated, so that a mark says nothing of the direction of the text around it.
const mark = (text) => element('bdi', 'mark', text);

/** The nodes that show a text. Every second part of it is what the expression found. */
export function marked(text) {
  if (!text) return [mark('empty')];
  return text.split(UNSEEN).map((part, i) => (i % 2 ? mark([...part].map(nameOf).join('')) : part));
}

/** Does not end in half a surrogate pair. */
const beginning = (text) => text.slice(0, CHARACTERS_SHOWN).replace(/[\ud800-\udbff]$/, '');

/** Shows a name or a header's text, isolated from the direction of the text around it. */
export const visible = (text) => element('bdi', '', ...marked(text));

export const streamLink = (name) => link(toStream(name), visible(name));

function element(tag, className, ...content) {
  const made = document.createElement(tag);
  if (className) made.className = className;
  made.append(...content);
  return made;
}

/** The time of day, and the date too where it is not today's. */
export function clock(time) {
  if (!time) return '–';
  const date = new Date(time);
  const hours = { hourCycle: 'h23' };
  return date.toDateString() === new Date().toDateString() ? date.toLocaleTimeString([], hours) : date.toLocaleString([], hours);
}

/** The time that an imported value had before: null if it had none, and undefined for any other value. */
export function originalTime({ headers }) {
  const text = headers?.['synod-time'] ?? '';
  if (text === 'unknown') return null;
  const day = /^\d{4}-\d\d-(\d\d)T\d\d:\d\d:\d\d(\.\d+)?Z$/.exec(text)?.[1];
  return new Date(text).getUTCDate() === Number(day) ? text : undefined;
}

/** The log's time stays in view, because a search by time goes by it. */
function timesOf(value) {
  const original = originalTime(value);
  return original === undefined ? [clock(value.time)] : [clock(original), element('div', 'soft', `imported ${clock(value.time)}`)];
}

function contentOf(value, call) {
  if (value.erased) return [mark('erased')];
  if (call) return [mark('object'), ' ', ...marked(beginning(call))];
  return value.encoding ? [mark('bytes, in base64'), ` ${beginning(value.value)}`] : marked(beginning(value.value));
}

/** A row of the list. */
export function row(value) {
  const opens = { value: placeOf(value) };
  const call = ofObject(value);
  const text = element('td', 'text', ...contentOf(value, call));
  text.dir = 'auto';
  if ((call ?? value.value).length > CHARACTERS_SHOWN) {
    text.append('… ', link(opens, `all ${bytesOf(value).toLocaleString()} bytes`));
  }
  const headers = Object.entries(value.headers ?? {})
    .map(([name, content]) => element('div', '', element('span', 'soft', visible(name), ': '), visible(content)));
  const tr = element('tr', '', element('td', 'place', link(opens, opens.value)),
    element('td', 'time', ...timesOf(value)), element('td', 'streams', ...(value.streams ?? []).map(streamLink)),
    element('td', 'headers', ...headers), text);
  tr.dataset.place = opens.value;
  return tr;
}

/** A row that stands for instances that the list left out. */
export function gap(instances) {
  const td = element('td', 'soft', `${instances.toLocaleString()} instances left out`);
  td.colSpan = 5;
  return element('tr', '', td);
}

/** Whether a value has these words, which are in lower case, in its text, streams or headers, or is named by them. */
export function matches(value, words) {
  const headers = Object.entries(value.headers ?? {})
    .flatMap(([name, text]) => [`${name}: ${text}`, `${name}:${text}`]);
  return [value.session, String(value.instance), placeOf(value)].includes(words)
    || [ofObject(value) ?? value.value, ...value.streams ?? [], ...headers].some((text) => text.toLowerCase().includes(words));
}
