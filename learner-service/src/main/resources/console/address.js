// What the console shows stands in the fragment of its URL, such as #log?stream=booking-17&value=42:7&log=ID.
// A fragment needs nothing of a proxy, and a page that moves between fragments keeps its token and its plots.

/** These parts mean something only in one log, so an address that has any of them also names its log. */
const OF_A_LOG = ['stream', 'from', 'before', 'value'];
const PARTS = [...OF_A_LOG, 'prefix', 'after', 'log'];
const listeners = [];
const rereaders = [];
let servedLog = '';

/** Returns the parts of the present address, with an empty text for each that it lacks; null on the cluster's page. */
export function address() {
  const found = /^#log(?:\?(.*))?$/s.exec(location.hash);
  if (!found) return null;
  const given = new URLSearchParams(found[1]);
  return Object.fromEntries(PARTS.map((part) => [part, given.get(part) ?? '']));
}

/** Notes which log the learner serves, and returns its id. The id is empty while the learner knows no log. */
export function noteLog(id) {
  servedLog = /^0*$/.test(id ?? '') ? '' : id;
  return servedLog;
}

/** Returns the fragment for these parts. Unless they name a log, they are of the log that the learner serves. */
export function fragmentOf(parts) {
  const whole = { ...parts, log: OF_A_LOG.some((part) => parts[part]) && (parts.log || servedLog) };
  const query = new URLSearchParams(PARTS.filter((part) => whole[part]).map((part) => [part, whole[part]]));
  return `#log?${query}`.replaceAll('%3A', ':').replace(/\?$/, '');
}

/** Calls the listener with the present address, and again whenever the address changes. */
export function onAddress(listener) {
  listeners.push(listener);
  listener(address());
}

const announce = () => listeners.forEach((listener) => listener(address()));

/** Shows a fragment. With `replace`, it takes the place of the present entry in the browser's history. */
export function visit(fragment, replace = false) {
  history[replace || fragment === location.hash ? 'replaceState' : 'pushState'](null, '', fragment);
  announce();
}

/** Changes some parts of the address, and keeps the others. */
export function go(changes, replace = false) {
  const present = address() ?? {};
  // What the user chooses is of the served log, and must not be mixed with positions of another log.
  const leavesLog = present.log && servedLog && present.log !== servedLog && OF_A_LOG.some((part) => changes[part]);
  const cleared = leavesLog ? { from: '', before: '', value: '', log: '' } : {};
  visit(fragmentOf({ ...present, ...cleared, ...changes }), replace);
}

/** Is told when what the page shows must be read again, although the address may be the same. */
export const onReread = (listener) => rereaders.push(listener);

/** Has the rows and the open value read again, so that none stays that was erased meanwhile. */
export const reread = () => rereaders.forEach((listener) => listener());

/** Returns the changes that open the newest values of a stream, or of the whole log for an empty name. */
export const toStream = (stream) => ({ stream, from: '', before: '', value: '' });

/** Makes a link. A click keeps the rest of the page; the link's own address, which may be copied, is short. */
export function link(changes, ...content) {
  const element = document.createElement('a');
  element.href = fragmentOf({ stream: address()?.stream, ...changes });
  element.append(...content);
  element.addEventListener('click', (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    const before = address()?.stream;
    go(changes);
    if (changes.stream === before && !changes.value) reread();
  });
  return element;
}

addEventListener('popstate', announce);
