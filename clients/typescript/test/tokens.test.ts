import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { describe, test, type TestContext } from 'node:test';
import { inspect } from 'node:util';
import { AuthError, InvalidRequestError } from '../src/node.js';
import { mockCluster, range, until } from './mock.js';

/** Starts hosts that take one token at a time. */
async function guarded(t: TestContext) {
  const cluster = await mockCluster(t);
  const state = { number: 0, asked: 0 };
  const expire = () => {
    state.number++;
    [cluster.a, cluster.b].forEach((host) => host.replaceToken(`secret-${state.number}`));
  };
  const tokens = () => {
    state.asked++;
    return Promise.resolve(`secret-${state.number}\r\n`);
  };
  /** The next append is written, but its token expires before its outcome is sent. */
  const expireInFlight = () => {
    cluster.a.onAppend = cluster.b.onAppend = (write) => {
      cluster.a.onAppend = cluster.b.onAppend = (next) => next();
      write();
      expire();
      return undefined;
    };
  };
  expire();
  return { ...cluster, state, expire, expireInFlight, tokens };
}

void describe('tokens', { concurrency: true }, () => {
  test('appends, a follower and a consumer go on without loss or duplicates when tokens expire', async (t) => {
    const { mock, open, tokens, expireInFlight } = await guarded(t);
    const log = await open({ tokens });
    const copies: unknown[] = [];
    const following = (async () => {
      for await (const { value } of log.stream('out').follow()) copies.push(value);
    })();
    const consuming = log.consumer('c', ['in']).process(({ value }) => ({ values: [value], streams: ['out'] }));
    for (const round of range(4)) {
      expireInFlight();
      await Promise.all(range(5).map((at) => log.append(5 * round + at, { streams: ['in'] })));
    }
    await until(() => copies.length >= 20);
    await log.close();
    await Promise.all([following, consuming]);
    assert.deepEqual(copies, range(20));
    assert.equal(mock.values.length, 40);
  });

  test('calls that are refused together share one new token', async (t) => {
    const { open, tokens, expire, state } = await guarded(t);
    const log = await open({ tokens });
    await log.stream().read();
    expire();
    await Promise.all(range(20).map((at) => log.append(at, { key: `k${at}` })));
    assert.equal(state.asked, 2);
  });

  test('a supplier may fail once, and may be late with the new token', async (t) => {
    const { open } = await guarded(t);
    const answers = [() => 'secret-0', () => assert.fail(), () => 'secret-1'];
    await open({ tokens: () => answers.shift()?.() ?? '' });
  });

  test('a new WebSocket takes the last token while the supplier fails, until a host refuses it', async (t) => {
    const { open, expire } = await guarded(t);
    let asked = 0;
    const log = await open({ tokens: () => asked++ === 0 ? 'secret-1' : assert.fail(), timeout: 2000 });
    const staleAt = performance.now() + 1000;
    await until(() => performance.now() > staleAt);
    await log.append(1);
    assert.equal(asked, 2);
    expire();
    await assert.rejects(log.append(2), /the supplier of tokens has thrown/);
  });

  test('followers and a consumer outlast an outage of the provider, warn of it, and ask seldom', async (t) => {
    const warn = t.mock.method(console, 'warn', () => undefined);
    const [stale, next] = ['eyJh.first.signed', 'eyJh.next.signed'];
    const outages: [() => string | Promise<string>, RegExp][] = [
      [() => { throw new RangeError(); }, /no valid token.*RangeError/],
      [() => new Promise(() => undefined), /no valid token.*has not answered/],
      [() => stale, /no valid token.*wrong-token/],
    ];
    await Promise.all(outages.map(async ([inOutage, message]) => {
      const { a, b, open } = await mockCluster(t);
      let supply: typeof inOutage = () => stale;
      let asked = 0;
      const tokens = () => {
        asked++;
        return supply();
      };
      const log = await open({ tokens, timeout: 1500 });
      const seen: unknown[] = [];
      const runs = Promise.all([
        log.consumer('c', ['in']).forEach(({ value }) => void seen.push(value)),
        ...range(9).map(async () => {
          for await (const { value } of log.stream('in').follow()) seen.push(value);
        }),
      ]);
      // The short timeout is meant for the outage. A busy machine may miss it while all these readers connect.
      const first = () => log.append(1, { streams: ['in'], key: 'first' });
      await first().catch(first).catch(first);
      await until(() => seen.length === 10);
      [supply, asked] = [inOutage, 0];
      [a, b].forEach((host) => host.replaceToken(next));
      await assert.rejects(log.stream().read(), { name: 'UnavailableError', message });
      await assert.rejects(log.append(0), { name: 'NotSubmittedError', message });
      await until(() => warn.mock.calls.some((call) => message.test(String(call.arguments[1]))));
      assert.ok(asked <= 10, `${asked} questions`);
      supply = () => next;
      await (await open({}, `${next}@`)).append(2, { streams: ['in'] });
      await until(() => seen.filter((value) => value === 2).length === 10);
      await log.close();
      await runs;
    }));
  });

  test('a host that refuses every token is passed over', async (t) => {
    const { mock, a, open, tokens } = await guarded(t);
    a.replaceToken('outdated');
    const log = await open({ tokens });
    await log.append(1);
    await log.append(2, { key: 'k' });
    assert.deepEqual(mock.values, [1, 2]);
  });

  test('a withdrawn token leaves the append in flight unknown, and refuses later calls', async (t) => {
    for (const isFixed of [true, false]) {
      const { mock, open, expireInFlight } = await guarded(t);
      const log = await (isFixed ? open({}, 'secret-1@') : open({ tokens: () => 'secret-1' }));
      expireInFlight();
      await assert.rejects(log.append(1), { name: 'UnknownOutcomeError', message: /wrong-token/ });
      const later = [log.append(2), log.consumer('c').forEach(() => undefined)];
      await Promise.all(later.map((call) => assert.rejects(call, AuthError)));
      assert.deepEqual(mock.values, [1]);
    }
  });

  test('a supplier that throws, hangs or returns rubbish is named, and nothing of it is printed', async (t) => {
    const { open } = await guarded(t);
    const suppliers: [() => unknown, RegExp][] = [
      [() => JSON.parse('secret-1') as unknown, /has thrown SyntaxError/],
      [() => readFile('secret-1'), /has thrown Error \(ENOENT\)/],
      [() => new Promise(() => undefined), /has not answered within 500 ms/],
      [() => ({ token: 'secret-1' }), /a string, not object/],
      [() => 'Bearer secret-1', /without 'Bearer'/],
      [() => '', /printable ASCII/],
    ];
    await Promise.all(suppliers.map(([tokens, message]) => assert.rejects(open({ tokens, timeout: 1000 } as never),
      (error) => error instanceof AuthError && message.test(error.message) && !inspect(error).includes('secret-'))));
    await assert.rejects(open({ tokens: 'secret-1' } as never), InvalidRequestError);
    await assert.rejects(open({ tokens: () => 'secret-1' }, 'secret-1@'), InvalidRequestError);
  });

  test('a signal ends the wait for the supplier', async (t) => {
    const { open } = await guarded(t);
    const tokens = () => new Promise<string>(() => undefined);
    await assert.rejects(open({ tokens, signal: AbortSignal.timeout(10) }), { name: 'TimeoutError' });
  });

  test("an append beyond the token's prefixes is not repeated, and does not fail its neighbours", async (t) => {
    const { mock, a, b, open, tokens } = await guarded(t);
    a.onAppend = (write, { values }) =>
      values.every(({ streams }) => streams?.[0] === 'own') ? write() : { problem: 'role-too-small' };
    const log = await open({ tokens });
    await assert.rejects(log.append(0, { streams: ['other'] }), AuthError);
    assert.equal(a.appends.length + b.appends.length, 1);
    await Promise.all(range(5).map((at) => at === 2
      ? assert.rejects(log.append(at, { streams: ['other'] }), AuthError) : log.append(at, { streams: ['own'] })));
    assert.deepEqual(mock.values, [0, 1, 3, 4]);
  });
});
