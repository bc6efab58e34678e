import { call, onToken, post, token } from './access.js';
import { address, go, onAddress, reread, visit } from './address.js';
import { Plots } from './plots.js';
import { Stream } from './stream.js';
import { setService } from './submit.js';
import { showValue } from './value-pane.js';
import { clock, millis, visible } from './values.js';

const LOOK_MILLIS = 1000;
const $ = (id) => document.getElementById(id);
const count = (n) => (n == null ? '–' : Math.round(n).toLocaleString());
const words = (text) => String(text ?? '–').toLowerCase().replaceAll('_', ' ');
const size = (n) => (n >= 2 ** 30 ? `${(n / 2 ** 30).toFixed(1)} GB` : `${count(n / 2 ** 20)} MB`);
const age = (n) => (n >= 1728e5 ? `${count(n / 864e5)} days` : n >= 72e5 ? `${count(n / 36e5)} hours` : `${count(n / 1e3)} s`);
const ballot = (b) => (b && b.round ? `${b.round}.${b.proposerId}` : '–');

/** Returns the members that have, or should have, a role. A replica has all three. */
const withRole = (cluster, role) => cluster.members.filter((m) => m.kind === role || (m.kind === 'replica' && role !== 'client'))
  .map((m) => ({ ...m, role: m.view?.roles?.[role] }));

let last = null;
let silentSince = null;
let title = 'Synod';
const plots = new Plots();
const stream = new Stream();

function showPage(parts) {
  document.body.classList.toggle('log', Boolean(parts));
  $('log-page').hidden = !parts;
  $('cluster-page').hidden = Boolean(parts);
  $('to-log').setAttribute('aria-current', parts ? 'page' : 'false');
  $('to-cluster').setAttribute('aria-current', parts ? 'false' : 'page');
  // The link leads back to where the user left the log.
  if (parts) $('to-log').hash = location.hash;
  showTitle();
}

function showTitle() {
  const parts = address();
  document.title = parts ? `${[parts.stream || 'Log', parts.value].join(' ').trim()} · ${title}` : title;
}

/** Removes all that the cluster has told, which would otherwise pass for the present. */
function clear(headline) {
  title = `${headline} Synod`;
  showTitle();
  if (!last) return;
  last = null;
  plots.clear();
  document.querySelectorAll('.figures dd').forEach((figure) => tell(figure.id, '', '–'));
  for (const element of document.querySelectorAll('.members table')) {
    element.tBodies[0]?.replaceChildren();
    element.parentElement.hidden = true;
  }
  ['name', 'as', 'self', 'state-text'].forEach((id) => $(id).replaceChildren());
  reread();
}

async function look() {
  const sent = token();
  try {
    const answer = await call('/api/cluster', { signal: AbortSignal.timeout(4000) });
    if (answer.status === 401 || answer.status === 403 || (sent && !token())) {
      silentSince = null;
      clear('A token is needed.');
      verdict('waiting', 'A token is needed.', answer.ok ? '' : (await answer.json()).detail);
      return;
    }
    if (!answer.ok) throw new Error(`status ${answer.status}`);
    const cluster = await answer.json();
    silentSince = null;
    show(cluster, performance.now());
  } catch (failure) {
    silentSince ??= new Date();
    clear('No answer.');
    verdict('bad', 'This learner does not answer.',
      `Since ${silentSince.toLocaleTimeString()} (${failure.message}).`);
  }
}

function verdict(kind, title, text) {
  const element = $('verdict');
  const [strong, span] = [element.querySelector('strong'), element.querySelector('span')];
  element.className = `verdict ${kind}`;
  if (strong.textContent !== title) strong.textContent = title;
  if (span.textContent !== text) span.textContent = text;
}

