// The token, where the cluster asks for one. It is kept only for this tab, until the tab is closed, and goes into a header: never into
// a URL, and never into a cookie, which the browser would send by itself.

const KEY = 'synod.token';
const form = document.getElementById('access');
const field = document.getElementById('token');
const state = document.getElementById('access-state');
const forget = document.getElementById('forget');
const listeners = [];

export const token = () => sessionStorage.getItem(KEY) ?? '';

/** Is told when another token is used. */
export const onToken = (listener) => listeners.push(listener);

/** Where the service's paths begin. A proxy may have put a prefix before them. */
const root = new URL('..', import.meta.url);

/** As the browser's fetch of a path of the service, with the token; says in the page what is wrong with it. */
export async function call(path, options = {}) {
  const headers = new Headers(options.headers);
  if (token()) headers.set('Authorization', `Bearer ${token()}`);
  const answer = await fetch(new URL(`.${path}`, root), { ...options, headers });
  if (answer.status === 401 || answer.status === 403 || answer.status === 429) {
    const problem = await answer.clone().json().catch(() => ({}));
    tell(String(problem.type ?? '').split(':').pop(), problem.detail);
  } else if (answer.ok && token()) {
    tell('ok');
  }
  return answer;
}

/** Posts to a path. Returns whether that succeeded, the answer's JSON, and what to tell the user if it failed. */
export async function post(path, options) {
  try {
    const answer = await call(path, { method: 'POST', ...options });
    const body = await answer.json().catch(() => ({}));
    return [answer.ok, body, body.detail ?? `status ${answer.status}`];
  } catch (failure) {
    return [false, {}, `this learner does not answer (${failure.message})`];
  }
}

function tell(kind, detail) {
  const said = {
    'no-token': ['bad', 'This cluster asks for a token. Enter one; a reader\'s shows everything, a submitter\'s submits, an operator\'s trims.'],
    'wrong-token': ['bad', 'This token is not known here. Enter another.'],
    'role-too-small': ['warn', `This token does not suffice: ${detail}.`],
    'too-many-tries': ['bad', 'Too many wrong tokens came from here. Wait a second, then enter the right one.'],
    ok: ['', ''],
  }[kind];
  if (!said || (kind === 'ok' && state.className === 'warn')) return;
  form.hidden = kind === 'ok';
  forget.hidden = !token();
  state.className = said[0];
  if (state.textContent !== said[1]) state.textContent = said[1];
}

function use(text) {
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
  if (field.value.trim()) use(field.value.trim());
});
forget.addEventListener('click', () => {
  forget.parentElement.hidePopover();
  use('');
  form.hidden = false;
  field.focus();
});
