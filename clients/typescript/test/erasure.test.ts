import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  DecodeError, InvalidRequestError, OtherLogError, type Position, UnknownOutcomeError,
} from '../src/node.js';
import { mockCluster } from './mock.js';

test('a reader of the whole log gets an erased value as an entry without a value', async (t) => {
  const { open } = await mockCluster(t);
  const log = await open();
  const upTo = await log.append(1, { streams: ['s', 't'], headers: { name: 'Ann' } });
  await log.append(2, { streams: ['s'] });
  assert.equal((await log.erase('s', upTo)).found, true);
  const { entries, values } = await log.stream().read();
  assert.deepEqual(values, [2]);
  assert.deepEqual(entries.map(({ erased }) => erased), [true, false]);
  assert.deepEqual({ ...entries[0] },
    { erased: true, position: upTo, time: undefined, streams: ['s', 't'], headers: {} });
  assert.throws(() => entries[0]?.value, DecodeError);
  for await (const entry of log.stream().follow()) {
    assert.equal(entry.erased, true);
    break;
  }
  const stop = new AbortController();
  const consumed: boolean[] = [];
  await log.consumer('c').forEach(({ erased }) => consumed.push(erased) === 2 && stop.abort(), { signal: stop.signal });
  assert.deepEqual(consumed, [true, false]);
});

test('an erased stream is empty, and can be updated', async (t) => {
  const { open } = await mockCluster(t);
  const log = await open();
  await log.append(7, { streams: ['s'] });
  await log.erase('s');
  await log.stream('s').update(({ hasErased, values }) => hasErased ? [values.length] : []);
  assert.deepEqual((await log.stream('s').read()).values, [0]);
});

test('a host that hangs with an erasure erases no newer value when it wakes', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  mock.add(1, 's');
  a.heldErasures = [];
  await log.erase('s');
  mock.add(2, 's');
  assert.equal(a.heldErasures.map((held) => mock.erase(held)).length, 1);
  assert.deepEqual((await log.stream('s').read()).values, [2]);
});

test('an erasure without an answer has an unknown outcome, and a wrong one is refused', async (t) => {
  const { a, b, open } = await mockCluster(t);
  const log = await open({ timeout: 1000 });
  a.heldErasures = b.heldErasures = [];
  await assert.rejects(log.erase('s'), UnknownOutcomeError);
  await assert.rejects(log.erase('s*'), InvalidRequestError);
  await assert.rejects(log.erase('s', '5:0' as unknown as Position), InvalidRequestError);
});

test('an erasure is awaited until no member is missing, but not through a restore', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  mock.missing = ['learner 2'];
  const { position, ...state } = await log.erase('unknown');
  assert.deepEqual(state, { isComplete: false, missing: ['learner 2'], found: false });
  await assert.rejects(log.awaitErasure(position, { timeout: 0 }), /UnavailableError.*waits for learner 2/);
  const awaited = log.awaitErasure(position);
  assert.deepEqual(await log.erasure(position), { position, isComplete: false, missing: ['learner 2'] });
  mock.missing = [];
  assert.deepEqual(await awaited, { position, isComplete: true, missing: [] });
  mock.restore(1);
  await assert.rejects(log.awaitErasure(position), OtherLogError);
});

test('a bound without a value erases nothing', async (t) => {
  const { open } = await mockCluster(t);
  const log = await open();
  await log.append(1, { streams: ['s'] });
  for (const bound of [undefined, null, '']) {
    await assert.rejects(log.erase('s', bound as unknown as Position), InvalidRequestError);
  }
  await assert.rejects(log.erase('s', null as unknown as Position, {}), InvalidRequestError);
  assert.deepEqual((await log.stream('s').read()).values, [1]);

  await log.erase('s', undefined, { signal: t.signal });
  assert.deepEqual((await log.stream('s').read()).values, []);
});

for (const problem of ['not-found', 'no-store']) {
  test(`an erasure passes a host that answers ${problem}, and names the cause if all do`, async (t) => {
    const { open, a, b } = await mockCluster(t);
    const log = await open();
    a.erasureRefusal = b.erasureRefusal = { problem, detail: 'the cause' };
    await assert.rejects(log.erase('s'), { name: 'InvalidRequestError', message: /the cause/ });
    b.erasureRefusal = undefined;
    assert.equal((await log.erase('s')).found, false);
  });
}
