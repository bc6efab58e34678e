// Lets Synod's system tests and its torture use the client, as clients/DRIVERS.md describes.
import { readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import {
  type Codec, connect, type Entry, type History, json, labeled, type Log, Position, SynodError, text,
} from '../src/node.js';

interface Append {
  values: { value: unknown; streams: string[]; headers: Record<string, string> }[];
  unchanged: Record<string, string>;
  key: string | null;
}

type Request = { id: number; url: string; tokenFile?: string; timeoutMillis: number; codec: keyof typeof codecs } & (
  | { call: 'append'; appends: Append[] }
  | { call: 'position' }
  | { call: 'read' | 'follow'; streams: string[]; from: string | null }
  | { call: 'list'; prefix: string; after: string | null; limit: number }
  | { call: 'erase'; stream: string; upTo: string | null }
  | { call: 'erasure' | 'awaitErasure'; position: string }
  | { call: 'count' | 'command'; stream: string }
  | { call: 'forEach'; consumer: string; stream: string; leaseMillis?: number }
  | { call: 'process'; consumer: string; stream: string; to: string; leaseMillis?: number }
  | { call: 'resetConsumer'; consumer: string; to: string }
  | { call: 'deleteConsumer' | 'consumerPosition'; consumer: string }
);

const base64: Codec<string> = {
  encode: (value) => Buffer.from(value, 'base64'),
  decode: (data) => Buffer.from(data).toString('base64'),
};
const codecs = { json, text, bytes: base64 };
const logs = new Map<string, Promise<Log<unknown>>>();
const cancels = new Map<number, AbortController>();

// Anything on the standard error fails a test, but the client rightly warns when an outage prevents a release.
console.warn = () => undefined;

function tell(id: number, members: object): void {
  console.log(JSON.stringify({ id, ...members }));
}

function errorJson(error: unknown): object {
  return error instanceof SynodError
    ? { error: error.name.replace(/Error$/, ''), message: error.message }
    : { error: 'Untyped', message: error instanceof Error ? error.stack : String(error) };
}

function entryJson(entry: Entry<unknown>): object {
  const { position, streams, headers } = entry;
  return { position, streams, headers, ...entry.erased ? { erased: true } : { value: entry.value } };
}

/** A request names a prefix with a `*` at its end. */
function select(log: Log<unknown>, patterns: string[]) {
  if (patterns.length === 0) return log.stream();
  return patterns.map((each) => each.endsWith('*') ? log.streamsWithPrefix(each.slice(0, -1)) : log.stream(each))
    .reduce((all, each) => all.and(each));
}

// Both counters count the values that an erasure has left.
const newCounter = (log: Log<unknown>) => log.aggregate(0, (count) => count + 1, { ifErased: 0 });
/** It asks `hasErased`, because `from: 'earliest'` would also accept a history that retention has cut. */
// eslint-disable-next-line @typescript-eslint/no-unused-vars
const countOf = ({ hasErased, values }: History<unknown>) => [String(values.length)];
const counters = new Map<Log<unknown>, ReturnType<typeof newCounter>>();

function logOf({ url, tokenFile, timeoutMillis, codec }: Request): Promise<Log<unknown>> {
  const name = `${url} ${tokenFile ?? ''} ${timeoutMillis} ${codec}`;
  let log = logs.get(name);
  if (log === undefined) {
    const tokens = tokenFile === undefined ? undefined : () => readFile(tokenFile, 'utf8');
    log = connect(url, { codec: codecs[codec], timeout: timeoutMillis, tokens });
    logs.set(name, log);
    log.catch(() => logs.delete(name));
  }
  return log;
}

function append(log: Log<unknown>, { values, unchanged, key }: Append): Promise<object> {
  const ifUnchanged = Object.entries(unchanged)
    .map(([stream, since]) => ({ streams: [stream], next: Position.parse(since) }));
  return log.appendAll(values.map(({ value, ...labels }) => labeled(value, labels)),
    { ifUnchanged, key: key ?? undefined }).then((position) => ({ position }), errorJson);
}

async function make(request: Request, signal: AbortSignal): Promise<unknown> {
  const log = await logOf(request);
  const from = 'from' in request && request.from !== null ? Position.parse(request.from) : undefined;
  const give = (entry: Entry<unknown>, epoch?: number) => tell(request.id, { event: { ...entryJson(entry), epoch } });
  switch (request.call) {
    case 'append':
      return Promise.all(request.appends.map((each) => append(log, each)));
    case 'position':
      return log.position();
    case 'read': {
      const { entries, next } = await select(log, request.streams).read({ from });
      return { entries: entries.map(entryJson), next };
    }
    case 'list':
      return log.listStreams({ prefix: request.prefix, after: request.after ?? undefined, limit: request.limit });
    case 'erase':
      if (request.upTo === null) return log.erase(request.stream);
      return log.erase(request.stream, Position.parse(request.upTo));
    case 'erasure':
      return log.erasure(Position.parse(request.position));
    case 'awaitErasure':
      return log.awaitErasure(Position.parse(request.position));
    case 'count':
      return log.stream(request.stream).update(countOf);
    case 'command': {
      const counter = counters.get(log) ?? newCounter(log);
      counters.set(log, counter);
      return counter.update(request.stream, (count) => [String(count)]);
    }
    case 'follow': {
      const onCurrent = () => tell(request.id, { event: { current: follower.next } });
      const follower = select(log, request.streams).follow({ from, signal, onCurrent });
      for await (const entry of follower) give(entry);
      return null;
    }
    case 'consumerPosition':
      return log.consumer(request.consumer).position();
    case 'resetConsumer': {
      const { consumer, to } = request;
      return log.consumer(consumer).reset(to === 'earliest' || to === 'latest' ? to : Position.parse(to));
    }
    case 'deleteConsumer':
      return log.consumer(request.consumer).delete();
    case 'forEach': {
      const consumer = log.consumer(request.consumer, [request.stream], { lease: request.leaseMillis });
      return consumer.forEach((entry) => give(entry, consumer.epoch), { signal });
    }
    case 'process':
      return log.consumer(request.consumer, [request.stream], { lease: request.leaseMillis })
        .process(({ value }) => ({ values: [value], streams: [request.to] }), { signal });
  }
}

async function answer(request: Request): Promise<void> {
  const cancel = new AbortController();
  cancels.set(request.id, cancel);
  tell(request.id, await make(request, cancel.signal).then((result) => ({ result: result ?? null }), errorJson));
  cancels.delete(request.id);
}

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line) as Request | { call: 'cancel'; id: number };
  if (request.call === 'cancel') cancels.get(request.id)?.abort();
  else void answer(request);
}
// The process ends by itself, unless a closed log leaves a socket or a timer behind.
for (const log of logs.values()) await log.then((open) => open.close(), () => undefined);
