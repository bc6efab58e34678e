import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import {
  type AggregateOptions, ConflictError, json, labeled, NotSubmittedError, UnavailableError, UnknownOutcomeError,
} from '../src/node.js';
import { StateCache } from '../src/state-cache.js';
import { mockCluster, range, until } from './mock.js';

const count = (state: unknown[]) => [state.length];

/** Returns an aggregate of lists that has written 0 to the stream `s`, in a log with an erasure mark. */
async function start(t: TestContext, options: AggregateOptions<unknown[]> = {}, timeout = 10_000) {
  const cluster = await mockCluster(t);
  cluster.mock.erasureMark = 1;
  const folded: unknown[] = [];
  const lists = (await cluster.open({ timeout })).aggregate<unknown[]>([], (state, event) => {
    folded.push(event);
    state.push(event);
    if (event === 'poison') throw new Error('no such event');
    return state;
  }, { copy: (state) => [...state], ...options });
  await lists.update('s', count);
  cluster.a.reads.length = cluster.a.appends.length = 0;
  return { ...cluster, lists, folded };
}

test('a command reads nothing but what is new after a conflict', async (t) => {
  const { mock, a, lists, folded } = await start(t);
  mock.add('rival', 's');
  await lists.update('s', count);
  assert.deepEqual([mock.values, folded], [[0, 'rival', 2], [0, 1, 'rival', 2]]);
  assert.deepEqual(a.reads, ['values 2:1']);
});

test('a load folds each page before it fetches the next', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  a.pageValues = 2;
  range(5).forEach((n) => mock.add(n, 's'));
  const pages = (await open()).aggregate('', (state) => `${state}${a.reads.length - 1}`);
  assert.equal(await pages.read('s'), '11223');
});

test('T18: a refusal counts only on a confirmed state', async (t) => {
  const { mock, lists } = await start(t);
  mock.add('rival', 's');
  assert.equal(await lists.decide('s', (state) => ({ result: state[1] ?? assert.fail() })), 'rival');
  await assert.rejects(lists.update('s', () => assert.fail('refused')), /refused/);
});

for (const offersMark of [true, false]) for (const readsFirst of [true, false]) {
  test(`T18: no result has what was erased, with ${JSON.stringify({ offersMark, readsFirst })}`, async (t) => {
    const { mock, a, lists } = await start(t, { ifErased: ['erased'] });
    a.offersMark = offersMark;
    if (readsFirst) await lists.read('s');
    for (const event of range(2)) {
      mock.erase({ stream: 's' });
      assert.deepEqual(await lists.decide('s', (result) => ({ result, values: [event] })), ['erased']);
    }
  });
}

test('T18: without a quorum, a decision that writes nothing fails', async (t) => {
  const { mock, a, b, lists } = await start(t, {}, 500);
  a.cutOffAt = b.cutOffAt = mock.last;
  await assert.rejects(lists.update('s', () => []), UnavailableError);
});

test('a state outlasts no restore', async (t) => {
  const { mock, lists } = await start(t);
  mock.restore(1);
  assert.deepEqual(await lists.decide('s', (result) => ({ result, values: [1] })), []);
});

test('the state is what a read would give, whatever the functions do', async (t) => {
  const { lists } = await start(t);
  await lists.update('s', (state) => [new Date(0), labeled(state.push('smuggled'), { streams: ['other'] })]);
  await assert.rejects(lists.update('s', () => [2, 'poison']), /no such event/);
  (await lists.read('s')).pop();
  assert.deepEqual(await lists.read('s'), [0, new Date(0).toJSON()]);
});

test('T19: waiting commands share an append, also after a conflict, and each gets its position', async (t) => {
  const { mock, a, lists } = await start(t);
  mock.add(1, 's');
  const written = Promise.all(range(30).map(() => lists.update('s', count)));
  const state = await lists.read('s');
  assert.deepEqual(state, mock.values.slice(0, state.length), 'a read has nothing that is not in the log yet');
  assert.deepEqual((await written).map((at) => at?.place).sort(),
    mock.entries.slice(2).map((at) => `${at.instance}:${at.index}`).sort());
  assert.deepEqual([mock.values, a.appends.length], [range(32), 3]);
});

test('T19: a refused command fails alone', async (t) => {
  const { mock, lists } = await start(t);
  const ends = await Promise.allSettled(
    range(5).map((n) => lists.update('s', n === 2 ? () => [labeled('bad', { streams: ['s', '*'] })] : count)));
  assert.deepEqual([ends.findIndex(({ status }) => status === 'rejected'), mock.values], [2, range(5)]);
});

