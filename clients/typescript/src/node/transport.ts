import { createHash, randomBytes, X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { hostname } from 'node:os';
import { TLSSocket } from 'node:tls';
import type { Address } from '../address.js';
import { InvalidRequestError, messageOf } from '../errors.js';
import { errorOfHandshake, Failure } from '../problems.js';
import { onAbort } from '../signals.js';
import type { Tokens } from '../tokens.js';
import type { HttpResponse, HttpRequest, Socket, SocketEvents, Transport } from '../transport.js';
import { WebSocketClient } from './web-socket.js';

/** The constant of the handshake in RFC 6455. */
const WEB_SOCKET_GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';

/** The transport on `node:http`, because Node 20 has no WebSocket, and its `fetch` takes no authority. */
export class NodeTransport implements Transport {
  readonly #agent: http.Agent;

  constructor({ origins, caFile }: Address, private readonly tokens: Tokens) {
    this.#agent = origins[0]?.startsWith('https:')
      ? caFile === undefined ? new https.Agent({ keepAlive: true }) : new AuthorityAgent(caFile)
      : new http.Agent({ keepAlive: true });
  }

  processName(): string {
    return `${hostname().slice(0, 64)}:${process.pid}`;
  }

  request(request: HttpRequest): Promise<HttpResponse> {
    return new Promise((resolve, reject) => this.#send(request, resolve, reject));
  }

  async open(url: string, events: SocketEvents, signal: AbortSignal): Promise<Socket> {
    await this.tokens.renewForSocket();
    const key = randomBytes(16).toString('base64');
    const accept = createHash('sha1').update(key + WEB_SOCKET_GUID).digest('base64');
    const headers = {
      Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Version': '13', 'Sec-WebSocket-Key': key,
    };
    return new Promise((resolve, reject) => {
      this.#send({ method: 'GET', url, headers, signal }, (answer) => reject(errorOfHandshake(answer)), reject)
        .on('upgrade', (answer, socket, head) => {
          if (answer.headers['sec-websocket-accept'] === accept) {
            resolve(new WebSocketClient(socket, head, events));
          } else {
            socket.destroy();
            reject(new Failure('unreachable', 'the response to the handshake is not that of a WebSocket'));
          }
        });
    });
  }

  #send(
    { method, url, headers, body, signal }: HttpRequest,
    onAnswer: (answer: HttpResponse) => void,
    onFailure: (failure: Failure) => void,
  ): http.ClientRequest {
    signal.throwIfAborted();
    const options = { method, headers: { ...headers, ...this.tokens.authorization() }, agent: this.#agent };
    const request = (url.startsWith('https:') ? https : http).request(url, options, (answer) => {
      const chunks: Buffer[] = [];
      answer.on('data', (chunk: Buffer) => chunks.push(chunk));
      answer.on('error', (error) => onFailure(new Failure('lost', `the response broke off: ${error.message}`)));
      answer.on('end', () => onAnswer({ status: answer.statusCode ?? 0, body: Buffer.concat(chunks).toString() }));
    });
    request.on('error', (error) => onFailure(failureOf(error, request)));
    request.on('close', onAbort(signal, () => request.destroy(new Error('no answer'))));
    return request.end(body);
  }

  close(): void {
    this.#agent.destroy();
  }
}

/** Reads the file of authorities for each new connection, so that a renewed file needs no restart. */
class AuthorityAgent extends https.Agent {
  #ca: string;
  #hasWarned = false;

  constructor(private readonly file: string) {
    // A session that is resumed would skip the check of the certificate.
    super({ keepAlive: true, maxCachedSessions: 0 });
    this.#ca = readAuthority(file);
  }

  override createConnection(...[options, done]: Parameters<https.Agent['createConnection']>) {
    try {
      // A pipe can be read only once.
      if (statSync(this.file).isFile()) this.#ca = readAuthority(this.file);
      this.#hasWarned = false;
    } catch (error) {
      if (!this.#hasWarned) process.emitWarning(`synod: the former authorities stay trusted: ${messageOf(error)}`);
      this.#hasWarned = true;
    }
    return super.createConnection({ ...options, ca: this.#ca }, done);
  }
}

function failureOf(error: NodeJS.ErrnoException, { socket }: http.ClientRequest): Failure {
  // Node tries each address of a name, and reports all their errors together, without a message.
  const errors = 'errors' in error ? error.errors as NodeJS.ErrnoException[] : [error];
  const message = errors.map((each) => each.message.trim()).join('; ');
  if (socket instanceof TLSSocket && Boolean(socket.authorizationError)) return new Failure('untrusted', message);
  const isUnsent = errors.every(({ syscall }) => syscall === 'connect' || syscall === 'getaddrinfo');
  return new Failure(isUnsent ? 'unreachable' : 'lost', message);
}

function readAuthority(file: string): string {
  try {
    const pem = readFileSync(file, 'utf8');
    // TLS would take a file without certificates silently, and then trust no host.
    new X509Certificate(pem);
    return pem;
  } catch (cause) {
    throw new InvalidRequestError(`ca=${file} must be a PEM file with certificates: ${messageOf(cause)}`, { cause });
  }
}
