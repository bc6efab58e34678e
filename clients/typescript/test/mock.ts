import { EventEmitter, once } from 'node:events';
import http from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import type { TestContext } from 'node:test';
import { WebSocketServer } from 'ws';
import { connect, type ConnectOptions, type Log } from '../src/node.js';
import { MockOwners, type OwnerCall } from './mock-owners.js';

interface Value { value: string; time?: string; streams?: string[]; headers?: Record<string, string> }
interface Place { instance: number; index: number }
export interface Append {
  values: Value[];
  if?: { stream: string; unchangedSince: string }[];
  moves?: { consumer: string; from: string | null; to: string | null; epoch?: number }[];
  log?: string;
  erasureMark?: number;
}
interface Frame { number: number; append: Append; key?: string }
interface Erase { stream: string; upTo?: string }
type Refusal = { problem: string } & Record<string, unknown>;

function placeOf(text: string): Place {
  const [instance = 0, index = 0] = text.split(':').map(Number);
  return { instance, index };
}

const isAtOrAfter = (a: Place, b: Place) => (a.instance - b.instance || a.index - b.index) >= 0;

/** A log in memory, with the rules of the service for keys, conditions, moves and restores. */
export class MockLog extends EventEmitter {
  id = 'aaaaaaaaaaaaaaaa';
  last = 1;
  lastErasure = 0;
  /** It is 0 until an append asks for a mark, and then moves with each erasure. */
  erasureMark = 0;
  entries: (Value & Place & { erased?: true; erasedAt?: number })[] = [];
  /** The members that have not finished the erasures. */
  missing: string[] = [];
  readonly consumers = new Map<string, string>();
  readonly owners = new MockOwners(this);
  moves = 0;
  readonly #keys = new Map<string, { place: Place; body: string }>();
  readonly #kept = new Map<string, number>();

  get values(): unknown[] {
    return this.entries.map(({ value }): unknown => JSON.parse(value));
  }

  /** Returns the log as a learner has it that learns nothing from now on. */
  frozen(): MockLog {
    const { id, last, lastErasure, erasureMark, entries } = this;
    return Object.assign(new MockLog(), { id, last, lastErasure, erasureMark, entries: structuredClone(entries) });
  }

