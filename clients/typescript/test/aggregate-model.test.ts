import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isImmutable } from '../src/immutable.js';
import { RepeatedCommandError } from '../src/node.js';
import { mockCluster, range } from './mock.js';

const SEED = Number(process.env.SEED ?? 1);

/** Compares what the callers of two clients get with a plain fold over the log. Each event is a call's number. */
function compare<S>(
  kind: string, isCopyable: boolean, initial: () => S, evolve: (state: S, event: number) => S,
  view: (state: S) => unknown = (state) => state,
): void {
  const show = (state: S) => JSON.stringify([view(state)]);
  for (const form of isCopyable ? ['aggregateFrom', 'aggregate'] : ['aggregateFrom']) {
    test(`${form} answers as a plain fold of ${kind}, with SEED=${SEED}`, async (t) => {
      let seed = Buffer.from(kind + form).reduce((sum, byte) => sum + byte, SEED * 10_000);
      const draw = (bound: number) => (seed = seed * 48_271 % 2_147_483_647) % bound;
      const { mock, a, open } = await mockCluster(t);
      a.pageValues = 8;
      const plain = (count: number) => show((mock.values as number[]).slice(0, count).reduce(evolve, initial()));
      let foldFailures = 0;
      const fold = (state: S, event: number) => {
        const next = evolve(state, event);
        if (foldFailures-- > 0) throw new Error('fold');
        return next;
      };
      const copy = isImmutable(initial()) ? undefined : (state: S) => structuredClone(state);
      const clients = [await open<number>(), await open<number>()].map((log) => form === 'aggregate'
        ? log.aggregate(initial(), fold, { copy })
        : log.aggregateFrom(initial, (state, { value }) => fold(state, value)));
      const keys: (string | undefined)[] = [];

      const call = async () => {
        const key = draw(3) === 0 ? undefined : `k${(keys.length >> 2) + draw(2)}`;
        const [id, act, before] = [keys.push(key) - 1, draw(5), mock.entries.length];
        if (draw(6) === 0) mock.erase({ stream: 'other' });
        if (draw(4) === 0) a.lagging = draw(2) === 0 ? mock.frozen() : undefined;
        let rivals = draw(3) - 1;
        const answer = await clients[draw(2)]?.decide('s', (state) => {
          if (rivals-- > 0) mock.add(1000 + id, 's');
          if (act === 0) throw new Error(show(state));
          return { result: show(state), values: act === 1 ? [] : [id] };
        }, { key }).catch((error: unknown) => error instanceof RepeatedCommandError ? error : (error as Error).message);
        const own = mock.values.indexOf(id);
        const twin = mock.values.findIndex((event) => key !== undefined && event !== id && keys[Number(event)] === key);
        if (own >= 0) {
          assert.deepEqual([answer, twin, mock.values.lastIndexOf(id)], [plain(own), -1, own]);
        } else if (answer instanceof RepeatedCommandError) {
          assert.equal(answer.position?.place, `${mock.entries[twin]?.instance ?? 'none'}:0`);
        } else if (answer !== 'fold') {
          const counts = range((twin < 0 ? mock.entries.length : twin) + 1).slice(before);
          assert.ok(act < 2 && counts.some((count) => plain(count) === answer), `call ${id} got ${String(answer)}`);
        }
      };
      while (keys.length < 30) {
        foldFailures = draw(4) - 2;
        await Promise.all(range(1 + draw(3)).map(call));
      }
      foldFailures = 0;
      for (const client of clients) assert.equal(show(await client.read('s')), plain(Infinity));
    });
  }
}

class Counter {
  #sum = 0;
  add = (event: number) => (this.#sum += event, this);
  toJSON = () => this.#sum;
}
const [EVEN, ODD] = [Object.freeze({}), Object.freeze({})];

compare('a number', true, () => 0, (sum, event) => sum + event);
compare<number | undefined>('an optional', true, () => undefined, (_, event) => event % 3 ? event : undefined);
compare('nested data', true, () => ({ lines: [{ event: 0 }] }), (order, event) => (order.lines.push({ event }), order));
compare('a frozen list', true, () => Object.freeze([0]), (list, event) => Object.freeze([...list, event]));
compare('a map', true, () => new Map<number, number>(), (map, event) => map.set(map.size, event), (map) => [...map]);
compare('a date', true, () => new Date(0), (date, event) => (date.setTime(date.getTime() + event), date));
compare('a class', false, () => new Counter(), (counter, event) => counter.add(event));
compare('constants', true, () => EVEN, (parity) => parity === EVEN ? ODD : EVEN, (parity) => parity === EVEN);
compare('a function', false, () => () => 0, (sum, event) => () => sum() + event, (sum) => sum());
compare('a getter', false, () => ({ sum: 0, get twice() { return 2 * this.sum; } }),
  (state, event) => (state.sum += event, state));
compare('a live view', false, (list: number[] = []) => ({ list, view: new Proxy(list, {}) }),
  (state, event) => (state.list.push(event), state));
