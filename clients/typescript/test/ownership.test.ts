import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import {
  AuthError, ConflictError, type ConsumerOptions, DecodeError, InvalidRequestError, UnknownOutcomeError,
} from '../src/node.js';
import { block, mockCluster, range, until } from './mock.js';

/** The stream `in` gets so many numbers, from the position 2:0 on. An instance notes each as `VALUE@EPOCH`. */
async function withValues(t: TestContext, count: number) {
  const cluster = await mockCluster(t);
  range(count).forEach((n) => cluster.mock.add(n, 'in'));
  const start = async (options: ConsumerOptions = {}, handle?: (value: number) => unknown) => {
    const log = await cluster.open<number>();
    const consumer = log.consumer('c', ['in'], options);
    const abort = new AbortController();
    const seen: string[] = [];
    const run = consumer.forEach(({ value }) => {
      seen.push(`${value}@${consumer.epoch}`);
      return handle?.(value);
    }, { signal: abort.signal });
    return { log, consumer, seen, run, stop: () => (abort.abort(), run) };
  };
  const { owners } = cluster.mock;
  const calls = (verb: string) => owners.calls.filter((each) => each === verb).length;
  return { ...cluster, owners, state: owners.of('c'), start, calls };
}

test('a standby takes over after a stop, and closing the log releases after the handler', async (t) => {
  const { mock, state, start, calls } = await withValues(t, 1);
  const first = await start({ lease: 60_000 });
  await until(() => first.seen.length === 1);
  const second = await start({}, async () => {
    await new Promise((resolve) => setTimeout(resolve, 200));
    assert.ok(state.holder);
  });
  await until(() => calls('claim') >= 3);
  await first.stop();
  mock.add(1, 'in');
  await until(() => second.seen.length === 1);
  await second.log.close();
  assert.deepEqual([first.seen, second.seen, state.holder], [['0@1'], ['1@2'], undefined]);
  await second.run;
});

test('an owner that was replaced in a pause handles no more of its page, and stands by', async (t) => {
  const warn = t.mock.method(console, 'warn', () => undefined);
  const { mock, owners, start, calls } = await withValues(t, 3);
  const { seen } = await start({ lease: 1000 }, (value) => {
    if (value > 0) return;
    block(1050);
    owners.answer('claim', { name: 'c', owner: 'other', leaseMillis: 60_000 });
  });
  await until(() => calls('claim') >= 3);
  mock.consumers.set('c', '3:1');
  owners.answer('release', { name: 'c', owner: 'other' });
  await until(() => seen.length === 2);
  assert.deepEqual(seen, ['0@1', '2@3']);
  assert.match(warn.mock.calls.map((call) => String(call.arguments[1])).join('\n'),
    /^.*lost its claim of epoch 1.*raise the option lease.*\n.*stands by: "owned"$/);
});

test('a lone owner goes on after it has blocked the event loop for longer than the lease', async (t) => {
  const { owners, start } = await withValues(t, 2);
  const { seen } = await start({ lease: 1000 }, (value) => value === 0 ? block(1050) : assert.ok(owners.lapses > 0));
  await until(() => seen.length === 2);
  assert.deepEqual(seen, ['0@1', '1@1']);
});

test('an owner renews within a page whose handlers never yield', async (t) => {
  const { start, calls } = await withValues(t, 10);
  let renewals = 0;
  const { seen } = await start({ lease: 1000 }, () => (block(50), renewals = calls('renew')));
  await until(() => seen.length === 10);
  assert.ok(renewals > 0);
});

test('a hung learner does not cost the lease', async (t) => {
  const { a, owners, start, calls } = await withValues(t, 1);
  const { stop } = await start({ lease: 1500 }, () => (a.hangs = true, until(() => calls('renew') > 0)));
  await until(() => calls('renew') > 0);
  await stop();
  assert.equal(owners.lapses, 0);
});

test('a reset ends the run with a conflict before a newer value, and releases', async (t) => {
  const { mock, state, start } = await withValues(t, 1);
  const { consumer, seen, run } = await start();
  const ended = assert.rejects(run,
    (error) => error instanceof ConflictError && error.conflicts[0]?.actual?.place === '1:0');
  await until(() => seen.length === 1);
  await consumer.reset('earliest');
  mock.add(1, 'in');
  await ended;
  assert.deepEqual([seen, state.holder], [['0@1'], undefined]);
});

