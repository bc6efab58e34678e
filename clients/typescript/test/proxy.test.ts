import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { test, type TestContext } from 'node:test';
import { connect } from '../src/node.js';
import { mockCluster } from './mock.js';

/** Connects through a proxy that serves `/a/b`. It gives the answers in `own` by itself, before it passes calls on. */
async function proxied(t: TestContext) {
  const { mock, a } = await mockCluster(t);
  const own: [number, string][] = [];
  const proxy = http.createServer((request, response) => {
    const path = /^\/a\/b(\/\w.*)/.exec(request.url ?? '')?.[1];
    const [status, body] = path === undefined ? [404] : own.shift() ?? [];
    if (status !== undefined) {
      response.writeHead(status).end(body);
      return;
    }
    request.pipe(http.request({ host: '127.0.0.1', port: a.port, path, method: request.method },
      (answer) => answer.pipe(response.writeHead(answer.statusCode ?? 502))));
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close().closeAllConnections());
  return { mock, own, log: await connect(`synod://127.0.0.1:${(proxy.address() as AddressInfo).port}/a/b/`) };
}

test('an answer of a proxy is an outage, and no verdict', async (t) => {
  const { mock, own, log } = await proxied(t);
  mock.consumers.set('c', '1:0');
  own.push([404, 'no route'], [502, ''], [200, '<html>'], [200, '{"status":"maintenance"}']);
  assert.equal(String(await log.consumer('c').position()), `${mock.id}/1:0`);
});

test('a balancer may ask a host that is cut off about an erasure', async (t) => {
  const { mock, own, log } = await proxied(t);
  const { position } = await log.erase('s');
  own.push([200, JSON.stringify({ log: mock.id, instance: mock.last })],
    [200, JSON.stringify({ ...mock.erasure(mock.last), complete: false, missing: ['learner 0'] })]);
  assert.equal((await log.erasure(position)).isComplete, true);
});

test('a 413 is final', async (t) => {
  const { own, log } = await proxied(t);
  own.push([413, '<html>']);
  await assert.rejects(log.consumer('c').position(), { name: 'InvalidRequestError', message: /413/ });
});

test('a proxy without WebSockets is named after one handshake', async (t) => {
  const { own, log } = await proxied(t);
  for (const body of ['', '{"type":"urn:synod:problem:bad-request"}']) {
    own.push([400, body]);
    await assert.rejects(log.append(1), { name: 'NotSubmittedError', message: /no WebSocket; a proxy/ });
  }
});
