import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { type History, labeled, type Log, UnavailableError, type UpdateOptions } from '../src/node.js';
import { mockCluster, MockLog, range } from './mock.js';

const count = ({ values }: History<unknown>) => [values.length];

/** Updates the stream `s`, and returns the values of each history that the function has got. */
async function seenBy(
  log: Log<unknown>, decide: (history: History<unknown>, call: number) => unknown[], options?: UpdateOptions,
): Promise<unknown[]> {
  const seen: unknown[] = [];
  await log.stream('s').update((history) => decide(history, seen.push(structuredClone(history.values))), options);
  return seen;
}

test('an update decides once', async (t) => {
  const { a, open } = await mockCluster(t);
  const log = await open();
  a.reads.length = 0;
  await log.stream('s').update(count);
  assert.deepEqual(await seenBy(log, () => []), [[0]]);
  await assert.rejects(seenBy(log, (_, call) => assert.fail(`call ${call}`)), /call 1/);
  assert.deepEqual(a.reads, ['values earliest linearizable', 'values earliest linearizable', 'values earliest',
    'values 3:0 linearizable']);
});

test('no decision rests on what another client erased before the call', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  mock.add('secret', 's');
  const log = await open();
  a.log = new MockLog();
  a.log.add('secret', 's');
  a.cutOffAt = a.log.last;
  mock.erase({ stream: 's' });
  assert.deepEqual(await seenBy(log, () => [], { from: 'earliest' }), [[]]);
});

for (const fault of ['behindAt', 'cutOffAt'] as const) {
  test(`the first history has what others have written, despite a host with ${fault}`, async (t) => {
    const { mock, a, open } = await mockCluster(t);
    const log = await open();
    a[fault] = mock.last;
    mock.add('new', 's');
    assert.deepEqual(await seenBy(log, count), [['new']]);
  });
}

test('a learner of a former log decides nothing, whether or not the client knows the new log', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const [unaware, aware] = [await open(), await open()];
  mock.restore(1);
  await aware.append('new', { streams: ['s'] });
  a.log = new MockLog();
  a.log.add('lost', 's');
  a.cutOffAt = a.log.last;
  assert.deepEqual(await Promise.all([unaware, aware].map((log) => seenBy(log, () => []))),
    [[['new']], [['new']]]);
});

test('a history of several pages is whole, and one from the latest position is empty', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  a.pageValues = 2;
  range(5).forEach((n) => mock.add(n, 's'));
  assert.deepEqual(await seenBy(log, count), [range(5)]);
  a.behindAt = mock.last;
  mock.add(6, 's');
  assert.deepEqual(await seenBy(log, count, { from: 'latest' }), [[]]);
});

test('a retry fetches only what is new, and sees nothing that the first attempt has changed', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  mock.append({ values: [{ value: '[1]', streams: ['s'], headers: { by: 'ann' } }] }, 'k');
  mock.erase({ stream: 'other' });
  const seen = await seenBy(await open(), ({ entries: [first] }, call) => {
    assert.ok(first);
    assert.equal(JSON.stringify([first.streams, first.headers]), '[["s"],{"by":"ann"}]');
    for (const part of [first.value as object, first.streams, first.headers]) Object.assign(part, ['changed']);
    if (call === 1) mock.add(2, 's');
    return [3];
  });
  assert.deepEqual(seen, [[[1]], [[1], 2]]);
  assert.deepEqual(a.reads, ['position', 'values earliest linearizable', 'values 4:0 linearizable']);
});

test('a retry lacks what was erased meanwhile', async (t) => {
  const { mock, open } = await mockCluster(t);
  mock.add('secret', 's');
  const seen = await seenBy(await open(), ({ hasErased }, call) => {
    if (call === 1) {
      mock.erase({ stream: 's' });
      mock.add('new', 's');
    }
    return [hasErased];
  });
  assert.deepEqual([seen, mock.entries.at(-1)?.value], [[['secret'], ['new']], 'true']);
});

test('updates that share a stream take turns, in whichever order they name their streams', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  await Promise.all(range(6).map((n) => log.stream(...n % 2 === 0 ? ['s', 't'] : ['t', 's']).update(count)));
  assert.deepEqual([mock.values, a.appends.length], [range(6), 6]);
});

test('a function that waits for updates of its own stream gives its turn to them', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const stream = (await open()).stream('s');
  await stream.update(async (history) => {
    if (history.values.length === 0) await Promise.all(range(4).map(() => stream.update(count)));
    return count(history);
  });
  assert.deepEqual([mock.values, a.appends.length], [range(5), 6]);
});

test('an update that waits for its turn can be aborted, and passes an append that hangs', async (t) => {
  const { a, b, open } = await mockCluster(t);
  const stream = (await open()).stream('s');
  a.onAppend = b.onAppend = () => undefined;
  const abort = new AbortController();
  const hung = stream.update(count, { signal: abort.signal }).catch(() => 'ended');
  const aborted = stream.update(count, { signal: AbortSignal.timeout(10) });
  await assert.rejects(Promise.race([aborted, sleep(800)]), { name: 'TimeoutError' });
  assert.equal(await Promise.race([hung, stream.update(() => [])]), undefined);
  abort.abort();
});

test('without a quorum a decision that appends nothing fails', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  const log = await open({ timeout: 500 });
  a.cutOffAt = b.cutOffAt = mock.last;
  await assert.rejects(seenBy(log, () => []), UnavailableError);
});

for (const kind of ['update', 'aggregate']) {
  test(`an ${kind} that writes past its stream is refused`, async (t) => {
    const { mock, open } = await mockCluster(t);
    const log = await open();
    const update = (...values: unknown[]) => kind === 'update'
      ? log.stream('seat', 'row').update(() => values)
      : log.aggregate(0, (state) => state + 1).update('seat', () => values);
    await update();
    await update(labeled(0, { streams: ['guest'] }), 1);
    await update(labeled(2, { streams: ['guest', 'seat'] }));
    await assert.rejects(update(labeled(3, { streams: ['guest'] })),
      { name: 'InvalidRequestError', message: /"seat".*only to other streams/ });
    assert.deepEqual(mock.values, range(3));
  });
}
