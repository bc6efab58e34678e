import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import * as synod from '../src/node.js';
import { mockCluster } from './mock.js';

const decode = (text: string | Uint8Array) => synod.json.decode(Buffer.from(text));

test('json refuses to lose content', () => {
  for (const x of [
    NaN, -Infinity, 1n, new Map([[1, 2]]), new Set([1]).values(), new Error('e'), new Date(NaN), [undefined],
    new Uint8Array(1), Promise.resolve(), runInNewContext('new Set([1])') as unknown,
  ]) assert.throws(() => synod.json.encode({ x }), TypeError);
  for (const text of ['9007199254740993', '["\\\\",-1152921504606846976]', '1e999']) {
    assert.throws(() => decode(text), RangeError);
  }
});

test('json keeps what it can hold', () => {
  const kept = [2 ** 53, 2 ** 60, 1e300, 0.1 + 0.2, 0, null, '"9007199254740993'];
  assert.deepEqual(decode(synod.json.encode(kept)), kept);
  assert.equal(synod.json.encode({ at: new Date(0), none: undefined }), '{"at":"1970-01-01T00:00:00.000Z"}');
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