function show(cluster, now) {
  const self = cluster.members.find((m) => m.self);
  const learner = self?.view?.roles?.learner;
  const leader = withRole(cluster, 'proposer').find((p) => p.node === cluster.leader);
  const { decideMillis: decide, clientMillis: client } = cluster;
  verdict(cluster.verdict.level, cluster.verdict.title, cluster.verdict.text);
  title = `${cluster.verdict.title} Synod ${cluster.name}`;
  showTitle();
  $('name').textContent = `cluster ${cluster.name}`;
  $('as').textContent = `, as ${cluster.self} sees it`;
  $('self').textContent = `This is ${cluster.self} at ${self?.address ?? location.host}. Membership ${cluster.membership}: `
    + `${cluster.phase1} acceptors promise, ${cluster.phase2} accept.`;
  const seconds = last ? (now - last.now) / 1000 : null;
  const rate = (of) => (seconds && learner && last.learner ? Math.max(0, of(learner) - of(last.learner)) / seconds : null);
  const instances = rate((l) => l.counters.instancesDelivered);
  const values = rate((l) => l.counters.valuesDelivered);
  $('leader').textContent = leader ? leader.node : 'none';
  $('ballot').textContent = leader ? leader.role.ballot.round : '–';
  $('instances').textContent = count(instances);
  $('values').textContent = count(values);
  $('decide').textContent = millis(decide);
  $('latency').textContent = millis(client);
  $('flight').textContent = leader ? count(leader.role.inFlightInstances) : '–';
  $('subscribers').textContent = `${count(cluster.subscribers)} of ${count(cluster.subscribersMax)}`;
  const { copies } = cluster;
  tell('copies', !copies || copies.count >= copies.wanted ? '' : copies.count ? 'warn' : 'bad',
    !copies ? '–' : copies.uncounted ? `at least ${copies.count}` : `${copies.count} of ${copies.wanted}`);
  const stored = withRole(cluster, 'acceptor').map((a) => a.role?.storedInstances).filter((n) => n != null);
  const lags = withRole(cluster, 'learner').map((l) => l.lag).filter((n) => n != null);
  plots.add(Math.round(Date.now() / 1000), {
    values, instances, decide, client,
    stored: stored.length ? Math.max(...stored) : null, lacking: lags.length ? Math.max(...lags) : null,
  });
  tables(cluster);
  consumers(self?.view?.log);
  doable(cluster, learner);
  last = { now, learner };
}

const acceptorRemark = (role) => (role.status === 'VOTING' ? role.diskNearlyFull && ['warn', 'Its disk is nearly full.'] : ['bad', role.reason]);

function tables(cluster) {
  const alone = (role) => withRole(cluster, role).filter((m) => m.kind !== 'replica');
  const replicas = withRole(cluster, 'learner').filter((m) => m.kind === 'replica');
  table('replicas', ['', 'proposer', 'acceptor', 'learner', 'delivered up to', 'lacks', 'stored'], replicas, (r) => {
    const { proposer, acceptor, learner } = r.view.roles;
    return {
      lead: proposer.state === 'LEADER',
      cells: [r.node, words(proposer.state), words(acceptor.status), words(learner.state), count(learner.delivered),
        r.behind ? ['warn', count(r.lag)] : count(r.lag), count(acceptor.storedInstances)],
      remark: acceptorRemark(acceptor) || (learner.detail && ['bad', learner.detail]),
    };
  });
  table('proposers', ['', 'state', 'ballot', 'in flight', 'queued', 'refused'], alone('proposer'), (p) => ({
    lead: p.role.state === 'LEADER',
    cells: [p.node, words(p.role.state), ballot(p.role.ballot), count(p.role.inFlightInstances), count(p.role.queuedValues),
      count(p.role.counters.rejections)],
  }));
  table('acceptors', ['', 'state', 'promised', 'stored', 'trimmed up to'], alone('acceptor'), (a) => ({
    cells: [a.node, words(a.role.status), ballot(a.role.promised), count(a.role.storedInstances), count(a.role.trimPoint)],
    remark: acceptorRemark(a.role),
  }));
  table('learners', ['', 'state', 'delivered up to', 'lacks', 'sessions'], alone('learner'), (l) => ({
    cells: [l.node, words(l.role.state), count(l.role.delivered),
      l.behind ? ['warn', count(l.lag)] : count(l.lag), count(l.role.sessions)],
    remark: l.role.detail && ['bad', l.role.detail],
  }));
  table('clients', ['', 'leader it knows', 'decided', 'refused', 'unknown'], withRole(cluster, 'client'), (c) => ({
    cells: [c.address, c.role.away ? 'idle' : c.role.leader < 0 ? 'none' : c.role.leader,
      count(c.role.counts.decided), count(c.role.counts.refused), count(c.role.counts.unknown)],
  }), cluster.clientServices === 0
    && 'No client-service is configured here (paxos.learner.client-services), so nothing can be submitted from this page.');
  const keeping = withRole(cluster, 'learner').map((l) => ({ ...l, role: withoutUnlimited(l.view?.log) })).filter((l) => l.role);
  table('kept', ['', 'first instance', 'its time', 'keeps at most', 'disk used', 'disk free'], keeping, ({ node, role: log }) => ({
    cells: [node, count(log.firstInstance), clock(log.firstTime),
      [log.retentionBytes && size(log.retentionBytes), log.retentionInstances && `${count(log.retentionInstances)} instances`,
        log.retentionAgeMillis && age(log.retentionAgeMillis)].filter(Boolean).join(', ') || 'everything',
      log.usedBytes == null ? '' : size(log.usedBytes), log.freeBytes == null ? 'in memory' : size(log.freeBytes)],
    remark: valuesGo(log),
  }));
  // Small holdings come and go with each request, and would make the page jump.
  const shares = cluster.members.flatMap((m) => (m.view?.sharing ?? []).flatMap((pool) => pool.holders
    .filter((holder) => holder.refused || holder.held > Math.max(1, pool.limit / 100))
    .map((holder) => ({ ...m, role: pool, holder }))));
  table('sharing', ['', 'token', 'resource', 'holds', 'all tokens hold', 'limit for all'], shares, ({ node, role: pool, holder }) => {
    const amount = pool.resource.endsWith('_bytes') ? size : count;
    return {
      cells: [node, holder.token, pool.unit,
        holder.refused ? ['warn', `${amount(holder.held)}, refused more`] : amount(holder.held),
        amount(pool.used), amount(pool.limit)],
    };
  });
  const scrubbing = withRole(cluster, 'learner').filter((l) => l.view?.history?.scrub);
  table('scrubs', ['', 'last scrub ended', 'present scrub', 'instances healed'], scrubbing, ({ node, role, view: { history } }) => ({
    cells: [node, history.scrub.endedAt ? clock(history.scrub.endedAt) : 'none yet',
      history.scrub.percent == null ? '–' : `${history.scrub.percent} %`, count(history.repairedInstances)],
    remark: history.holes && [role.damage ? 'bad' : '', `${role.damage ? 'Unreadable instances' : 'Instances given up'}: ${history.holes.replaceAll(',', ', ')}`],
  }));
}

