import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Pace } from '../src/pace.js';
import { mockCluster, range, until } from './mock.js';

test('a consumer continues after a stop, and with the entry at which its handler threw', async (t) => {
  const { mock, open } = await mockCluster(t);
  range(6).forEach((n) => mock.add(n, 'in'));
  const consumer = (await open()).consumer('c', ['in']);
  assert.equal(await consumer.position(), undefined);
  const seen: unknown[] = [];
  const runUntil = (last: number) => {
    const abort = new AbortController();
    return consumer.forEach(({ value }) => {
      seen.push(value);
      if (value === last) abort.abort();
    }, { signal: abort.signal });
  };
  await runUntil(1);
  await assert.rejects(consumer.forEach(({ value }) => value === 3 ? assert.fail('three') : seen.push(value)), /three/);
  await runUntil(5);
  assert.deepEqual(seen, range(6));
});

test('each result is written once, through unknown outcomes and failed conditions', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  range(3).forEach((n) => mock.add(n, 'in'));
  const log = await open<number>({ timeout: 300 });
  const abort = new AbortController();
  a.onAppend = b.onAppend = (write) => (write(), { problem: 'unknown' });
  const onUnavailable = () => a.onAppend = b.onAppend = (write) => write();
  const steps: number[] = [];
  const run = log.consumer('c', ['in']).process(async ({ value }) => {
    const ifUnchanged = await log.stream('out').read();
    if (steps.push(value) === 2) mock.add(-1, 'out');
    return { values: [10 * value], streams: ['out'], ifUnchanged };
  }, { signal: abort.signal, onUnavailable });
  await until(() => mock.values.includes(20));
  abort.abort();
  await run;
  assert.deepEqual(steps, [0, 1, 1, 2]);
  assert.deepEqual((await log.stream('out').read()).values, [0, -1, 10, 20]);
});

test('consumers on an idle log move once, and do not feed each other', async (t) => {
  const { mock, open } = await mockCluster(t);
  mock.add(0);
  const log = await open();
  const abort = new AbortController();
  const runs = range(12).map((n) => log.consumer(`c${n}`).forEach(() => undefined, { signal: abort.signal }));
  await until(() => mock.moves >= 12);
  // Moves that fed each other would follow within this time.
  setTimeout(() => abort.abort(), 2500);
  await Promise.all(runs);
  assert.equal(mock.moves, 12);
});

test('an idle consumer moves the sooner, the further the log has grown', () => {
  const secondsUntilDue = (pace: Pace, lag: number) => range(4000).find((s) => pace.isDue(false, lag, 1000 * s));
  const pace = new Pace(0);
  assert.deepEqual([0, 64, 65, Infinity].map((lag) => secondsUntilDue(pace, lag)), [undefined, 3600, 1, 1]);
  assert.deepEqual(range(7).map(() => (pace.moved(false, 0), secondsUntilDue(pace, 65))), [2, 4, 8, 16, 32, 60, 60]);
  assert.equal(secondsUntilDue(pace, 8193), 1);
  pace.moved(true, 0);
  assert.equal(secondsUntilDue(pace, 65), 1);
});
