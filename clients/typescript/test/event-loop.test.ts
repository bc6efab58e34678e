import assert from 'node:assert/strict';
import { test } from 'node:test';
import { UnknownOutcomeError } from '../src/node.js';
import { block, mockCluster, range } from './mock.js';

test('a blocked event loop does not use up the timeout', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open({ timeout: 1000 });
  const calls = [log.append(1), log.append(1, { key: 'k' }), log.stream().read()];
  block(1100);
  await Promise.all(calls);
  assert.deepEqual(mock.values, [1, 1]);
});

test('appends leave while a slow producer awaits only ready()', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  let count = 0;
  for (; mock.values.length === 0; count++) {
    assert.ok(count < 100);
    block(50);
    await log.ready();
    void log.append(count);
  }
  await log.flush();
  assert.deepEqual(mock.values, range(count));
});

test('flush waits for earlier appends, also for one that fails, and not for later ones', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  a.onAppend = b.onAppend = (write, { values }) => values[0]?.value === '2' ? undefined : write();
  const log = await open();
  const abort = new AbortController();
  void log.append(1);
  const first = log.flush();
  const later = assert.rejects(log.append(2, { key: 'k', signal: abort.signal }), UnknownOutcomeError);
  const second = log.flush();
  await first;
  assert.deepEqual(mock.values, [1]);
  await log.append(3);
  assert.equal(await Promise.race([second, Promise.resolve('waits')]), 'waits');
  abort.abort();
  await Promise.all([later, second]);
});
