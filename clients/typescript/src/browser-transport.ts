import type { Address } from './address.js';
import { AuthError, InvalidRequestError, messageOf } from './errors.js';
import { errorOfAnswer, Failure } from './problems.js';
import { onAbort } from './signals.js';
import type { Tokens } from './tokens.js';
import type { HttpResponse, HttpRequest, Socket, SocketEvents, Transport } from './transport.js';

/** The transport on `fetch` and `WebSocket`. */
export class BrowserTransport implements Transport {
  #hasWarned = false;

  constructor({ caFile }: Address, private readonly tokens: Tokens) {
    if (caFile !== undefined) {
      throw new InvalidRequestError('a browser cannot read ca=FILE; the browser itself must trust the authority');
    }
  }

  processName(): string {
    return 'browser';
  }

  async request({ method, url, headers, body, signal }: HttpRequest): Promise<HttpResponse> {
    const authorization = this.tokens.authorization();
    try {
      const answer = await fetch(url, { method, headers: { ...headers, ...authorization }, body, signal });
      return { status: answer.status, body: await answer.text() };
    } catch (error) {
      // A browser tells a page neither why a request failed, nor whether the request was sent.
      throw new Failure('lost', `${messageOf(error)}; the host is down, its certificate is not trusted, or`
        + ' paxos.learner.allowed-origins lacks this page');
    }
  }

  async open(url: string, events: SocketEvents, signal: AbortSignal): Promise<Socket> {
    const base = url.slice(0, url.lastIndexOf('/ws/'));
    await this.tokens.renewForSocket();
    const protocols = protocolsFor(this.tokens.authorization()?.Authorization);
    const socket = await handshake(url.replace(/^http/, 'ws'), protocols, events, signal);
    if (socket !== undefined) return socket;
    // A page does not see why a handshake failed. An append without a body needs the same role, and writes nothing.
    const headers = { 'Content-Type': 'application/json' };
    const why = errorOfAnswer(
      await this.request({ method: 'POST', url: `${base}/api/appends`, headers, signal }));
    if (why instanceof AuthError || why instanceof Failure) throw why;
    // The page cannot tell this from a host that has just started, so the append goes on trying.
    const message = 'the host answers, but opens no WebSocket for appends; a proxy must pass WebSockets on';
    if (!this.#hasWarned) console.warn('%s', `${base}: ${message}`);
    this.#hasWarned = true;
    throw new Failure('unreachable', message);
  }

  close(): void {
    // The browser owns the connections of fetch.
  }
}

/** A page cannot put a header on a WebSocket, and a token must not stand in a URL, so it goes as a subprotocol. */
function protocolsFor(authorization: string | undefined): string[] {
  if (authorization === undefined) return [];
  const token = btoa(authorization.slice('Bearer '.length));
  return ['synod.json.v1', `synod.bearer.${token.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`];
}

function handshake(
  url: string, protocols: string[], events: SocketEvents, signal: AbortSignal,
): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    signal.throwIfAborted();
    const socket = new WebSocket(url, protocols);
    const forget = onAbort(signal, () => socket.close());
    socket.onclose = () => resolve(undefined);
    socket.onopen = () => {
      forget();
      socket.onmessage = ({ data }) => events.message(String(data));
      socket.onclose = ({ code, reason }) => events.closed(code, reason);
      resolve({ send: (text) => socket.send(text), close: () => socket.close() });
    };
  });
}
