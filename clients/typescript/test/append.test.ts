import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { test } from 'node:test';
import {
  AuthError, bytes, ConflictError, InvalidRequestError, labeled, NotSubmittedError, OtherLogError, text,
  UnknownOutcomeError,
} from '../src/node.js';
import { mockCluster, range, until } from './mock.js';

test('appends that are not awaited share batches, and each gets its own position', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  const positions = await Promise.all([log.appendAll([0, 1]), ...range(2500).slice(2).map((n) => log.append(n))]);
  assert.deepEqual(mock.values, range(2500));
  assert.deepEqual(a.appends.map(({ values }) => values.length), [1000, 1000, 500]);
  assert.deepEqual(positions.map(String),
    mock.entries.toSpliced(1, 1).map(({ instance, index }) => `${mock.id}/${instance}:${index}`));
});

test('the order of the calls survives refusals, unknown outcomes and missing indexes', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  let turn = 0;
  a.onAppend = b.onAppend = (write) => [
    () => ({ problem: 'overloaded' }),
    () => (write(), { problem: 'unknown' }),
    () => ({ ...write(), index: null }),
    write,
  ][turn++ % 4]?.();
  const log = await open();
  await Promise.all(range(3000).map((n) => log.append(n)));
  assert.deepEqual(mock.values, range(3000));
});

for (const key of [undefined, 'own']) {
  const way = key === undefined ? 'on the WebSocket' : 'with its own key';

  test(`an append ${way} is written once if the host dies before it answers`, async (t) => {
    const { mock, a, open } = await mockCluster(t);
    a.onAppend = (write) => {
      write();
      a.kill();
      return undefined;
    };
    assert.equal(String(await (await open()).append('x', { key })), `${mock.id}/2:0`);
    assert.deepEqual(mock.values, ['x']);
  });

  test(`the position of an append ${way} names the log of its outcome, however quick a restore is`, async (t) => {
    const { mock, a, open } = await mockCluster(t);
    const log = await open();
    a.onAppend = (write) => {
      mock.restore(1);
      return write();
    };
    assert.equal(String(await log.append('x', { key })), 'bbbbbbbbbbbbbbbb/2:0');
  });

  test(`an append ${way} is not submitted if no host is up, and unknown if a host may have it`, async (t) => {
    const { a, b, open } = await mockCluster(t);
    const [first, second] = [await open({ timeout: 500 }), await open({ timeout: 500 })];
    a.onAppend = () => {
      a.kill();
      return undefined;
    };
    b.onAppend = () => ({ problem: 'not-submitted' });
    await assert.rejects(first.append(1, { key }), UnknownOutcomeError);
    // An attempt that is under way at the deadline has an unknown outcome, so the host goes after its first refusal.
    b.onAppend = () => {
      setImmediate(() => b.kill());
      return { problem: 'not-submitted' };
    };
    await assert.rejects(second.append(1, { key }), NotSubmittedError);
  });
}

test('an append with its own key is not submitted if it ends while it connects', async (t) => {
  const { a, b, open } = await mockCluster(t);
  const log = await open();
  a.kill();
  b.kill();
  await assert.rejects(log.stream().read({ signal: AbortSignal.timeout(100) }));
  const abort = new AbortController();
  const abortSoon = () => process.nextTick(() => abort.abort());
  subscribe('net.client.socket', abortSoon);
  t.after(() => unsubscribe('net.client.socket', abortSoon));
  await assert.rejects(log.append(1, { key: 'k', signal: abort.signal }), NotSubmittedError);
});

test('a hung host is left after a second, and later calls avoid it', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  await log.append(0);
  a.hangs = true;
  const start = performance.now();
  for (const n of [1, 2, 3, 4]) await log.append(n);
  await log.append(5, { key: 'k' });
  assert.deepEqual((await log.stream().read()).values, range(6));
  assert.ok(performance.now() - start < 2000);
  assert.deepEqual(mock.values, range(6));
});

test('a frame that the service does not understand is refused at once', async (t) => {
  const { mock, a, b, open } = await mockCluster(t);
  a.takesKeys = b.takesKeys = false;
  await assert.rejects((await open()).append(1, { key: 'k' }), { name: 'InvalidRequestError', message: /older/ });
  assert.deepEqual(mock.values, []);
});

test('a refusal by one host is no verdict while another host may have the append', async (t) => {
  const { a, b, open } = await mockCluster(t);
  const log = await open();
  b.onAppend = () => ({ problem: 'too-large' });
  a.onAppend = () => ({ problem: 'unknown' });
  await assert.rejects(log.append(1), UnknownOutcomeError);
  b.token = 'another';
  await assert.rejects((await open()).append(1, { key: 'k' }),
    (error) => error instanceof UnknownOutcomeError && error.cause instanceof AuthError);
});

test('a handshake that no append waits for is given up, because it would keep Node running', async (t) => {
  const { a, open } = await mockCluster(t);
  const log = await open();
  const abort = new AbortController();
  a.hangs = true;
  const append = assert.rejects(log.append(1, { signal: abort.signal }), NotSubmittedError);
  await until(() => a.handshakes === 1);
  abort.abort();
  await append;
  await until(() => a.handshakes === 0);
});

