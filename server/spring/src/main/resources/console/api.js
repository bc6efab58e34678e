// Shows openapi.json: every call with its parameters, answers and examples.

// A proxy may have put a prefix before the service's paths.
const here = new URL('..', import.meta.url).href.replace(/\/$/, '');
const make = (tag, text, ...children) => {
  const element = document.createElement(tag);
  if (text) element.textContent = text;
  element.append(...children);
  return element;
};
const example = (content) => {
  const [type, media] = Object.entries(content ?? {})[0] ?? [];
  return media?.example === undefined ? '' : `${type}\n${JSON.stringify(media.example, null, 1)}`;
};

function rows(heads, lines) {
  const table = make('table');
  table.append(make('tr', '', ...heads.map((head) => make('th', head))));
  for (const cells of lines) {
    table.append(make('tr', '', ...cells.map((cell) => make('td', '', cell))));
  }
  const scroll = make('div', '', table);
  scroll.className = 'scroll';
  return scroll;
}

const idOf = (path, method) => `${method}${path.replace(/\W+/g, '-').replace(/-$/, '')}`;

function link(href, text) {
  const element = make('a', text);
  element.href = href;
  return element;
}

/** A line for each call, which leads to it. */
function index(calls) {
  const list = make('ul', '', ...calls.map(([path, method, call]) => make('li', '',
    link(`#${idOf(path, method)}`, `${method.toUpperCase()} ${path}`), ` ${call.summary}`)));
  const nav = make('nav', '', list);
  nav.id = 'index';
  nav.setAttribute('aria-label', 'Calls');
  return nav;
}

function show([path, method, call]) {
  const parts = [make('h2', '', link(`#${idOf(path, method)}`, `${method.toUpperCase()} ${path}`)), make('p', `${call.summary}. At: ${call.tags.join(', ')}.`)];
  if (call['x-role']) parts.push(make('p', `Where tokens are in force: role ${call['x-role']}.`));
  if (call.description) parts.push(make('p', call.description));
  if (call.parameters) {
    parts.push(rows(['parameter', 'meaning'], call.parameters.map((p) => [make('code', p.name), p.description])));
  }
  if (call['x-curl']) {
    parts.push(make('pre', call['x-curl'].replaceAll('{learner}', here).replaceAll('{client}', here)));
  }
  parts.push(rows(['status', 'means'], Object.entries(call.responses).map(([status, answer]) => [
    make('code', status), make('div', answer.description, example(answer.content) && make('pre', example(answer.content)))])));
  parts.push(make('p', '', link('#index', 'All calls')));
  const article = make('article', '', ...parts);
  article.id = idOf(path, method);
  return article;
}

const document_ = await (await fetch(`${here}/openapi.json`)).json();
const calls = Object.entries(document_.paths)
  .flatMap(([path, methods]) => Object.entries(methods).map(([method, call]) => [path, method, call]));
document.getElementById('calls').replaceChildren(make('p', document_.info.description), index(calls), ...calls.map(show));
// What the address names was not there when the browser looked for it.
document.getElementById(location.hash.slice(1))?.scrollIntoView();
// Learners have a console, client-services have none.
document.getElementById('back').hidden = !(await fetch(`${here}/console/index.html`, { method: 'HEAD' })).ok;
