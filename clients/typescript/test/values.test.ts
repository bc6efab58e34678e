import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import * as synod from '../src/node.js';
import { mockCluster } from './mock.js';

const decode = (text: string | Uint8Array) => synod.json.decode(Buffer.from(text));

class Hidden {
  readonly #cents = 1;
  get cents() { return this.#cents; }
}

class Order {
  id = 7;
  describe = () => `order ${this.id}`;
}

test('json refuses to lose content', () => {
  for (const x of [
    NaN, -Infinity, 1n, new Map([[1, 2]]), new Set([1]).values(), new Error('e'), new Date(NaN), [() => 1],
    Float32Array.of(NaN), new DataView(new ArrayBuffer(1)),
    Promise.resolve(), runInNewContext('new Set([1])') as unknown, [undefined], new Array(1), Uint8Array.of(1),
    Object.assign(new Error('e'), { code: 7 }), () => 1, Symbol(), Object.assign([], { named: 1 }), new Hidden(),
    Object(NaN) as unknown,
  ]) assert.throws(() => synod.json.encode({ x }), TypeError);
});

test('json keeps what it can hold', () => {
  const kept = [2 ** 53, 2 ** 60, 1e300, 0.1 + 0.2, 5e-324, 0, null, '"9007199254740993', '\ud800', {}, []];
  assert.deepEqual(decode(synod.json.encode(kept)), kept);
  assert.equal(synod.json.encode({ at: new Date(0), none: undefined }), '{"at":"1970-01-01T00:00:00.000Z"}');
});

test('json refuses to round a stored number', () => {
  for (const text of [
    '9007199254740993', '["\\\\",-1152921504606846976]', '1e999', '1e-999', '9007199254740993.0',
    '9.007199254740993E15', '123456789.123456789123', `0.${'3'.repeat(200)}`,
  ]) assert.throws(() => decode(text), /would round.*codec of your own/, text);
});

test('json reads numbers as other languages print them', () => {
  for (const text of [
    '9007199254740992', '0.10000000000000001', '19.990000000000000000', '1.9999999999999998E23', '1.0E-300', '4.9E-324',
    '0.00000000000000000000', '-1798765432.123456', '100000000000000000000000',
  ]) assert.equal(decode(text), JSON.parse(text));
});

test('json writes the members of an instance, and plain objects of another realm', () => {
  const error = Object.assign(new Error(), { code: 7 });
  assert.equal(synod.json.encode([new Order(), error, Object.create(null), runInNewContext('({})')]),
    '[{"id":7},{"code":7},{},{}]');
});

test('text and bytes refuse the values of each other', () => {
  assert.throws(() => synod.text.encode(Uint8Array.of(1) as never), /only a string/);
  assert.throws(() => synod.bytes.encode('a' as never), /only a Uint8Array/);
});

test('bytes, also of another realm, are stored as they were at the call', async (t) => {
  const log = await (await mockCluster(t)).open({ codec: synod.bytes });
  const data = runInNewContext('Uint8Array.of(1, 2)') as Uint8Array;
  const written = log.append(data);
  data.fill(0);
  await written;
  assert.deepEqual((await log.stream().read()).values, [Uint8Array.of(1, 2)]);
});

test('labels, positions and errors pass between two copies of the module', async (t) => {
  const copy = createRequire(import.meta.url)('synod-client') as typeof synod;
  assert.notEqual(copy.Position, synod.Position);
  const log = await (await mockCluster(t)).open();
  const next = copy.Position.parse(String(await log.appendAll([copy.labeled(5, { streams: ['s'] })])));
  assert.deepEqual((await log.stream('s').read({ from: next })).values, [5]);
  class Own extends copy.ConflictError {}
  const error = await log.append(1, { ifUnchanged: { streams: ['s'], next } }).catch((thrown: unknown) => thrown);
  assert.deepEqual([copy.ConflictError, copy.SynodError, copy.AuthError, Own].map((type) => error instanceof type),
    [true, true, false, false]);
});

test('only the header of an import replaces the time of the log', () => {
  const time = new Date(1_000);
  const at = (text: string) => synod.occurredAt({ time, headers: { 'synod-time': text } });
  assert.equal(at('2022-03-01T10:00:00.123456789Z')?.toISOString(), '2022-03-01T10:00:00.123Z');
  assert.equal(at('unknown'), undefined);
  for (const text of ['7', '2022-03-01', '2022-02-30T10:00:00Z']) assert.equal(at(text), time);
  assert.equal(synod.occurredAt({ time, headers: {} }), time);
});