  isOther(log: string | null | undefined, { instance, index }: Place): boolean {
    return !!log && log !== this.id && instance + (index > 0 ? 1 : 0) > (this.#kept.get(log) ?? -1) + 1;
  }

  /** Begins a new log that keeps the instances up to the given one. */
  restore(instance: number): void {
    this.#kept.set(this.id, instance);
    this.id = 'bbbbbbbbbbbbbbbb';
    this.last = instance;
    this.entries = this.entries.filter((entry) => entry.instance <= instance);
    this.#keys.forEach(({ place }, key) => place.instance > instance && this.#keys.delete(key));
  }

  append(append: Append, key: string): Place | Refusal {
    const { values, if: conditions = [], moves = [], erasureMark } = append;
    if (values.length > 1000 || values.some(({ streams }) => streams?.some((name) => name.endsWith('*')))) {
      return { problem: 'bad-request', detail: 'beyond a limit' };
    }
    if (conditions.some((each) => this.isOther(append.log, placeOf(each.unchangedSince)))) {
      return { problem: 'other-log' };
    }
    const body = JSON.stringify([values, moves, erasureMark]);
    const known = this.#keys.get(key);
    if (known) return known.body === body ? known.place : { problem: 'key-of-another-value' };
    const fenced = moves.some(({ consumer, epoch }) => this.owners.fences(consumer, epoch));
    const conflicts = [
      ...conditions.flatMap((condition) => this.entries
        .filter((at) => at.streams?.includes(condition.stream) && isAtOrAfter(at, placeOf(condition.unchangedSince)))
        .slice(0, 1).map((at) => ({ ...condition, actual: `${at.instance}:${at.index}` }))),
      ...moves.map(({ consumer, from }) => ({ consumer, from, actual: this.consumers.get(consumer) ?? null }))
        .filter(({ from, actual }) => fenced || from !== actual),
    ];
    if (erasureMark && erasureMark !== this.erasureMark) {
      return { problem: 'conflict', logId: this.id, conflicts: conditions.map((each) => ({ ...each, actual: null })) };
    }
    if (conflicts.length > 0) return { problem: 'conflict', logId: this.id, conflicts, fenced };
    const place = { instance: ++this.last, index: 0 };
    this.entries.push(...values.map((value, index) => ({ ...value, ...place, index })));
    for (const { consumer, to } of moves) {
      if (to === null) this.consumers.delete(consumer);
      else this.consumers.set(consumer, to);
    }
    if (erasureMark === 0) this.erasureMark ||= this.last;
    this.moves += moves.length;
    this.#keys.set(key, { place, body });
    this.emit('grown');
    return place;
  }

  erase({ stream, upTo = `${this.last + 1}:0` }: Erase): object {
    const ofStream = this.entries.filter(({ streams }) => streams?.includes(stream));
    const erasedAt = this.last + 1;
    ofStream.filter((entry) => isAtOrAfter(placeOf(upTo), entry))
      .forEach((entry) => Object.assign(entry, { erased: true, erasedAt, value: '', headers: undefined }));
    this.erasureMark &&= erasedAt;
    return { ...this.erasure(this.lastErasure = ++this.last), found: ofStream.length > 0 };
  }

  erasure(instance: number): object {
    return { instance, logId: this.id, complete: this.missing.length === 0, missing: this.missing };
  }

  /** Appends as another client would. */
  add(value: unknown, ...streams: string[]): void {
    this.append({ values: [{ value: JSON.stringify(value), streams }] }, `other:${this.id}:${this.last}`);
  }
}

/** One service on a free port. Its fields are the faults that a test switches on. */
export class MockHost {
  roles: ('learner' | 'client')[] = ['learner', 'client'];
  token: string | undefined;
  /** A hung host takes requests and answers none. One that is cut off serves pages of the log as it was. */
  hangs = false;
  cutOffAt: number | undefined;
  paused: string | undefined;
  /** Makes the pages that are not linearizable end at this instance, as behind a balancer with a slow learner. */
  behindAt: number | undefined;
  /** Makes the host answer a linearizable request with a page that no quorum has confirmed. */
  ignoresLinearizable = false;
  /** The reads that have arrived, such as `values 3:0 linearizable`. */
  readonly reads: string[] = [];
  /** How many handshakes a hung host has left unanswered, and the client has not given up. */
  handshakes = 0;
  /** If present, it takes the erasures that arrive, and they get no answer. */
  heldErasures: Erase[] | undefined;
  /** If present, every erasure is refused with this problem. */
  erasureRefusal: { problem: string; detail: string } | undefined;
  /** A log with very many consumers has no room for an erasure mark. */
  offersMark = true;
  /** If present, the pages that are not linearizable come from this log. */
  lagging: MockLog | undefined;
  /** A service of 0.7.0 takes no key in a frame. */
  takesKeys = true;
  first = 1;
  /** The next reads of values are refused with these problems. */
  readRefusals: Refusal[] = [];
  pageValues = 1000;
  /** Takes the place of the log's answer to an append; undefined sends no answer. */
  onAppend: (write: () => Place | Refusal, append: Append) => object | undefined = (write) => write();
  /** The appends that have arrived. */
  readonly appends: Append[] = [];
  port = 0;
  readonly #sockets = new Set<Socket>();
  readonly #webSockets = new WebSocketServer({ noServer: true, maxPayload: 1 << 20 });
  readonly #server = http.createServer((request, response) => void this.#serve(request, response));