/** A limit that nobody has chosen comes as the largest number of 64 bits. */
function withoutUnlimited(log) {
  return log && Object.fromEntries(Object.entries(log).map(([name, value]) => [name, value >= 2 ** 63 ? null : value]));
}

/** Says when a learner drops the oldest values, if it has a disk and a limit. */
function valuesGo(log) {
  if (log.usedBytes == null) return null;
  const expiry = new Date(Date.parse(log.firstTime) + log.retentionAgeMillis);
  const when = [
    log.retentionAgeMillis && `at the age of ${age(log.retentionAgeMillis)}${
      Number.isNaN(expiry.getTime()) ? '' : ` (from ${expiry.toISOString().slice(0, 19)}Z on)`}`,
    log.retentionBytes && `beyond ${size(log.retentionBytes)} (${size(log.retainedBytes)} used)`,
    log.retentionInstances && `beyond ${count(log.retentionInstances)} instances`].filter(Boolean);
  return when.length ? ['warn', `The oldest values go ${when.join(', or ')}.`] : null;
}

const CONSUMER_LEVELS = { STUCK: 'bad', HUNG: 'bad', ABANDONED: 'warn' };

function failureRemark({ stuck, hung, position, stream, error, message, attempts, since }) {
  const remark = document.createElement('span');
  remark.append(`${stuck ? 'Since' : 'Last error,'} ${clock(since)}${position ? `, at ${position}` : ''}`);
  if (stream) remark.append(' of ', visible(stream));
  if (attempts > 1) remark.append(`, ${count(attempts)} attempts`);
  remark.append(': ', hung ? 'the handler did not return' : visible(error ?? 'an error'));
  if (message) remark.append(': ', visible(message));
  return [stuck ? 'bad' : '', remark];
}

function consumers(log) {
  const all = (log?.consumers ?? []).map((role) => ({ role }));
  const others = (log?.consumerCount ?? 0) - all.length;
  const heads = ['', 'position', 'values behind', 'retention used', 'last move', 'state', 'parked', 'owner'];
  table('consumers', heads, all, ({ role: c }) => ({
    cells: [visible(c.name), c.position, count(c.valuesBehind),
      c.retained ? [c.retentionUsed >= 0.5 ? 'warn' : '', `${count(100 * c.retentionUsed)} %`] : ['bad', 'passed'], clock(c.movedAt),
      [CONSUMER_LEVELS[c.state], words(c.state)], [c.parked && 'warn', count(c.parked)], c.owner ? visible(c.owner) : '–'],
    remark: c.failure && failureRemark(c.failure),
  }));
  if (others > 0) {
    $('consumers').tBodies[0].append(line('td', [`synod consumers lists ${count(others)} more, which are less urgent.`], heads.length));
  }
}

