import assert from 'node:assert/strict';
import { connect } from 'synod-client';
import { startNode } from 'synod-client/testing';

const node = await startNode();
try {
  const log = await connect<string>(node.url);
  await log.append('booked', { streams: ['seat-7'] });
  assert.deepEqual((await log.stream('seat-7').read()).values, ['booked']);
  await log.close();
} finally {
  await node.stop();
}
