import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  DecodeError, type Follower, InvalidRequestError, labeled, LogGoneError, OtherLogError, UnavailableError,
} from '../src/node.js';
import { mockCluster, range, until } from './mock.js';

async function collect(follower: Follower<unknown>, into: unknown[]): Promise<void> {
  for await (const { value } of follower) into.push(value);
}

test('a read goes through all pages, and a later read continues at its end', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  a.pageValues = 2;
  range(10).forEach((n) => mock.add(n, n % 2 === 0 ? 'even' : 'odd'));
  const stream = (await open()).stream('even');
  const history = await stream.read();
  assert.deepEqual(history.values, [0, 2, 4, 6, 8]);
  mock.add(10, 'even');
  assert.deepEqual((await stream.read({ from: history.next })).values, [10]);
});

test('a read and a list take one request each', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  a.behindAt = mock.last;
  mock.add(1, 's');
  assert.deepEqual([(await log.stream('s').read()).values, (await log.listStreams()).streams.length], [[1], 1]);
  assert.deepEqual(a.reads.slice(1), ['values earliest linearizable', 'streams linearizable']);
});

test('a read takes nothing from a learner that is cut off or paused', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const [first, second] = [await open(), await open({ timeout: 300 })];
  a.cutOffAt = mock.last;
  mock.add('new');
  assert.deepEqual((await first.stream().read()).values, ['new']);
  await assert.rejects(second.stream().read(), UnavailableError);
  await assert.rejects(second.stream().read({ signal: AbortSignal.timeout(1) }), { name: 'TimeoutError' });
  a.cutOffAt = undefined;
  a.paused = 'the disk is full';
  a.first = 3;
  assert.deepEqual((await second.stream().read({ from: 'earliest' })).values, ['new']);
});

test('a read fails where retention has cut at all learners, unless it asks for what is left', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  const stream = (await open()).stream();
  const { next } = await stream.read();
  range(3).forEach((n) => mock.add(n));
  a.first = 3;
  assert.deepEqual((await stream.read()).values, [0, 1, 2]);
  b.first = 3;
  await assert.rejects(stream.read(), LogGoneError);
  await assert.rejects(stream.read({ from: next }), LogGoneError);
  await assert.rejects(collect(stream.follow(), []), LogGoneError);
  assert.deepEqual((await stream.read({ from: 'earliest' })).values, [1, 2]);
});

test('a read outlasts learners that lack a part of the log, and names a part that is lost', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  const stream = (await open()).stream();
  mock.add(1);
  a.readRefusals = b.readRefusals = ['gone', 'damaged', 'unavailable'].map((problem) => ({ problem, elsewhere: true }));
  assert.deepEqual((await stream.read()).values, [1]);
  a.readRefusals = b.readRefusals = range(2).map(() => ({ problem: 'damaged', lost: true, detail: '4 to 6' }));
  await assert.rejects(collect(stream.follow(), []), { name: 'LogGoneError', message: '4 to 6' });
});

test('a read says what its own streams have lost', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  const log = await open();
  mock.add('dropped', 'old');
  mock.add('booked', 'user', 'seat');
  mock.add('kept', 'new');
  await log.erase('user');
  a.first = b.first = 3;
  const losses = async (name: string) => {
    const { isComplete, hasErased } = await log.stream(name).read({ from: 'earliest' });
    return [isComplete, hasErased];
  };
  assert.deepEqual(await Promise.all(['old', 'seat', 'new'].map(losses)),
    [[false, false], [true, true], [true, false]]);
  assert.ok(await log.stream('new').update(() => ['changed']));
  await assert.rejects(log.stream('old').update(() => ['changed']), LogGoneError);
});

test('a name is never a prefix', async (t) => {
  const log = await (await mockCluster(t)).open();
  for (const name of ['order-*', 'order-*\nx', '']) {
    assert.throws(() => log.stream('a', name), { name: 'InvalidRequestError', message: /streamsWithPrefix/ });
  }
  for (const prefixes of [[], ['order-*'], ['a\nb']]) {
    assert.throws(() => log.streamsWithPrefix(...prefixes), InvalidRequestError);
  }
  for (const view of [log.stream(), log.streamsWithPrefix('order-')]) {
    await assert.rejects(view.update(() => []), InvalidRequestError);
  }
  // eslint-disable-next-line @typescript-eslint/no-deprecated
  const named = (...names: string[]) => log.streamNamed(...names).names;
  assert.deepEqual(named('a'), ['a']);
  assert.throws(() => named(), InvalidRequestError);
});

test('prefixes and names are selected together', async (t) => {
  const { mock, open } = await mockCluster(t);
  const [log, other] = [await open(), await open()];
  for (const name of ['order-1', 'a*b', 'order-2', 'a*bc']) mock.add(name, name);
  mock.add('none');
  const orders = log.streamsWithPrefix('order-');
  const views = [orders, orders.and(log.stream('a*b')), log.streamsWithPrefix(''), orders.and(log.stream())];
  assert.deepEqual(await Promise.all(views.map(async (view) => (await view.read()).values.join())),
    ['order-1,order-2', 'order-1,a*b,order-2', 'order-1,a*b,order-2,a*bc', 'order-1,a*b,order-2,a*bc,none']);
  assert.throws(() => orders.and(other.stream('a')), InvalidRequestError);
});

test('a follower from the latest position begins at its call, and not with its loop', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  await log.append('old');
  // The question for the end of the log takes a second, in which the open WebSocket would take the append.
  a.cutOffAt = mock.last;
  const follower = log.stream().follow({ from: 'latest' });
  await log.append('own');
  mock.add('foreign');
  const seen: unknown[] = [];
  void collect(follower, seen);
  await until(() => follower.isCurrent);
  assert.deepEqual(seen, ['own', 'foreign']);
});

