import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { test } from 'node:test';
import { type WebSocket, WebSocketServer } from 'ws';
import { parseAddress } from '../src/address.js';
import { NodeTransport } from '../src/node/transport.js';
import { WebSocketClient } from '../src/node/web-socket.js';
import { Cancellation } from '../src/signals.js';
import { SubmitSocket } from '../src/submit-socket.js';
import { Tokens } from '../src/tokens.js';
import type { Transport } from '../src/transport.js';
import { until } from './mock.js';

function recorder() {
  const heard: unknown[] = [];
  return { heard, message: (text: string) => heard.push(text), closed: (...why: unknown[]) => heard.push(why) };
}

test('the WebSocket agrees with another implementation on lengths, fragments, pings and closing', async (t) => {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  t.after(() => server.close());
  await once(server, 'listening');
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const events = recorder();
  const [[peer], socket] = await Promise.all([
    once(server, 'connection') as Promise<[WebSocket]>,
    new NodeTransport(parseAddress(`synod://${host}`), new Tokens()).open(`http://${host}`, events, t.signal),
  ]);
  peer.on('message', (data: Buffer) => peer.send(data.toString()));
  const texts = [0, 125, 126, 65_535, 65_536, 300_001].map((length) => 'x'.repeat(length));
  texts.forEach((text) => socket.send(text));
  await until(() => events.heard.length === texts.length);
  const euro = Buffer.from('€');
  peer.send(euro.subarray(0, 1), { binary: false, fin: false });
  peer.ping('p');
  peer.send(euro.subarray(1), { binary: false, fin: true });
  assert.equal(String((await once(peer, 'pong'))[0]), 'p');
  peer.close(1001, 'stops');
  await once(peer, 'close');
  assert.deepEqual(events.heard, [...texts, '€', [1001, 'stops']]);
});

test('the messages of a tick share a write after the first, and each has its own mask', async () => {
  const writes: Buffer[][] = [];
  const stream = new Duplex({
    read: () => undefined,
    writev(chunks, done) {
      writes.push(chunks.map(({ chunk }) => chunk as Buffer));
      done();
    },
  });
  const connection = Object.assign(stream, { setNoDelay: () => ({ unref: () => undefined }) }) as unknown as Socket;
  const socket = new WebSocketClient(connection, Buffer.alloc(0), recorder());
  for (let sent = 0; sent < 3000; sent++) socket.send('x');
  assert.equal(writes.length, 1);
  await until(() => writes.length > 1);
  assert.deepEqual(writes.map((frames) => frames.length), [1, 2999]);
  assert.ok(new Set(writes.flat().map((frame) => frame.readUInt32BE(2))).size > 2990);
});

test('frames may come byte by byte, and one that is not text ends the connection', () => {
  const connection = new Socket();
  const events = recorder();
  new WebSocketClient(connection, Buffer.from([0x81]), events);
  for (const byte of [126, 0, 126, ...Buffer.alloc(126, 'y'), 0x82, 0]) connection.emit('data', Buffer.from([byte]));
  assert.deepEqual(events.heard, ['y'.repeat(126), [1006, 'the host sent a frame that is not text']]);
});

test('an outcome for several appends gives each its own index', async () => {
  const open: Transport['open'] = (_, events) => Promise.resolve({
    send(frame) {
      if (!frame.includes('"number":8')) return;
      events.message('{"outcomes":[{"number":7,"count":2,"instance":42,"index":3,"logId":"l"}]}');
    },
    close: () => undefined,
  });
  const socket = new SubmitSocket({ open } as Transport, '');
  const submit = (number: number) => socket.submit(number, '{}', new Cancellation(), () => undefined);
  assert.deepEqual(await Promise.all([7, 8].map(submit)),
    [{ instance: 42, index: 3, logId: 'l' }, { instance: 42, index: 4, logId: 'l' }]);
});
