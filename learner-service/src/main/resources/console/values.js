// Shows values so that no two look the same: what cannot be seen has a name, and what is long can be opened and copied.

const CHARACTERS_SHOWN = 120;
const $ = (id) => document.getElementById(id);
const utf8 = new TextEncoder();

/** Blanks at the ends, control and format characters, and blanks that are no space; but not those that scripts need within words. */
const UNSEEN = /(^\s+|\s+$|(?![\t\n\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]|(?![ \u3000])\p{Zs})/u;
const NAMES = { ' ': '␣', '\t': '⇥', '\n': '↵' };
const nameOf = (character) => NAMES[character] ?? `U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, '0')}`;

/** How many bytes a value has. */
export function bytesOf({ value, encoding }) {
  return encoding ? value.length / 4 * 3 - (value.match(/=*$/)[0].length) : utf8.encode(value).length;
}

// Isolated, so that a mark says nothing of the direction of the text around it.
function mark(text) {
  const element = document.createElement('bdi');
  element.className = 'mark';
  element.textContent = text;
  return element;
}

/** The nodes that show a value, or its beginning. */
function shown({ value, encoding }) {
  if (!value) return [mark('empty')];
  // Not half a surrogate pair.
  const text = value.slice(0, CHARACTERS_SHOWN).replace(/[\ud800-\udbff]$/, '');
  if (encoding) return [mark('bytes, in base64'), ` ${text}`];
  // Every second part is what the expression found.
  return text.split(UNSEEN).map((part, i) => (i % 2 ? mark([...part].map(nameOf).join('')) : part));
}

/** The time of day, and the date too where it is not today's. */
export function clock(time) {
  if (!time) return '–';
  const date = new Date(time);
  const hours = { hourCycle: 'h23' };
  return date.toDateString() === new Date().toDateString() ? date.toLocaleTimeString([], hours) : date.toLocaleString([], hours);
}

/** A row of the list. */
export function row(value) {
  const tr = document.createElement('tr');
  const cells = [open(value, `${value.instance}:${value.index}`), clock(value.time)].map((content) => {
    const td = document.createElement('td');
    td.append(content);
    return td;
  });
  const last = document.createElement('td');
  last.dir = 'auto';
  last.append(...shown(value));
  if (value.value.length > CHARACTERS_SHOWN) {
    last.append('… ', open(value, `all ${bytesOf(value).toLocaleString()} bytes`));
  }
  if (value.streams) {
    const streams = document.createElement('div');
    streams.className = 'streams';
    streams.append(...value.streams.map((name) => {
      const element = document.createElement('bdi');
      element.append(...shown({ value: name }));
      return element;
    }));
    last.append(streams);
  }
  tr.append(...cells, last);
  return tr;
}

/** A row that stands for instances that the list left out. */
export function gap(instances) {
  const tr = document.createElement('tr');
  tr.className = 'gap';
  tr.append(...['', '', `${instances.toLocaleString()} instances left out`].map((text) => {
    const td = document.createElement('td');
    td.textContent = text;
    return td;
  }));
  return tr;
}

function open(value, text) {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'link';
  button.textContent = text;
  button.addEventListener('click', () => {
    $('whole-title').textContent = `Value ${value.instance}:${value.index}`;
    $('whole-about').textContent = `Number ${value.number} of session ${value.session}, ${bytesOf(value).toLocaleString()} bytes`
      + `${value.encoding ? ' that are not text, in base64' : ''}${value.time ? `, at ${value.time}` : ''}.`;
    const labels = [...(value.streams ?? []).map((name) => `stream ${JSON.stringify(name)}`),
      ...Object.entries(value.headers ?? {}).map(([name, text]) => `header ${JSON.stringify(name)}: ${JSON.stringify(text)}`)];
    $('whole-labels').textContent = labels.join('\n');
    $('whole-labels').hidden = !labels.length;
    $('whole-value').textContent = value.value;
    $('whole-copied').textContent = '';
    $('whole').showModal();
  });
  return button;
}

// Browsers have navigator.clipboard only on pages that came by TLS or from this machine.
$('whole-copy').addEventListener('click', () => {
  const exact = (event) => {
    event.clipboardData.setData('text/plain', $('whole-value').textContent);
    event.preventDefault();
  };
  getSelection().selectAllChildren($('whole-value'));
  document.addEventListener('copy', exact, { once: true });
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', exact);
  $('whole-copied').textContent = copied ? 'Copied.' : 'The browser did not copy it.';
});