  constructor(public log: MockLog) {
    this.#server.on('connection', (socket) => this.#sockets.add(socket));
    this.#server.on('upgrade', (request, socket, head) => {
      socket.on('error', () => undefined);
      if (this.hangs) {
        this.handshakes++;
        socket.resume().once('end', () => this.handshakes--);
        return;
      }
      const refusal = this.#refusalOf(request);
      if (refusal) {
        const body = JSON.stringify({ type: `urn:synod:problem:${refusal}` });
        socket.end(`HTTP/1.1 400 \r\nContent-Length: ${body.length}\r\n\r\n${body}`);
        return;
      }
      const keys = new URL(request.url ?? '', 'http://localhost').searchParams.get('keys') ?? '';
      this.#webSockets.handleUpgrade(request, socket, head, (webSocket) => {
        webSocket.on('error', () => undefined).on('message', (data: Buffer) => {
          const { number, append, key } = JSON.parse(data.toString()) as Frame;
          if (key !== undefined && !this.takesKeys) {
            webSocket.close(1007, "'key' is not understood");
            return;
          }
          const outcome = this.#append(append, key ?? `${keys}:${number}`);
          if (outcome) webSocket.send(JSON.stringify({ outcomes: [{ number, count: 1, ...outcome }] }));
        });
      });
    });
  }

  async start(): Promise<void> {
    await once(this.#server.listen(this.port, '127.0.0.1'), 'listening');
    this.port = (this.#server.address() as AddressInfo).port;
  }

  /** Takes only this token from now on, and ends the WebSockets of the former one. */
  replaceToken(token: string): void {
    this.token = token;
    this.#webSockets.clients.forEach((webSocket) => webSocket.close(4401, 'the token is no longer valid'));
  }

  kill(): void {
    this.#server.close();
    this.#sockets.forEach((socket) => socket.destroy());
  }

  #append(append: Append, key: string): object | undefined {
    this.appends.push(append);
    const write = () => ({ logId: this.log.id, ...this.log.append(append, key) });
    return this.hangs ? undefined : this.onAppend(write, append);
  }

  #refusalOf({ url = '', headers }: http.IncomingMessage): string | undefined {
    if (this.token !== undefined && headers.authorization !== `Bearer ${this.token}`) return 'wrong-token';
    return this.roles.includes(url.includes('/submit') ? 'client' : 'learner') ? undefined : 'not-found';
  }

  async #serve(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const problem = this.#refusalOf(request);
    const answer = this.hangs ? undefined : problem ? { problem } : await this.#answer(request);
    if (answer === undefined || this.hangs) return;
    const type = 'problem' in answer ? `urn:synod:problem:${String(answer.problem)}` : undefined;
    response.writeHead(type ? 400 : 200).end(JSON.stringify({ ...answer, type }));
  }

  async #answer(request: http.IncomingMessage): Promise<object | undefined> {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    if (pathname.startsWith('/api/erasures/')) return this.log.erasure(Number(pathname.split('/').at(-1)));
    if (pathname.startsWith('/api/consumers/')) {
      const body = Buffer.concat(await request.toArray() as Buffer[]).toString();
      const call = body === '' ? { name: searchParams.get('name') ?? '' } : JSON.parse(body) as OwnerCall;
      return this.cutOffAt === undefined ? this.log.owners.answer(pathname.split('/')[3] ?? '', call) : undefined;
    }
    if (pathname === '/api/values' && this.readRefusals.length > 0) return this.readRefusals.shift();
    // Pages are linearizable unless they ask for less.
    const isPage = request.method === 'GET' && ['/api/values', '/api/streams'].includes(pathname);
    const isAsked = isPage && searchParams.get('linearizable') !== 'false';
    const words = [pathname.replace('/api/', ''), searchParams.get('from'), isAsked && 'linearizable'];
    if (request.method === 'GET') this.reads.push(words.filter(Boolean).join(' '));
    if (isAsked && !this.ignoresLinearizable) {
      if (this.cutOffAt !== undefined) return undefined;
      const { last } = this.log;
      const page = pathname === '/api/streams' ? this.#streams(searchParams, last) : this.#page(searchParams, last);
      return { ...page, readIndex: last };
    }
    switch (pathname) {
      case '/api/erasures': {
        const erase = JSON.parse(Buffer.concat(await request.toArray() as Buffer[]).toString()) as Erase;
        this.heldErasures?.push(erase);
        return this.heldErasures ? undefined : this.erasureRefusal ?? this.log.erase(erase);
      }
      case '/api/position':
        return this.cutOffAt === undefined ? { log: this.log.id, instance: this.log.last } : undefined;
      case '/api/streams':
        return this.#streams(searchParams);
      default: {
        const page = this.#page(searchParams, this.lagging?.last, this.lagging);
        if (!('values' in page)) return page;
        if (page.values.length > 0 || !searchParams.has('wait')) return page;
        const signal = AbortSignal.timeout(Number(searchParams.get('wait')));
        await once(this.cutOffAt === undefined ? this.log : new EventEmitter(), 'grown', { signal }).catch(() => []);
        return this.#page(searchParams);
      }
    }
  }

  #streams(query: URLSearchParams, lastInstance = this.behindAt ?? this.cutOffAt ?? this.log.last) {
    const ends = new Map(this.log.entries.filter(({ instance }) => instance >= this.first && instance <= lastInstance)
      .flatMap(({ streams = [], instance, index, time }) =>
        streams.map((name) => [name, { name, position: `${instance}:${index}`, time }] as const)));
    const names = [...ends.keys()].sort()
      .filter((name) => name.startsWith(query.get('prefix') ?? '') && name > (query.get('after') ?? ''));
    const limit = Number(query.get('limit'));
    return {
      streams: names.slice(0, limit).map((name) => ends.get(name)),
      next: names.length > limit ? names[limit - 1] : null,
      logId: this.log.id,
      lastInstance,
      complete: this.first === 1,
    };
  }

  #pageBackwards(query: URLSearchParams, lastInstance: number) {
    const from = placeOf(query.get('from') ?? `${lastInstance + 1}`);
    const values = this.log.entries
      .filter((entry) => !isAtOrAfter(entry, from) && entry.streams?.includes(query.get('stream') ?? ''))
      .reverse().slice(0, Math.min(this.pageValues, Number(query.get('limit'))));
    const next = `${values.at(-1)?.instance ?? this.first}:0`;
    return { logId: this.log.id, values, next, firstInstance: this.first, lastInstance };
  }

  #page(query: URLSearchParams, last = this.behindAt ?? this.cutOffAt ?? this.log.last, log = this.log) {
    const consumer = query.get('consumer');
    if (consumer !== null && log.owners.fences(consumer, Number(query.get('epoch')))) return { problem: 'fenced' };
    if (query.get('order') === 'newest') return this.#pageBackwards(query, last);
    const named = query.get('from') ?? '';
    const isAtEnd = named === 'latest' || named.endsWith('Z');
    const from = placeOf(named === 'earliest' ? `${this.first}` : isAtEnd ? `${last + 1}` : named);
    if (log.isOther(query.get('log'), from)) return { problem: 'other-log' };
    if (from.instance < this.first) return { problem: 'gone' };
    const names = query.getAll('stream');
    const isSelected = ({ streams = [] }: Value) => names.some((name) =>
      name.endsWith('*') ? streams.some((each) => each.startsWith(name.slice(0, -1))) : streams.includes(name));
    const found = log.entries.filter((entry) => isAtOrAfter(entry, from) && entry.instance <= last
      && (names.length === 0 || (!entry.erased && isSelected(entry))));
    const selected = log.entries.filter((entry) => names.length === 0 || isSelected(entry));
    const marks = names.length > 0 && {
      erasureMark: this.offersMark ? log.erasureMark : undefined,
      lastStreamErasure: Math.max(0, ...selected.map(({ erasedAt = 0 }) => erasedAt)),
    };
    const more = found[this.pageValues];
    return {
      logId: log.id,
      values: found.slice(0, this.pageValues),
      next: more ? `${more.instance}:${more.index}` : `${last + 1}:0`,
      firstInstance: this.first,
      lastInstance: last,
      complete: named !== 'earliest' || (names.length > 0
        ? !selected.some(({ instance }) => instance < this.first) : this.first === 1),
      erased: selected.some((entry) => entry.erased && isAtOrAfter(entry, from)),
      lastErasure: log.lastErasure,
      ...marks,
      paused: this.paused,
    };
  }
}

/** Starts two hosts of one log, which end with the test. */
export async function mockCluster(t: TestContext) {
  const mock = new MockLog().setMaxListeners(0);
  const [a, b] = [new MockHost(mock), new MockHost(mock)];
  await Promise.all([a.start(), b.start()]);
  const hosts = `127.0.0.1:${a.port},127.0.0.1:${b.port}`;
  const logs: Pick<Log<unknown>, 'close'>[] = [];
  t.after(async () => {
    await Promise.all(logs.map((log) => log.close()));
    a.kill();
    b.kill();
  });
  const open = async <T = unknown>(options: ConnectOptions<T> = {}, prefix = '') => {
    const log = await connect(`synod://${prefix}${hosts}`, { timeout: 10_000, ...options });
    logs.push(log);
    return log;
  };
  return { mock, a, b, open };
}

/** Waits until a condition holds, for at most ten seconds. */
export async function until(condition: () => boolean): Promise<void> {
  for (const end = performance.now() + 10_000; !condition();) {
    if (performance.now() > end) throw new Error(`never true: ${condition.toString()}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

export const block = (millis: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis);

export const range = (count: number) => Array.from({ length: count }, (_, at) => at);