test('a hung handler is reported, and the run goes on after a skip', async (t) => {
  const { mock, state, start } = await withValues(t, 1);
  const { seen } = await start({ hungAfter: 50 }, () => until(() => state.epoch > 1));
  await until(() => state.failure !== undefined);
  assert.deepEqual(state.failure, ['2:0', 'in', 'hung']);
  state.epoch++;
  mock.consumers.set('c', '2:1');
  mock.add(1, 'in');
  await until(() => seen.length === 2);
  assert.deepEqual(seen, ['0@1', '1@3']);
});

test('a failure, the recovery from it and an undecodable value are reported', async (t) => {
  const { mock, state, start } = await withValues(t, 2);
  class NoSeat extends Error {}
  await assert.rejects((await start({}, (value) => value === 1 && Promise.reject(new NoSeat('Ann')))).run, NoSeat);
  assert.deepEqual([state.failure, state.holder], [['3:0', 'in', 'NoSeat'], undefined]);
  const { run } = await start({ lease: 60_000 });
  await until(() => state.failure === undefined);
  mock.append({ values: [{ value: '{', streams: ['in'] }] }, 'bad');
  const place = `${mock.last}:0`;
  await assert.rejects(run, (error) => error instanceof DecodeError && error.message.includes(`${place} in 'in'`));
  assert.deepEqual(state.failure, [place, 'in', 'DecodeError']);
});

test('a claim without an answer is released, and a reset without one is not repeated', async (t) => {
  const { owners, state, start, calls } = await withValues(t, 0);
  owners.problems.set('claim', 'unknown').set('reset', 'unknown');
  const { consumer, stop } = await start();
  await until(() => state.holder !== undefined);
  owners.problems.set('claim', 'no-quorum');
  await stop();
  await assert.rejects(consumer.reset('latest'), UnknownOutcomeError);
  assert.deepEqual([state.holder, calls('reset')], [undefined, 1]);
});

test('a forbidden claim or renewal ends the run, and wrong arguments are refused', async (t) => {
  const { owners, open, start } = await withValues(t, 0);
  for (const verb of ['renew', 'claim']) {
    owners.problems.set(verb, 'role-too-small');
    await assert.rejects((await start({ lease: 1000 })).run, AuthError);
  }
  const log = await open();
  for (const options of [{ lease: 10 }, { lease: NaN }, { hungAfter: 0 }]) {
    assert.throws(() => log.consumer('c', [], options), InvalidRequestError);
  }
  await assert.rejects(log.consumer('c').reset(undefined as never), InvalidRequestError);
});

test('a consumer is set and deleted', async (t) => {
  const { mock, open } = await withValues(t, 1);
  const log = await open();
  const consumer = log.consumer('c', ['in']);
  const at = await log.append(1);
  for (const [to, place] of [['latest', `${mock.last + 1}:0`], ['earliest', '1:0'], [at, at.place]] as const) {
    await consumer.reset(to);
    assert.equal((await consumer.position())?.place, place);
  }
  await consumer.delete();
  await consumer.delete();
  assert.equal(await consumer.position(), undefined);
});

test('a deletion that reaches no learner is not taken for done', async (t) => {
  const { owners, open } = await withValues(t, 0);
  const consumer = (await open()).consumer('c');
  await consumer.reset('earliest');
  owners.problems.set('delete', 'not-found');
  await assert.rejects(consumer.delete(), UnknownOutcomeError);
});

test('a claim waits while the log is being raised, and fails if the log needs an upgrade', async (t) => {
  const { owners, start, calls } = await withValues(t, 1);
  owners.problems.set('claim', 'not-upgraded').set('reset', 'not-upgraded');
  const refused = await start();
  const error = { name: 'InvalidRequestError', message: /not-upgraded/ };
  await assert.rejects(refused.run, error);
  await assert.rejects(refused.consumer.reset('latest'), error);
  owners.problems.set('claim', 'unavailable');
  const { consumer, seen, stop } = await start();
  await until(() => calls('claim') > 2);
  owners.problems.clear();
  await until(() => seen.length === 1);
  await stop();
  assert.deepEqual([refused.seen, consumer.epoch > 0], [[], true]);
});
