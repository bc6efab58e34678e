import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { parseAddress } from '../src/address.js';
import { AuthError, connect, InvalidRequestError, OtherLogError, Position, UnavailableError } from '../src/node.js';
import { mockCluster } from './mock.js';

test('a connection string has a token, hosts with default ports, and an authority', () => {
  assert.deepEqual(parseAddress('synods://a%2Bb/c=@one,two:8801,[::1]?ca=/etc/my%20ca.pem'), {
    origins: ['https://one:8500', 'https://two:8801', 'https://[::1]:8500'], token: 'a+b/c=', caFile: '/etc/my ca.pem',
  });
  assert.deepEqual(parseAddress('synod://one/'), { origins: ['http://one:8500'], token: undefined, caFile: undefined });
});

test('a wrong connection string is refused without being quoted', () => {
  for (const text of [
    'http://secret@one', 'synod://secret@', 'synod://secret@one,,two', 'synod://one:secret', 'synod://secret@one:70000',
    'synod://secret@one/a,two', 'synod://one?token=secret', 'synod://secret@one?ca=ca.pem', 'synod://secret\n@one',
    'synod://secret%@one', 'synod://@one', 'synod://sec?ret@secret',
  ]) {
    assert.throws(() => parseAddress(text),
      (error) => error instanceof InvalidRequestError && !inspect(error).includes('secret'), text);
  }
});

test('an authority that is no certificate is refused', async () => {
  await assert.rejects(connect('synods://127.0.0.1?ca=package.json'), /ca=package.json must be a PEM file/);
});

test('the token goes with requests and WebSockets, and is never printed', async (t) => {
  const { a, b, open } = await mockCluster(t);
  a.token = b.token = 'right-secret';
  await assert.rejects(open({}, 'wrong-secret@'),
    (error) => error instanceof AuthError && !inspect(error).includes('secret'));
  const log = await open({}, 'right-secret@');
  await log.append(1);
  assert.doesNotMatch(inspect([log, log.stream(), log.consumer('c')], { depth: 20 }), /secret/);
});

test('the client finds out which host reads and which one writes', async (t) => {
  const { a, b, open } = await mockCluster(t);
  a.roles = ['client'];
  b.roles = ['learner'];
  const log = await open();
  await log.append(1);
  await log.append(2, { key: 'k' });
  assert.deepEqual((await log.stream().read()).values, [1, 2]);
});

test('a role that no host has is named', async (t) => {
  const { a, b, open } = await mockCluster(t);
  a.roles = b.roles = ['learner'];
  await assert.rejects((await open()).append(1), { name: 'InvalidRequestError', message: /a client-service/ });
  a.roles = b.roles = ['client'];
  const writer = await open();
  await writer.append(1);
  await assert.rejects(writer.stream().read(), { name: 'InvalidRequestError', message: /a learner/ });
});

test('an option that a call does not know is refused', async (t) => {
  const { mock, open } = await mockCluster(t);
  const log = await open();
  const stream = log.stream('a');
  const { next } = await stream.read();
  const signal = AbortSignal.timeout(1000);
  for (const call of [
    () => open({ timeOut: 1 } as never), () => stream.read(next as never), () => stream.read({ start: next } as never),
    () => stream.follow({ start: next } as never), () => stream.update(() => [1], { streams: ['b'] } as never),
    () => log.consumer('c').forEach(() => undefined, { from: next, signal } as never),
  ]) await assert.rejects(async () => call(), { name: 'InvalidRequestError', message: /is not one of/ });
  assert.deepEqual(mock.values, []);
});

test('connect fails at once if no host can be reached, and names each host', async (t) => {
  const { a, b, open } = await mockCluster(t);
  a.kill();
  b.kill();
  await assert.rejects(open(), (error) => error instanceof UnavailableError
    && new RegExp(`no host can be reached.*${a.port}.*ECONNREFUSED.*${b.port}`).test(error.message));
});

test('a position prints, parses and compares', () => {
  const at = (place: string) => Position.parse(`b55c36c3d7794ecc/${place}`);
  assert.equal(JSON.stringify(at('111:0').next()), '"b55c36c3d7794ecc/111:1"');
  assert.deepEqual([at('10:0'), at('9:10'), at('9:2')].sort((x, y) => x.compare(y)), ['9:2', '9:10', '10:0'].map(at));
  assert.throws(() => at('9:0') < at('10:0'), TypeError);
  const foreign = Position.parse('0a0b0c0d0e0f1011/9:0');
  assert.deepEqual([at('9:0').equals(at('9:0')), at('9:0').equals(foreign)], [true, false]);
  assert.throws(() => at('9:0').compare(foreign), OtherLogError);
  for (const wrong of ['0:0', '9', '9:-1', '999999999999999999:0']) assert.throws(() => at(wrong), InvalidRequestError);
});

test('the manual shows the bank as it is', () => {
  assert.ok(readFileSync('README.md', 'utf8').includes(readFileSync('examples/bank.ts', 'utf8')));
});
