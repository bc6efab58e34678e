import { InvalidRequestError } from './errors.js';

/** What a connection string says. */
export interface Address {
  /** Such as `https://host:8500` or `https://host:443/prefix`, in the order of the string. */
  readonly origins: readonly string[];
  readonly token: string | undefined;
  readonly caFile: string | undefined;
}

const REPLICA_PORT = '8500';
const FORM = 'synod://[TOKEN@]host[:port],host[:port]...[/prefix] or synods://...[?ca=FILE]';

/** Parses a connection string. Its errors quote nothing, because a misplaced token could be in any part. */
export function parseAddress(text: string): Address {
  const [, scheme, token, hosts, path = '', query]
    = /^(synods?):\/\/(?:([^?]*)@)?([^@/?]*)(\/[^?]*)?(?:\?(.*))?$/.exec(text) ?? [];
  if (hosts === undefined) throw wrong('has another form');
  const caFile = query === undefined ? undefined : /^ca=([^&]+)$/.exec(query)?.[1];
  if (query !== undefined && caFile === undefined) throw wrong('has a parameter other than one ca=FILE');
  if (caFile !== undefined && scheme === 'synod') throw wrong('names an authority, but only synods:// uses TLS');
  const secret = decode(token);
  if (secret !== undefined && !/^[!-~]+$/.test(secret)) {
    throw wrong('has a token that is empty, or has a blank, a line break or a character beyond ASCII');
  }
  const prefix = path.replace(/\/$/, '');
  if (!/^(\/([\w.~-]|%[\da-f]{2})+)*$/i.test(prefix) || /\/(\.|%2e){1,2}(\/|$)/i.test(prefix)) {
    throw wrong('has a path prefix that is not like /a/b, or does not follow the last host');
  }
  const protocol = scheme === 'synods' ? 'https' : 'http';
  const origins = hosts.split(',').map((host, at) => originOf(protocol, host, at) + prefix);
  return { origins: [...new Set(origins)], token: secret, caFile: decode(caFile) };
}

function originOf(protocol: string, host: string, at: number): string {
  const [, name, port = REPLICA_PORT] = /^([\w.-]+|\[[\da-f:.]+\])(?::([1-9]\d*))?$/i.exec(host) ?? [];
  const origin = `${protocol}://${name ?? ''}:${port}`;
  if (!URL.canParse(origin)) throw wrong(`has no valid host[:port] at place ${at + 1} of its hosts`);
  return origin;
}

function decode(part: string | undefined): string | undefined {
  try {
    return part === undefined ? undefined : decodeURIComponent(part);
  } catch {
    throw wrong('has a percent sign that begins no escape');
  }
}

function wrong(what: string): InvalidRequestError {
  return new InvalidRequestError(`the connection string ${what}; it must be ${FORM}`);
}
