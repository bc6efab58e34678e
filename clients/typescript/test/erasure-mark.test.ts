import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { InvalidRequestError, json, type Log, type Position, type Values } from '../src/node.js';
import { mockCluster, range } from './mock.js';

type Update = (
  decide: (values: readonly unknown[]) => Values<unknown>, key?: string, stream?: string,
) => Promise<Position | undefined>;

const push = (list: unknown[], event: unknown) => (list.push(event), list);
const count = (values: readonly unknown[]) => [values.length];
const echo = (values: readonly unknown[]) => [values.join()];

const COPIED = { copy: (list: unknown[]) => [...list], ifErased: [] };

const FORMS: Record<string, (log: Log<unknown>) => Update> = {
  stream: (log) => (decide, key, stream = 's') =>
    log.stream(stream).update(({ values }) => decide(values), { key, from: 'earliest' }),
  copied: (log) => {
    const lists = log.aggregate<unknown[]>([], push, COPIED);
    return (decide, key, stream = 's') => lists.update(stream, decide, { key });
  },
  'in place': (log) => {
    const lists = log.aggregateFrom<unknown[]>(() => [], (list, { value }) => push(list, value),
      { ifErased: () => [] });
    return (decide, key, stream = 's') => lists.update(stream, decide, { key });
  },
};

/** Returns a client that has written `secret` to the stream `s`, and knows the erasure mark 1. */
async function start(t: TestContext, form: (log: Log<unknown>) => Update, erasureMark = 1, offersMark = true) {
  const cluster = await mockCluster(t);
  const { mock, a } = cluster;
  mock.erasureMark = erasureMark;
  a.offersMark = offersMark;
  const decoded: unknown[] = [];
  const decode = (data: Uint8Array) => {
    const value = json.decode(data);
    if (value === 'undecodable') throw new Error('undecodable');
    return decoded[decoded.push(value) - 1];
  };
  const update = form(await cluster.open({ codec: { ...json, decode } }));
  /** Returns the reads of some work, and then its appends with their marks. */
  const requests = async (work: () => Promise<unknown>) => {
    a.reads.length = a.appends.length = 0;
    await work();
    return [...a.reads.map((read) => read.endsWith('linearizable') ? 'quorum' : 'page'),
      ...a.appends.map((append) => `append ${append.erasureMark ?? 'unguarded'}`)];
  };
  const opening = await requests(() => update(() => ['secret']));
  return { ...cluster, update, requests, opening, decoded };
}

