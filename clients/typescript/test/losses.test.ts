import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test, type TestContext } from 'node:test';
import * as synod from '../src/node.js';
import { mockCluster } from './mock.js';

const refusal = (remedy: string) => ({ name: 'LogGoneError', message: new RegExp(`'seat' is erased.*${remedy}`) });

/** Returns a log in which the stream `seat` has lost its booking with the stream `guest`. */
async function start(t: TestContext) {
  const cluster = await mockCluster(t);
  const log = await cluster.open();
  await log.append('booked', { streams: ['seat', 'guest'] });
  await log.erase('guest');
  cluster.a.appends.length = 0;
  return { ...cluster, log, seat: log.stream('seat') };
}

test('an update that has not asked for erased values is refused, whatever it decides', async (t) => {
  const { a, seat } = await start(t);
  const decisions: synod.Decide<unknown>[] = [
    () => ['booked'], () => [], () => assert.fail('no such booking'),
    (history) => history.values.length === 0 || history.hasErased ? ['booked'] : [],
  ];
  for (const decide of decisions) await assert.rejects(seat.update(decide), refusal('hasErased.*earliest'));
  assert.deepEqual(a.appends, []);
});

test('an update runs if it asks for erased values, accepts what is left, or has lost nothing', async (t) => {
  const { log, seat } = await start(t);
  assert.equal(await seat.update(({ hasErased, values }) => hasErased || values.length ? [] : ['booked']), undefined);
  assert.ok(await seat.update(async (history) => await Promise.resolve(history.hasErased) ? ['checked'] : []));
  assert.ok(await seat.update(() => ['left'], { from: 'earliest' }));
  assert.ok(await seat.update(() => ['since'], { from: await log.position() }));
  assert.ok(await log.stream('other').update(() => ['booked']));
});

test('each run of an update must ask for erased values itself', async (t) => {
  const { mock, seat } = await start(t);
  let runs = 0;
  await assert.rejects(seat.update((history) => {
    if (runs++ === 0 && history.hasErased) mock.add('rival', 'seat');
    return ['booked'];
  }), refusal('hasErased'));
});

test('a history with erased values is a condition only once it was asked, in any copy of the module', async (t) => {
  const { a, log, seat } = await start(t);
  const other = await (createRequire(import.meta.url)('synod-client') as typeof synod)
    .connect(`synod://127.0.0.1:${a.port}`);
  t.after(() => other.close());
  const history = await seat.read();
  for (const each of [log, other]) {
    await assert.rejects(each.append('booked', { ifUnchanged: [history] }), refusal('hasErased'));
  }
  assert.equal(history.hasErased, true);
  assert.ok(await log.append('booked', { ifUnchanged: history }));
});

for (const form of ['aggregate', 'aggregateFrom'] as const) {
  test(`${form} refuses a stream with an erased event, unless it has a state for that`, async (t) => {
    const { mock, open } = await mockCluster(t);
    mock.erasureMark = 1;
    const log = await open<number>();
    const sums = (ifErased?: number) => form === 'aggregate'
      ? log.aggregate(0, (sum, event) => sum + event, { ifErased })
      : log.aggregateFrom(() => 0, (sum, { value }) => sum + value,
        { ifErased: ifErased === undefined ? undefined : () => ifErased });
    const kept = sums();
    await kept.update('seat', () => [100, synod.labeled(-100, { streams: ['seat', 'guest'] })]);
    await log.erase('guest');
    for (const each of [kept, sums()]) {
      await assert.rejects(each.update('seat', () => [-100]), refusal('ifErased'));
      await assert.rejects(each.decide('seat', (result) => ({ result })), refusal('ifErased'));
      await assert.rejects(each.read('seat'), refusal('ifErased'));
    }
    assert.equal(mock.entries.length, 2);
    assert.ok(await kept.update('other', () => [1]));
    assert.equal(await sums(-1000).read('seat'), -900);
  });
}
