// Does the jobs of the benchmark "interfaces", whose class JobProgram describes the input and the output.
import { createInterface } from 'node:readline';
import { connect, text } from 'synod-client';

const CALLERS = 32;
const LISTED_MAX = 1000;
const { SYNOD_URL = '', EVENT = '' } = process.env;

const log = await connect(SYNOD_URL, { codec: text });
const counter = () => log.aggregateFrom(() => 0, (count) => count + 1);
const counts = counter();

/** @type {(stream: string, items: number, hasKeys: boolean) => Promise<number>} */
const append = async (stream, items, hasKeys) => {
  const appends = [];
  for (let item = 0; item < items; item++) {
    await log.ready();
    appends.push(log.append(EVENT, { streams: [stream], key: hasKeys ? `${stream}/${item}` : undefined }));
  }
  return (await Promise.all(appends)).length;
};

/** @type {Record<string, (stream: string, items: number) => Promise<number>>} */
const jobs = {
  append: (stream, items) => append(stream, items, false),
  keyed: (stream, items) => append(stream, items, true),
  read: async (stream) => (await log.stream(stream).read()).values.length,
  load: (stream) => counter().read(stream),

  async follow(stream, items) {
    let got = 0;
    for await (const entry of log.stream(stream).follow()) if (entry.value === EVENT && ++got === items) break;
    return got;
  },

  async consume(stream, items) {
    const end = new AbortController();
    const consumer = log.consumer('typescript', [stream]);
    let got = 0;
    await consumer.forEach(() => {
      if (++got === items) end.abort();
    }, { signal: end.signal });
    await consumer.delete();
    return got;
  },

  async command(stream, items) {
    let done = 0;
    await Promise.all(Array.from({ length: Math.min(CALLERS, items) }, async (_, caller) => {
      for (let item = caller; item < items; item += CALLERS) {
        if (await counts.update(stream.replace(/\d+$/, String(caller)), () => [EVENT])) done++;
      }
    }));
    return done;
  },

  async streams(_, items) {
    let got = 0;
    /** @type {string | undefined} */
    let after;
    do {
      const page = await log.listStreams({ prefix: 'short-', after, limit: Math.min(LISTED_MAX, items - got) });
      got += page.streams.length;
      after = page.next;
    } while (after !== undefined && got < items);
    return got;
  },
};

console.log('takes orders');
let number = 0;
for await (const order of createInterface({ input: process.stdin })) {
  const [name = '', prefix = '', calls, items] = order.split(' ');
  const job = jobs[name];
  if (job === undefined) throw new Error(`there is no job '${name}'`);
  let handled = 0;
  const begun = process.hrtime.bigint();
  for (let call = 0; call < Number(calls); call++) handled += await job(`${prefix}${call}`, Number(items));
  console.log(`${handled} ${String(process.hrtime.bigint() - begun)} done ${++number};`);
}
await log.close();