test('T19: no command tries again after an unknown outcome', async (t) => {
  const { mock, a, b, lists } = await start(t);
  let copies = 0;
  a.onAppend = b.onAppend = (write, { values }) => {
    const outcome = write();
    return values.length === 1 ? outcome : { problem: copies++ === 0 ? 'unknown' : 'role-too-small' };
  };
  await Promise.all([
    lists.update('s', count), ...range(2).map(() => assert.rejects(lists.update('s', count), UnknownOutcomeError)),
  ]);
  await lists.update('s', count);
  assert.deepEqual(mock.values, range(5));
});

test('an abort withdraws only an unsent command, and an earlier append confirms no read', async (t) => {
  const { mock, a, lists } = await start(t);
  a.onAppend = (write) => void write();
  const abort = new AbortController();
  const [sent, unsent] = [lists.update('s', count, { signal: abort.signal }),
    lists.update('s', () => ['withdrawn'], { signal: abort.signal })];
  await until(() => mock.values.length === 2);
  abort.abort();
  await Promise.all([assert.rejects(sent, UnknownOutcomeError), assert.rejects(unsent, NotSubmittedError)]);
  mock.add('rival', 's');
  assert.deepEqual(await lists.read('s'), [0, 1, 'rival']);
});

test('a function that waits for a command of its own stream decides again', async (t) => {
  const { mock, lists } = await start(t);
  await lists.update('s', async (state) => {
    if (state.length === 1) await lists.update('s', count);
    return count(state);
  });
  assert.deepEqual(mock.values, range(3));
});

test('endless conflicts end with the timeout', async (t) => {
  const { mock, lists } = await start(t, {}, 1500);
  await assert.rejects(lists.update('s', () => {
    mock.add('rival', 's');
    return [1];
  }), ConflictError);
});

test('the cache drops the stream that was used longest ago', () => {
  const cache = new StateCache(() => assert.fail());
  const [first, second] = range(10_000).map((n) => cache.of(`${n}`));
  ['0', 'new'].forEach((name) => cache.of(name));
  assert.deepEqual([cache.of('0') === first, cache.of('1') === second], [true, false]);
});

test('without a function that copies, a state that can be changed is refused', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  const { freeze } = Object;
  const refusal = { name: 'InvalidRequestError', message: /aggregateFrom.*'copy'/ };
  for (const state of [
    {}, [], () => 0, freeze({ lines: [] }), freeze([freeze({ inner: {} })]), freeze(new Map()), freeze(new Date()),
    freeze({ get now() { return Date.now(); } }),
  ]) {
    assert.throws(() => log.aggregate<unknown>(state, (same) => same), refusal);
    assert.throws(() => log.aggregate<unknown>(0, (same) => same, { ifErased: state }), refusal);
  }
  const late = log.aggregate<unknown[] | null>(null, (list, event) => [...list ?? [], event]);
  await assert.rejects(late.update('s', () => [1]), refusal);
  assert.deepEqual(mock.values, []);
  mock.add(1, 's');
  await assert.rejects(late.read('s'), refusal);
});

test('an immutable state is never copied, so it may be a constant', async (t) => {
  const log = await (await mockCluster(t)).open();
  const open = Object.freeze({ since: await log.position(), tags: Object.freeze(['new']) });
  const closed = Object.freeze({});
  const accounts = log.aggregate<object>(open, () => closed);
  const close = () => accounts.update('s', (state) => state === closed ? [] : ['closed']);
  assert.deepEqual([!!await close(), await close()], [true, undefined]);
  assert.equal(await accounts.read('other'), open);
});

test('after a conflict, the update of a stream decodes only what is new or changeable', async (t) => {
  const { mock, open } = await mockCluster(t);
  const decoded: unknown[] = [];
  const log = await open({ codec: { ...json, decode: (data) => decoded[decoded.push(json.decode(data)) - 1] } });
  await log.appendAll(['old', []], { streams: ['s'] });
  await log.stream('s').update(({ values }) => {
    if (values.length === 2) mock.add('new', 's');
    return [values];
  });
  assert.deepEqual([decoded, mock.values[3]], [['old', [], [], 'new'], ['old', [], 'new']]);
});

test('T19: a refusal that an outdated state has caused does not count', async (t) => {
  const { mock, lists } = await start(t);
  mock.add('rival', 's');
  assert.equal(await lists.update('s', (state) => state.includes('rival') ? [] : range(1001)), undefined);
});

test('a read that finds nothing leaves no slow decision outdated', async (t) => {
  const { mock, lists } = await start(t);
  let calls = 0;
  await lists.update('s', async () => calls++ > 0 ? [] : count(await lists.read('s')));
  assert.deepEqual(mock.values, [0, 1]);
});
