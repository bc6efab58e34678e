import assert from 'node:assert/strict';
import { test } from 'node:test';
import { InvalidRequestError } from '../src/node.js';
import { mockCluster } from './mock.js';

test('a list comes in pages, with the position and the time of each last value', async (t) => {
  const { mock, a, open } = await mockCluster(t);
  const log = await open();
  const time = new Date('2026-01-02T03:04:05.678Z');
  mock.append({ values: [{ value: '1', streams: ['a &+2', 'a &+1', 'b'], time: time.toISOString() }] }, 'key');
  const position = await log.append(2, { streams: ['a &+2'] });
  const first = await log.listStreams({ prefix: 'a &+', limit: 1 });
  assert.deepEqual(first.streams.map((stream) => [stream.name, stream.time]), [['a &+1', time]]);
  assert.deepEqual(await log.listStreams({ prefix: 'a &+', after: first.next }),
    { streams: [{ name: 'a &+2', position, time: undefined }], next: undefined, isComplete: true });
  a.first = 3;
  assert.equal((await log.listStreams()).isComplete, false);
  await assert.rejects(log.listStreams({ prefix: '\ud800' }), InvalidRequestError);
});

test('a prefix or a time in the place of the options is refused with the names of the options', async (t) => {
  const log = await (await mockCluster(t)).open();
  await assert.rejects(log.listStreams('a' as never), /expected an object with any of prefix, after/);
  await assert.rejects(log.stream('a').read(new Date() as never), /expected an object with any of from/);
});

for (const fault of [{ hangs: true }, { cutOffAt: 1 }, { behindAt: 1, ignoresLinearizable: true }]) {
  test(`a list comes from another host if the first has ${JSON.stringify(fault)}`, async (t) => {
    const { mock, a, open } = await mockCluster(t);
    const log = await open();
    Object.assign(a, fault);
    mock.add(1, 'new');
    assert.deepEqual((await log.listStreams()).streams.map(({ name }) => name), ['new']);
  });
}