/** Fills a table: a row for each member, and one below it for what is to be remarked. */
function table(id, heads, members, describe, empty) {
  const element = $(id);
  element.parentElement.hidden = !members.length && !empty;
  const rows = [line('th', heads)];
  for (const member of members) {
    if (member.problem || !member.role) {
      const tr = line('td', [member.node, ['bad', member.problem ?? 'does not say']], heads.length);
      tr.className = 'down';
      rows.push(tr);
    } else {
      const { cells, lead, remark } = describe(member);
      const tr = line('td', cells);
      if (lead) tr.className = 'lead';
      rows.push(tr);
      if (remark) rows.push(line('td', [remark], heads.length));
    }
  }
  if (!members.length && empty) rows.splice(0, 1, line('td', [['', empty]]));
  const body = element.tBodies[0] ?? element.createTBody();
  body.replaceChildren(...rows);
}

function line(tag, cells, span) {
  const tr = document.createElement('tr');
  cells.forEach((cell, i) => {
    const [kind, text] = Array.isArray(cell) ? cell : ['', cell];
    const element = document.createElement(tag);
    element.append(text ?? '');
    if (kind) element.className = kind;
    if (tag === 'th') element.scope = 'col';
    if (span && i === cells.length - 1) element.colSpan = span - i;
    tr.append(element);
  });
  return tr;
}

function doable(cluster, learner) {
  setService(cluster.clientServices > 0);
  $('trim-open').disabled = !cluster.canTrim;
  $('trim-open').title = cluster.canTrim ? '' : 'This learner may not ask for a trim (paxos.learner.can-trim).';
  $('upto').placeholder = learner ? `up to instance, such as ${learner.delivered}` : 'up to instance';
}

function tell(id, kind, text) {
  $(id).className = kind;
  $(id).textContent = text;
}

const upto = () => {
  const instance = Number($('upto').value);
  return Number.isSafeInteger(instance) && instance >= 1 ? instance : null;
};

function explainTrim() {
  $('trim-text').textContent = `Acceptors will forget instances 1 to ${upto()?.toLocaleString() ?? '…'} for good. They do so only when as `
    + 'many learners hold them as the trim quorum asks for. Applications can still read them here for as long as this learner '
    + 'retains them; a learner that is started on an empty directory could not fetch them from acceptors any more.';
}

// A link cannot send the token, so the page fetches the state and shows it.
$('state-open').addEventListener('click', async (event) => {
  if (!token()) return;
  event.preventDefault();
  $('menu').hidePopover();
  $('state-text').textContent = 'Asking…';
  $('state').showModal();
  $('state-text').textContent = await call('/actuator/paxos').then((answer) => answer.json())
    .then((state) => JSON.stringify(state, null, 2), (failure) => `The service does not answer: ${failure.message}`);
});

$('trim-open').addEventListener('click', () => {
  $('menu').hidePopover();
  tell('trimmed', '', '');
  explainTrim();
  $('trim').showModal();
});
$('upto').addEventListener('input', explainTrim);
$('trim-close').addEventListener('click', () => $('trim').close());
$('trim-form').addEventListener('submit', async (event) => {
  event.preventDefault();
  const instance = upto();
  if (!instance) {
    tell('trimmed', 'bad', 'Say up to which instance: a whole number from 1.');
    return;
  }
  tell('trimmed', '', 'Asking…');
  const [ok, outcome, problem] = await post('/actuator/trim', {
    headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ instance }),
  });
  tell('trimmed', ok ? 'good' : 'bad', ok ? `Acceptors have trimmed up to ${outcome.acceptors.map((n) => (n < 0 ? 'no answer' : count(n))).join(', ')}.` : problem);
});

/** Moves the focus to a field of the log's page. In a narrow window an open value hides that field. */
function focus(id) {
  if (!address()) visit($('to-log').hash);
  if (!$(id).offsetParent) go({ value: '' });
  $(id).focus();
}

document.addEventListener('keydown', (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open], :popover-open')) return;
  if (event.target.matches('input')) return;
  const act = {
    s: () => focus('value'),
    '/': () => focus('filter'),
    f: () => focus('prefix'),
    p: () => address() && stream.toggle(),
    Escape: () => address()?.value && go({ value: '' }),
  }[event.key];
  if (act) {
    event.preventDefault();
    act();
  }
});

async function watch() {
  for (;;) {
    // A page that nobody looks at asks nobody anything.
    if (document.visibilityState === 'visible') await look();
    await new Promise((done) => { setTimeout(done, LOOK_MILLIS); });
  }
}

onToken(look);
onAddress(showPage);
onAddress(showValue);
watch();
stream.run();
