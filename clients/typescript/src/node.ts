import { type ConnectOptions, Log } from './log.js';
import { exitGuard } from './node/exit-guard.js';
import { NodeTransport } from './node/transport.js';

export * from './api.js';

/**
 * Connects to a cluster, and returns its log once a learner has answered.
 *
 * @param connectionString `synod://[TOKEN@]host[:port],host[:port]...[/prefix]`, or `synods://...[?ca=FILE]` for TLS
 * @throws InvalidRequestError, AuthError, UnavailableError
 */
export function connect<T = unknown>(connectionString: string, options: ConnectOptions<T> = {}): Promise<Log<T>> {
  return Log.connect(connectionString, options, (address, tokens) => new NodeTransport(address, tokens), exitGuard);
}
