import assert from 'node:assert/strict';
import { test } from 'node:test';
import { noteKeys } from '../src/command-key.js';
import {
  type Aggregate, type AggregateEvent, InvalidRequestError, labeled, type Log, Position, RepeatedCommandError,
  UnknownOutcomeError, type Values,
} from '../src/node.js';
import { mockCluster, range } from './mock.js';

const push = <T>(list: T[], event: T) => (list.push(event), list);
const refuse = () => assert.fail('refused');
const repeatAt = (position: Position | undefined) => ({ name: 'RepeatedCommandError', position });

type Form = (log: Log<number>, evolve?: typeof push<number>) => Aggregate<number[], number>;
const made: Form = (log, evolve = push) =>
  log.aggregateFrom<number[]>(() => [], (list, { value }) => evolve(list, value), { ifErased: () => [-1] });
const copied: Form = (log, evolve = push) =>
  log.aggregate<number[]>([], evolve, { ifErased: [-1], copy: (list) => [...list] });

type Update = (decide: () => Values<number> | Promise<Values<number>>, key: string | null)
  => Promise<Position | undefined>;
const updateOf = (log: Log<number>, form: Form | undefined): Update => {
  const lists = form?.(log);
  return (decide, key) => lists ? lists.update('s', decide, { key })
    : log.stream('s').update(decide, { key, from: 'earliest' });
};

for (const [name, form] of Object.entries({ made, copied, stream: undefined })) {
  test(`${name}: a key is used up only by a write, and a repeat gets the first position`, async (t) => {
    const { mock, a, b, open } = await mockCluster(t);
    const update = updateOf(await open(), form);
    assert.equal(await update(() => [], 'k'), undefined);
    await assert.rejects(update(refuse, 'k'), /refused/);
    await assert.rejects(update(() => [labeled(1, { streams: ['other'] })], 'k'), InvalidRequestError);
    for (const key of ['a b', 7 as never]) await assert.rejects(update(refuse, key), InvalidRequestError);
    await assert.rejects(update(refuse, null), /refused/);
    a.onAppend = (write) => (write(), { problem: 'unknown' });
    b.onAppend = () => ({ problem: 'role-too-small' });
    await assert.rejects(update(() => [labeled(1, { streams: ['other'] }), 2], 'k'), UnknownOutcomeError);
    assert.deepEqual([(await update(refuse, 'k'))?.place, mock.values], ['2:0', [1, 2]]);
  });

  test(`${name}: erased events hide no repeat, and a twin is found`, async (t) => {
    t.mock.method(Math, 'random', () => 0);
    const { mock, open } = await mockCluster(t);
    const [update, twin] = [updateOf(await open(), form), updateOf(await open(), form)];
    await update(() => [1], 'erased');
    mock.erase({ stream: 's' });
    for (const [n, decide] of [() => [1], () => [2], () => [], refuse].entries()) {
      await assert.rejects(update(decide, 'erased'), repeatAt(undefined));
      assert.equal(await update(() => [], `k${n}`), undefined);
      const position = await update(() => twin(() => [1], `k${n}`).then(decide), `k${n}`);
      assert.deepEqual([position?.instance, mock.entries.length], [mock.last, n + 2]);
    }
  });

  if (form === undefined) continue;

  test(`${name}: of two twins with equal events, only the one that has written gets its result`, async (t) => {
    const { mock, open } = await mockCluster(t);
    const [one, other] = [form(await open()), form(await open())];
    await assert.rejects(one.decide('s', async () => {
      await other.update('s', () => [1], { key: 'k' });
      return { result: 'mine', values: [1] };
    }, { key: 'k' }), repeatAt(Position.of(mock.id, 2, 0)));
  });

  for (const erases of [false, true]) {
    test(`${name}: an aborted load ${erases ? 'outlasts no erasure' : 'is continued'}`, async (t) => {
      const { mock, a, open } = await mockCluster(t);
      a.pageValues = 2;
      range(5).forEach((n) => mock.add(n, 's'));
      let abort = new AbortController();
      const folded: number[] = [];
      const lists = form(await open(), (list, event) => (abort.abort(), folded.push(event), push(list, event)));
      for (const events of [2, 4]) {
        abort = new AbortController();
        await assert.rejects(lists.update('s', refuse, { signal: abort.signal }), { name: 'AbortError' });
        assert.deepEqual(folded, range(events));
      }
      if (erases) mock.erase({ stream: 's', upTo: '2:0' });
      assert.deepEqual([await lists.read('s'), folded.length], erases ? [[-1, 1, 2, 3, 4], 8] : [range(5), 5]);
    });
  }
}

test('a key is refused at another stream, and recognised before the start of a history', async (t) => {
  t.mock.method(Math, 'random', () => 0);
  const log = await (await mockCluster(t)).open();
  const update = (values: number[]) => log.stream('s').update(() => values, { key: 'k', from: 'latest' });
  assert.equal(await update([]), undefined);
  assert.ok(await update([1]));
  await assert.rejects(update([]), RepeatedCommandError);
  await assert.rejects(log.stream('other').update(() => [1], { key: 'k' }), InvalidRequestError);
});

test('keys are forgotten after a day, and foreign headers are ignored', () => {
  const values = ['old 0 a', 'kept 0 a', 'new 0 a', 'foreign'].map((text, day) => ({
    instance: day + 1, index: 0, value: '', time: `2027-01-1${day}T00:00:00Z`, headers: { 'synod-command': text },
  }));
  const page = { values, next: Position.of('log', 9, 0), isComplete: true, hasErased: false, lastErasure: 0 };
  assert.deepEqual([...noteKeys(page).keys()], ['kept', 'new']);
});

test('the fold gets each entry once, as the log has it, also through a conflict', async (t) => {
  const { mock, open } = await mockCluster(t);
  const seen: AggregateEvent<unknown>[] = [];
  const lists = (await open()).aggregateFrom(() => seen, push);
  const labels = { streams: ['other', 's'], headers: { type: 'Paid' } };
  mock.add('old', 's');
  const position = await lists.update('s', ({ length }) => {
    if (length === 1) mock.add('rival', 's');
    return [labeled(length, labels)];
  });
  assert.deepEqual((await lists.read('s')).slice(2), [{ value: 2, stream: 's', position, ...labels }]);
});

test('no event is folded into a state that a slow function or a reader holds', async (t) => {
  const lists = made(await (await mockCluster(t)).open());
  const read = await lists.read('s');
  await lists.update('s', () => [1]);
  await lists.update('s', async (held) => {
    for (const event of [2, 3]) await lists.update('s', () => [event]);
    assert.deepEqual([read, held], [[], [1]]);
    return [];
  });
  assert.deepEqual(await lists.read('s'), [1, 2, 3]);
});

test('a key inside a decision is refused, since the call takes it', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open<number>();
  const refusal = { name: 'InvalidRequestError', message: /give the option 'key'/ };
  const decision = { result: 0, values: [1], key: 'k' };
  await assert.rejects(made(log).decide('s', () => decision), refusal);
  await assert.rejects(log.stream('s').update(() => decision as never), refusal);
  await made(log).decide('s', () => ({ result: 0, values: [2] }), { key: 'k' });
  assert.deepEqual(mock.values, [2]);
});

test('aggregateFrom refuses a state in place of a function', async (t) => {
  const log = await (await mockCluster(t)).open();
  assert.throws(() => log.aggregateFrom(0 as never, () => 0), InvalidRequestError);
});