test('a follower from the latest position throws if an outage hides where that was', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  const log = await open();
  a.kill();
  b.kill();
  const follower = log.stream().follow({ from: 'latest', signal: AbortSignal.timeout(3000) });
  await assert.rejects(collect(follower, []), UnavailableError);
  mock.add('missed');
  await b.start();
  await assert.rejects(collect(follower, []), UnavailableError);
  await collect(log.stream().follow({ from: 'latest', signal: AbortSignal.abort() }), []);
});

test('a value that cannot be decoded is named, and can be skipped', async (t) => {
  const { mock, open } = await mockCluster(t);
  mock.append({ values: [{ value: '1' }, { value: 'no JSON' }, { value: '3' }] }, 'k');
  const stream = (await open()).stream();
  const seen: unknown[] = [];
  const error: unknown = await collect(stream.follow(), seen).catch((thrown: unknown) => thrown);
  assert.ok(error instanceof DecodeError);
  assert.deepEqual([...seen, ...(await stream.read({ from: error.position.next() })).values], [1, 3]);
});

test('a follower says that it is current after the old values, and a second loop continues', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  a.pageValues = 2;
  range(5).forEach((n) => mock.add(n));
  const seen: unknown[] = [];
  const log = await open();
  const follower = log.stream().follow({ onCurrent: () => seen.push('current') });
  for await (const { value } of follower) if (seen.push(value) === 3) break;
  assert.equal(follower.isCurrent, false);
  const loop = collect(follower, seen);
  await until(() => follower.isCurrent);
  mock.add(5);
  await until(() => seen.includes(5));
  await log.close();
  await loop;
  assert.deepEqual(seen, [0, 1, 2, 3, 4, 'current', 5]);
});

test('a follower from a future time begins at that time, and then misses nothing', async (t) => {
  const { mock, open } = await mockCluster(t);
  const values = [2029, 2030, 2028].map((year) => ({ value: String(year), time: `${year}-01-01T00:00:00Z` }));
  const seen: unknown[] = [];
  const onCurrent = () => mock.append({ values }, 'k');
  void collect((await open()).stream().follow({ from: new Date('2030-01-01Z'), onCurrent }), seen);
  await until(() => seen.length > 1);
  assert.deepEqual(seen, [2030, 2028]);
});

for (const fault of ['dies', 'hangs', 'is cut off'] as const) {
  test(`a follower goes on within seconds if its learner ${fault}`, async (t) => {
    const { mock, a, open } = await mockCluster(t);
    mock.add(0);
    const seen: unknown[] = [];
    const abort = new AbortController();
    const loop = collect((await open()).stream().follow({ signal: abort.signal }), seen);
    await until(() => seen.length === 1);
    if (fault === 'dies') a.kill();
    else if (fault === 'hangs') a.hangs = true;
    else a.cutOffAt = mock.last;
    const start = performance.now();
    mock.add(1);
    await until(() => seen.length > 1);
    assert.ok(performance.now() - start < 5000);
    abort.abort();
    await loop;
    assert.deepEqual(seen, [0, 1]);
  });
}

test('a follower reports an outage, and outlasts it and a restore that keeps its position', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  mock.add(0);
  const seen: unknown[] = [];
  const outages: unknown[] = [];
  const follower = (await open({ timeout: 300 })).stream().follow({ onUnavailable: (error) => outages.push(error) });
  void collect(follower, seen);
  await until(() => seen.length === 1);
  a.kill();
  b.kill();
  await until(() => outages.length > 0);
  mock.restore(mock.last);
  mock.add(1);
  await b.start();
  await until(() => seen.length > 1);
  assert.deepEqual(seen, [0, 1]);
  assert.equal(follower.next?.log, mock.id);
});

test('a follower fails if a restore has left out what it has yielded', async (t) => {
  const { mock, open } = await mockCluster(t);
  mock.add(0);
  const onCurrent = () => mock.restore(1);
  await assert.rejects(collect((await open()).stream().follow({ onCurrent }), []), OtherLogError);
});

test('competing updates each decide on all earlier values', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  const positions = await Promise.all(range(12).map((n) => log.stream('all', `own-${n}`)
    .update(({ values }) => values.length < 10 ? [values.length] : undefined)));
  assert.deepEqual(mock.values, range(10));
  assert.equal(positions.filter(Boolean).length, 10);
});

test('an update heeds each of its streams, and starts over after a restore', async (t) => {
  const { mock, open } = await mockCluster(t);
  const histories: unknown[] = [];
  const disturbances = [() => mock.add('b1', 'b'), () => mock.restore(1)];
  await (await open()).stream('a', 'b').update(({ values }) => {
    histories.push(values);
    disturbances.shift()?.();
    return ['both', labeled('elsewhere', { streams: ['c'] })];
  });
  assert.deepEqual(histories, [[], ['b1'], []]);
  assert.deepEqual(mock.entries.map(({ streams }) => streams), [['a', 'b'], ['c']]);
});

test('readLast goes backwards through pages, from the confirmed end', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  for (const n of [1, 2, 3, 4, 5, 6]) mock.add(n, n === 4 ? 'other' : 's');
  [a.pageValues, a.behindAt] = [2, 3];
  const stream = (await open()).stream('s');
  const last = async (count: number) => (await stream.readLast(count)).map(({ value }) => value);
  assert.deepEqual([await last(1), await last(3), await last(9)], [[6], [6, 5, 3], [6, 5, 3, 2, 1]]);
  await assert.rejects(last(0), /count is 0/);
});
