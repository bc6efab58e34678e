// The token, where the cluster asks for one. It is kept only for this tab, until the tab is closed, and goes into a header: never into
// a URL, and never into a cookie, which the browser would send by itself.

const KEY = 'synod.token';
const form = document.getElementById('access');
const field = document.getElementById('token');
const state = document.getElementById('access-state');
const forget = document.getElementById('forget');
const listeners = [];

/** Why the last token was dropped; it stays in view until another token is entered. */
let refusal = '';

export const token = () => sessionStorage.getItem(KEY) ?? '';

/** Is told when another token is used. */
export const onToken = (listener) => listeners.push(listener);

/** Where the service's paths begin. A proxy may have put a prefix before them. */
const root = new URL('..', import.meta.url);

/** As the browser's fetch of a path of the service, with the token; says in the page what is wrong with it. */
export async function call(path, options = {}) {
  const headers = new Headers(options.headers);
  const sent = token();
  if (sent) headers.set('Authorization', `Bearer ${sent}`);
  const answer = await fetch(new URL(`.${path}`, root), { ...options, headers });
  if (sent !== token()) return answer;
  if (answer.status === 401 || answer.status === 403 || answer.status === 429) {
    const problem = await answer.clone().json().catch(() => ({}));
    const kind = String(problem.type ?? '').split(':').pop();
    // Asking on with a refused token would only use up the tries of this address.
    if (sent && sent === token() && (answer.status === 401 || kind === 'too-many-tries')) drop(kind, problem.detail);
    else tell(kind, problem.detail);
  } else if (answer.ok && token()) {
    tell('ok');
  }
  return answer;
}

/**
 * Posts to a path. Returns whether that succeeded, the answer's JSON, what to tell the user if it failed, and whether the request
 * may have taken effect all the same.
 */
export async function post(path, options) {
  try {
    const answer = await call(path, { method: 'POST', ...options });
    const body = await answer.json().catch(() => null);
    // Only a problem of the service itself says that nothing was done. A proxy may answer anything.
    const isUnknown = answer.ok ? !body : answer.status === 504 || (answer.status >= 500 && !body?.type);
    return [answer.ok && !isUnknown, body ?? {}, body?.detail ?? `status ${answer.status}`, isUnknown];
  } catch (failure) {
    return [false, {}, `this learner does not answer (${failure.message})`, true];
  }
}

function tell(kind, detail) {
  const said = {
    'no-token': ['bad', refusal
      || 'This cluster asks for a token. Enter one; a reader\'s shows everything, a submitter\'s submits, an operator\'s trims.'],
    'role-too-small': ['warn', `This token does not suffice: ${detail}.`],
    ok: ['', ''],
  }[kind];
  if (!said || (kind === 'ok' && state.className === 'warn')) return;
  form.hidden = kind === 'ok';
  forget.hidden = !token();
  state.className = said[0];
  if (state.textContent !== said[1]) state.textContent = said[1];
}

function drop(kind, detail) {
  use('');
  refusal = ['wrong-token', 'too-many-tries'].includes(kind)
    ? 'This token is not known here. It may be mistyped, or withdrawn. Enter another.'
    : `This token was refused: ${detail ?? 'the service gives no reason'}. Enter another.`;
  tell('no-token');
}

function use(text) {
  refusal = '';
  if (text) sessionStorage.setItem(KEY, text);
  else sessionStorage.removeItem(KEY);
  field.value = '';
  state.className = '';
  state.textContent = text ? 'Trying it…' : 'Forgotten.';
  forget.hidden = !text;
  listeners.forEach((listener) => listener());
}

form.addEventListener('submit', (event) => {
  event.preventDefault();
  // A token that was copied from a chat or a document often comes with quotes or invisible characters around it.
  const text = field.value.replace(/^[\s\p{Cf}"'`\u2018-\u201f]+|[\s\p{Cf}"'`\u2018-\u201f]+$/gu, '');
  if (/^[!-~]+$/.test(text)) {
    use(text);
  } else if (field.value) {
    refusal = 'A token has only letters, digits and signs of ASCII, and no blanks. Copy it again.';
    field.value = '';
    tell('no-token');
  }
});
forget.addEventListener('click', () => {
  forget.parentElement.hidePopover();
  use('');
  form.hidden = false;
  field.focus();
});
