import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { mockCluster, range, until } from './mock.js';

const APPEND = 'for (let n = 0; n < 500; n++) log.append(n);';
const KILL = "process.kill(process.pid, 'SIGTERM');";
const FLUSH = `process.once('SIGTERM', () => log.flush().then(() => { ${KILL} }));`;

/** Runs a program that has a `log` and its `url`. */
async function run(t: TestContext, body: string, inWorker = false) {
  const { mock, a } = await mockCluster(t);
  const program = `const url = 'synod://127.0.0.1:${a.port}';
    require('./dist/cjs/node.js').connect(url).then(async (log) => { ${body} });`;
  const worker = `new (require('node:worker_threads').Worker)(${JSON.stringify(program)}, { eval: true });`;
  const child = spawn(process.execPath, ['-e', inWorker ? worker : program]);
  t.after(() => child.kill('SIGKILL'));
  const [said] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  return { mock, said, end: child.signalCode ?? child.exitCode };
}

for (const [way, body, status] of [
  ['the last line', APPEND, 0],
  ['an event with the name of a signal', `process.on('SIGINT', () => {}); ${APPEND} process.emit('SIGINT');`, 0],
  ['a signal whose listener flushes', FLUSH + APPEND + KILL, 'SIGTERM'],
] as const) {
  test(`appends are stored after ${way}`, async (t) => {
    const { mock, said, end } = await run(t, body);
    assert.deepEqual([mock.values.length, said, end], [500, '', status]);
  });
}

for (const [way, body, status] of [
  ['process.exit', 'process.exit(0);', 0],
  ['an uncaught error', 'throw new Error();', 1],
  ['the exit of a worker', 'process.exit(0);', 0],
  ['a listener that exits', `process.once('SIGTERM', () => process.exit(7)); ${KILL}`, 7],
] as const) {
  test(`appends are reported at ${way}`, async (t) => {
    const { said, end } = await run(t, APPEND + body, way.includes('worker'));
    assert.match(said, /500 appends ha\w+ no outcome/);
    assert.equal(end, status);
  });
}

for (const [failure, append] of [
  ['the log', "log.append(1, { streams: ['a*'] })"], ['the codec', 'log.append(NaN)'],
] as const) {
  test(`an exit after close hides no append that ${failure} has refused, unless the program handles it`, async (t) => {
    const [unseen, seen] = await Promise.all(['', '.catch(() => {})']
      .map((handler) => run(t, `${append}${handler}; await log.close(); process.exit(0);`)));
    assert.match(unseen?.said ?? '', /InvalidRequestError/);
    assert.deepEqual([unseen?.end, seen?.end, seen?.said], [1, 0, '']);
  });
}

test('a signal is left to a listener of the application', async (t) => {
  const { mock, end } = await run(t,
    `process.once('SIGTERM', () => log.close().then(() => setTimeout(process.exit, 50, 7))); ${APPEND} ${KILL}`);
  assert.deepEqual([mock.values.length, end], [500, 7]);
});

test('a listener that aborts a consumer stores its position, and releases it', async (t) => {
  const { mock, end } = await run(t, `await log.appendAll([0, 1, 2, 3]);
    const stop = new AbortController();
    process.once('SIGTERM', () => stop.abort());
    await log.consumer('c').forEach(async ({ value }) => {
      if (value === 2) { ${KILL} await new Promise((resolve) => setTimeout(resolve, 200)); }
    }, { signal: stop.signal });
    process.exit(3);`);
  assert.deepEqual([mock.consumers.get('c'), mock.owners.of('c').holder, end], ['2:3', undefined, 3]);
});

test('await using stores appends and positions, and leaves no listener', async (t) => {
  const { mock, open } = await mockCluster(t);
  const listeners = process.listenerCount('exit');
  mock.add(0);
  {
    await using log = await open();
    let hasHandled = false;
    void log.consumer('c').forEach(() => hasHandled = true);
    await until(() => hasHandled);
    void log.append(1);
  }
  assert.deepEqual([mock.values, mock.consumers.has('c')], [range(2), true]);
  assert.equal(process.listenerCount('exit'), listeners);
});
