import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { mockCluster } from './mock.js';

const WITHOUT_SYNOD = `Promise.resolve({
  append: async () => {},
  consumer: () => ({ forEach: async (handle) => { await handle(); await sleep(9000); } }),
})`;
const LISTENERS = {
  'no listener': '',
  'a listener that goes on': "process.on(signal, () => say('listener'));",
  'a listener that exits': "process.on(signal, () => { say('listener'); process.exit(7); });",
  'a listener that raises the signal again': "process.once(signal, () => { say('listener'); kill(); });",
  'a listener only if there is none': 'if (!process.listenerCount(signal)) process.on(signal, () => process.exit(8));',
};
const PROGRAMS = [
  ['SIGINT', 'after an append', 'await log.append(1); await steps();'],
  ['SIGHUP', 'during an append', 'log.append(1); await steps();'],
  ['SIGTERM', 'in a consumer', "await log.consumer('c').forEach(steps); say('complete');"],
] as const;

async function ending(t: TestContext, program: string) {
  const child = spawn(process.execPath, ['-e', program]);
  t.after(() => child.kill('SIGKILL'));
  const [said] = await Promise.all([text(child.stdout), once(child, 'exit')]);
  assert.match(said, /^begun/);
  return { said, end: child.signalCode ?? child.exitCode };
}

for (const [signal, when, body] of PROGRAMS) {
  for (const [listener, listen] of Object.entries(LISTENERS)) {
    test(`${signal} ${when}, with ${listener}, acts as without Synod`, async (t) => {
      const { mock, a } = await mockCluster(t);
      mock.add(0);
      const run = (connect: string) => ending(t, `const signal = '${signal}';
        const say = (word) => fs.writeSync(1, word + ' '), kill = () => process.kill(process.pid, signal);
        const { setTimeout: sleep, setImmediate: turn } = require('node:timers/promises');
        async function steps() {
          ${listen} say('begun'); kill(); say('next');
          await sleep(20); await turn(); say('later'); process.exit(3);
        }
        ${connect}.then(async (log) => { ${body} });`);
      const withSynod = `require('./dist/cjs/node.js').connect('synod://127.0.0.1:${a.port}')`;
      assert.deepEqual(...await Promise.all([run(withSynod), run(WITHOUT_SYNOD)]));
    });
  }
}
