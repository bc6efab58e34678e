// Measures how many small values one process appends in a second, and checks that all are in the log, in order.
// Usage: node bench/append.mjs [CONNECTION] [SECONDS]
import { connect } from 'synod-client';

const [connection = 'synod://127.0.0.1', duration = '5'] = process.argv.slice(2);
if (!(Number(duration) > 0)) throw new Error(`SECONDS is '${duration}'; it must be a number above 0`);

/** @type {import('synod-client').Log<{ n: number, text: string }>} */
const log = await connect(connection);
const streams = [`bench-${crypto.randomUUID()}`];
const from = await log.position();
let count = 0;

/**
 * Prints the rate of a piece of work, which returns its number of values.
 *
 * @param {string} name
 * @param {() => Promise<number>} work
 */
async function measure(name, work) {
  const [start, cpuBefore] = [performance.now(), process.cpuUsage()];
  const values = await work();
  const seconds = (performance.now() - start) / 1000;
  const { user, system } = process.cpuUsage(cpuBefore);
  console.log(`${name.padEnd(14)}${Math.round(values / seconds).toLocaleString('en').padStart(9)} values/s,`
    + ` ${((user + system) / values).toFixed(1)} µs of this process's CPU for each,`
    + ` ${Math.round(process.memoryUsage.rss() / 2 ** 20)} MiB resident`);
}

/**
 * Appends for some seconds, and returns the number of values. An append that fails ends the process.
 *
 * @param {number} seconds
 * @param {boolean} awaitsEach
 */
async function append(seconds, awaitsEach) {
  const before = count;
  let last;
  for (const end = performance.now() + 1000 * seconds; performance.now() < end;) {
    last = log.append({ n: count++, text: 'a small value' }, { streams });
    await (awaitsEach ? last : log.ready());
  }
  await last;
  return count - before;
}

await measure('warm-up', () => append(Number(duration), false));
await measure('not awaited', () => append(Number(duration), false));
await measure('each awaited', () => append(Number(duration) / 2, true));
await measure('read', async () => {
  let read = 0;
  const abort = new AbortController();
  const follower = log.stream(...streams).follow({ from, signal: abort.signal, onCurrent: () => abort.abort() });
  for await (const { value } of follower) {
    if (value.n !== read++) throw new Error(`the log has value ${value.n} in place of value ${read - 1}`);
  }
  if (read !== count) throw new Error(`the log has ${read} of ${count} values`);
  return read;
});
await log.close();