for (const [name, form] of Object.entries(FORMS)) {
  /** What a call reads before it decides, if it has used the stream before. */
  const read = name === 'stream' ? ['page'] : [];

  for (const key of [undefined, 'k']) {
    const kind = `${name}${key ? ' with a key' : ''}`;

    test(`${kind}: a write takes one guarded append, and a page without a quorum if no state is kept`, async (t) => {
      const { mock, update, requests, opening } = await start(t, form);
      assert.deepEqual(opening, ['quorum', 'append unguarded']);
      for (const n of range(2)) {
        assert.deepEqual(await requests(() => update(count, key && `k${n}`)), [...read, 'append 1']);
      }
      assert.deepEqual(await requests(() => update(count, key, 'new')), ['page', 'append 1']);
      assert.deepEqual(mock.values, ['secret', 1, 2, 0]);
    });

    for (const lags of [false, true]) {
      test(`${kind}: no decision that counts rests on an erased value${lags ? ', despite lag' : ''}`, async (t) => {
        for (const outdated of [echo, () => [], () => assert.fail('outdated'), () => range(1001)]) {
          const { mock, a, update } = await start(t, form);
          if (lags) a.lagging = mock.frozen();
          mock.erase({ stream: 's' });
          assert.ok(await update((values) => values.length > 0 ? outdated(values) : ['clean'], key));
          assert.deepEqual(mock.entries.map(({ value }) => value), ['', '"clean"']);
        }
      });
    }

    test(`${kind}: no decision that counts lacks what a lagging host lacks`, async (t) => {
      for (const outdated of [echo, () => [], () => assert.fail('outdated'), () => range(1001)]) {
        const { mock, a, update } = await start(t, form);
        a.lagging = mock.frozen();
        mock.add('rival', 's');
        await update((values) => values.length < 2 ? outdated(values) : echo(values), key);
        assert.deepEqual(mock.values, ['secret', 'rival', 'secret,rival']);
      }
    });

    test(`${kind}: a decision without values stands if a quorum has nothing new`, async (t) => {
      const { update, requests } = await start(t, form);
      let calls = 0;
      assert.deepEqual(await requests(() => update(() => (calls++, []), key)), [...read, 'quorum']);
      await assert.rejects(update(() => assert.fail(`call ${++calls}`), key), /call 2/);
    });

    test(`${kind}: a refusal is reported only from a confirmed decision`, async (t) => {
      const { update, requests } = await start(t, form);
      assert.deepEqual(await requests(() => assert.rejects(update(() => range(1001), key), InvalidRequestError)),
        [...read, 'quorum', 'append 1', 'append unguarded']);
    });

    test(`${kind}: a call reads first in a log that offers no mark`, async (t) => {
      const { mock, update, requests } = await start(t, form, 1, false);
      assert.deepEqual(await requests(() => update(count, key)), ['quorum', 'append unguarded']);
      mock.erase({ stream: 's' });
      await update((values) => (assert.deepEqual(values, []), ['clean']), key && 'next');
      assert.equal(mock.entries.at(-1)?.value, '"clean"');
    });
  }

  test(`${name}: the first append asks for a mark`, async (t) => {
    const { update, requests, opening } = await start(t, form, 0);
    assert.deepEqual([opening, await requests(() => update(count)), await requests(() => update(count))],
      [['quorum', 'append 0'], ['quorum', 'append unguarded'], [...read, 'append 2']]);
  });

  test(`${name}: a page without a usable mark is fetched again with a quorum`, async (t) => {
    const { mock, update, requests } = await start(t, form);
    mock.erasureMark = 0;
    assert.deepEqual(await requests(() => update(count, undefined, 'new')), ['page', 'quorum', 'append 0']);
  });

  test(`${name}: a repeat is confirmed, and finds a key of its own client or of another`, async (t) => {
    const { mock, a, open, update, requests } = await start(t, form);
    const own = await update(count, 'own');
    const repeat = async (key: string, first: Position | undefined, decide: typeof count) =>
      assert.deepEqual(await update(decide, key), first);
    assert.deepEqual(await requests(() => repeat('own', own, () => assert.fail())), [...read, 'quorum']);
    for (const [n, decide] of [count, () => []].entries()) {
      a.lagging = mock.frozen();
      await repeat(`k${n}`, await form(await open())(count, `k${n}`), decide);
    }
    assert.deepEqual(mock.values, ['secret', 1, 2, 3]);
  });

  test(`${name}: an erased value that a lagging host still has fails no call`, async (t) => {
    const { mock, a, update } = await start(t, form);
    mock.add('undecodable', 'new');
    a.lagging = mock.frozen();
    mock.erase({ stream: 'new' });
    assert.ok(await update(count, undefined, 'new'));
  });

  test(`${name}: an unrelated erasure decodes nothing again`, async (t) => {
    const { mock, update, decoded } = await start(t, form);
    decoded.length = 0;
    let calls = 0;
    await update((values) => (calls++ === 0 && mock.erase({ stream: 'other' }), count(values)));
    assert.deepEqual([calls, decoded.filter((value) => value === 'secret').length], [2, read.length]);
  });

  if (name === 'stream') continue;

  test(`${name}: an erasure costs a client one refused append`, async (t) => {
    const { mock, update, requests } = await start(t, form);
    await update(count, undefined, 'new');
    mock.erase({ stream: 'other' });
    assert.deepEqual(await requests(() => update(count)), ['page', 'append 1', 'append 4']);
    assert.deepEqual(await requests(() => update(count, undefined, 'new')), ['page', 'append 4']);
  });

  test(`${name}: a host that lacks the client's own events makes it fold none twice`, async (t) => {
    const { mock, a, update } = await start(t, form);
    a.lagging = mock.frozen();
    await update(count);
    mock.add('rival', 's');
    await update(echo);
    assert.equal(mock.values.at(-1), 'secret,1,rival');
  });
}

test('a shared append is guarded if one of its commands began after the last confirmation', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  mock.erasureMark = 1;
  mock.add('secret', 's');
  const lists = (await open()).aggregate<unknown[]>([], push, COPIED);
  let late: Promise<unknown> | undefined;
  a.onAppend = (write) => {
    const outcome = write();
    if (late === undefined) {
      mock.erase({ stream: 's' });
      late = lists.update('s', echo);
    }
    return outcome;
  };
  await Promise.all(range(2).map(() => lists.update('s', count)));
  await late;
  assert.deepEqual(a.appends.map(({ values, erasureMark }) => [values.length, erasureMark]).slice(0, 2),
    [[1, undefined], [2, 1]]);
  assert.ok(!mock.entries.some(({ value }) => value.includes('secret')));
});

test('the read of an aggregate, and an update from the latest position, ask a quorum at once', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  mock.erasureMark = 1;
  const log = await open();
  await log.stream('s').read();
  a.reads.length = 0;
  await log.aggregate(0, (state) => state + 1).read('s');
  await log.stream('s').update(() => [1], { from: 'latest' });
  assert.deepEqual(a.reads, ['values earliest linearizable', 'values latest linearizable']);
});

test('a state that is folded in place gets no event after a command has given it away', async (t) => {
  const lists = (await (await mockCluster(t)).open()).aggregateFrom<unknown[]>(() => [], push);
  assert.deepEqual(await lists.decide('s', (result) => ({ result, values: [1] })), []);
});