test('a wrong or oversized append fails alone', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  const outcomes = await Promise.allSettled([
    log.append(0), log.append(1), log.append('wrong', { streams: ['a*'] }), log.append(2),
    log.append('x'.repeat(1 << 20)), log.append(3),
  ]);
  assert.deepEqual(outcomes.map((each) => each.status === 'rejected' && each.reason instanceof InvalidRequestError),
    [false, false, true, false, true, false]);
  assert.deepEqual(mock.values, range(4));
});

test('what is no append is refused before it is sent', async (t) => {
  const { a, open } = await mockCluster(t);
  const log = await open();
  const history = await log.streamsWithPrefix('a').read();
  for (const append of [
    log.append(undefined), log.append(1n), log.appendAll([]), log.appendAll('ab' as never),
    log.append(1, { stream: 'a' } as never), log.append(1, { streams: 'a' as never }),
    log.append(1, { headers: { n: 1 as never } }), log.append(1, { headers: new Map() as never }),
    log.append(1, { key: 'a b' }), log.append(1, { ifUnchanged: history }),
    log.append(1, { ifUnchanged: { streams: [], next: history.next } }),
    log.append(1, { ifUnchanged: { streams: ['a'], next: '2:0' as never } }),
  ].map((each) => assert.rejects(each, InvalidRequestError))) await append;
  await assert.rejects((await open({ codec: text })).append('\ud800'), /surrogate/);
  assert.deepEqual(a.appends, []);
});

test('an append has streams for all of its values or for none', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  const own = labeled(1, { streams: ['a'] });
  for (const bare of [0, labeled(0, { headers: { by: 'ann' } }), labeled(0, { streams: [] })]) {
    await assert.rejects(log.appendAll([bare, own]), { name: 'InvalidRequestError', message: /with and without/ });
  }
  await log.appendAll([0, own], { streams: ['b'] });
  await log.appendAll([own, own]);
  await log.appendAll([2, labeled(3, { headers: { by: 'ann' } })]);
  assert.deepEqual(mock.values, [0, 1, 1, 1, 2, 3]);
});

test('values keep their bytes and their labels', async (t) => {
  const { open } = await mockCluster(t);
  const all = Uint8Array.from(range(20_000));
  const log = await open({ codec: bytes });
  await log.appendAll([all, labeled(new Uint8Array(), { streams: ['b'], headers: { own: '2' } })],
    { streams: ['a'], headers: { common: '1' } });
  assert.deepEqual((await log.stream('a').read()).entries.map((each) => [each.value, each.streams, each.headers]), [
    [all, ['a'], { common: '1' }], [new Uint8Array(), ['a', 'b'], { common: '1', own: '2' }],
  ]);
  const texts = await open({ codec: text });
  const values = ['\ufeffü😀', '\0'.repeat(300_000)];
  await texts.appendAll(values, { streams: ['t'] });
  assert.deepEqual((await texts.stream('t').read()).values, values);
});

test('a condition fails with its conflict, or because a restore has left out its position', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  const empty = await log.stream('a').read();
  const position = await log.append(1, { streams: ['a'], ifUnchanged: empty });
  await assert.rejects(log.append(2, { ifUnchanged: empty }), (error) => {
    assert.ok(error instanceof ConflictError);
    assert.deepEqual(error.conflicts, [{ kind: 'stream', name: 'a', expected: empty.next, actual: position }]);
    return true;
  });
  const history = await log.stream('a').read();
  mock.restore(1);
  await assert.rejects(log.append(3, { ifUnchanged: history }), OtherLogError);
});

test('conditional appends are under way together', async (t) => {
  const { a, open } = await mockCluster(t);
  const log = await open();
  const { next } = await log.stream().read();
  a.onAppend = () => undefined;
  const all = Promise.all(range(50).map((n) => log.append(n, { ifUnchanged: { streams: ['a'], next } })));
  await until(() => a.appends.length === 50);
  a.kill();
  await all;
});

test('an aborted append says whether it may be written, and leaves its neighbours alone', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  const abort = new AbortController();
  a.onAppend = () => undefined;
  const sent = assert.rejects(log.append('sent', { signal: abort.signal }), UnknownOutcomeError);
  const neighbour = log.append('neighbour');
  await until(() => a.appends.length === 1);
  const waiting = assert.rejects(log.append('waiting', { signal: abort.signal }), NotSubmittedError);
  abort.abort();
  a.kill();
  await Promise.all([sent, waiting, neighbour, log.close()]);
  assert.deepEqual(mock.values, ['sent', 'neighbour']);
});

test('waiting appends are bounded, and ready() says when there is room', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open({ codec: text, timeout: 60_000 });
  const value = 'x'.repeat(1 << 19);
  const taken = Promise.all(range(128).map(() => log.append(value)));
  const refused = assert.rejects(log.append(value), { name: 'NotSubmittedError', message: /ready\(\)/ });
  await log.ready().then(() => assert.ok(mock.entries.length > 120));
  await Promise.all([taken, refused]);
});

test('close waits for appends, and then refuses calls', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  void log.append(1);
  await log.close();
  assert.deepEqual(mock.values, [1]);
  await assert.rejects(log.append(2), /the log is closed/);
  await assert.rejects(log.stream().read(), /the log is closed/);
});
