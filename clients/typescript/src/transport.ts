export interface HttpRequest {
  readonly method: 'GET' | 'POST';
  readonly url: string;
  readonly headers?: Record<string, string>;
  readonly body?: string;
  readonly signal: AbortSignal;
}

export interface HttpResponse {
  readonly status: number;
  readonly body: string;
}

export interface SocketEvents {
  message(text: string): void;
  /** Called once, when the other side or the network has ended the connection. */
  closed(code: number, reason: string): void;
}

export interface Socket {
  send(text: string): void;
  /** Drops the connection without waiting for the other side. */
  close(): void;
}

/** HTTP and WebSockets as Node or a browser offers them. A transport adds the token, and rejects with a Failure. */
export interface Transport {
  /** Tells an operator where the owner of a consumer runs. */
  processName(): string;
  request(request: HttpRequest): Promise<HttpResponse>;
  /** Opens a WebSocket at an `http` or `https` URL. The signal ends only the handshake. */
  open(url: string, events: SocketEvents, signal: AbortSignal): Promise<Socket>;
  close(): void;
}
