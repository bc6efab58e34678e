// Puts the values of replicated objects and locks into words. docs/internals/wire-format.md has their layout.

const MARK = '\xb3\x1e\x97\x5c\x08\xe4\x62\x01';
const QUIET = 0x80;
/** Only the beginning of a value is decoded, so that a list of large values stays quick. */
const BASE64_MAX = 8192;
const PARAMETERS_MAX = 5;
const SIGNATURES_MAX = 1000;
/** The kinds of notices from 1 on, as MachineEntry numbers them. */
const NOTICES = ['first version', 'proposal of a version', 'objection to a version', 'activation of a version', 'tick of the timers',
  'deletion', 'check of the copies', 'report of a copy', 'request for a snapshot', 'farewell of a copy', 'offer of a snapshot',
  'request for an activation', 'answer about an activation'];

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const encoder = new TextEncoder();
const signatures = new Map();

/** Reads what StateWriter has written. It throws where the bytes end or are malformed. */
class Reader {
  constructor(binary) {
    this.rest = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  }

  take(length) {
    if (length < 0 || length > this.rest.length) throw new RangeError('the value is cut short');
    const taken = this.rest.subarray(0, length);
    this.rest = this.rest.subarray(length);
    return taken;
  }

  byte() {
    return this.take(1)[0];
  }

  number() {
    let zigzag = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.byte();
      zigzag |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return (zigzag >> 1n) ^ -(zigzag & 1n);
    }
    throw new RangeError('a number is too long');
  }

  text(length = Number(this.number())) {
    return decoder.decode(this.take(length));
  }
}

const TYPES = {
  String: (from) => JSON.stringify(from.byte() ? from.text() : null),
  long: (from) => from.number(),
  int: (from) => from.number(),
  boolean: (from) => from.byte() !== 0,
};

/** Continues a CRC-32C over a text. */
function checksum(state, text) {
  let crc = state;
  for (const byte of encoder.encode(text)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  }
  return crc;
}

/** A command has only a checksum of its parameters' types, so the short lists of simple types are tried. */
function search(signature, state, types) {
  if (~checksum(state, ']') === signature) return types;
  for (const type of types.length < PARAMETERS_MAX ? Object.keys(TYPES) : []) {
    const found = search(signature, checksum(state, types.length ? `, ${type}` : type), [...types, type]);
    if (found) return found;
  }
  return null;
}

function argumentsOf(command, from) {
  const signature = Number(from.number());
  const key = `${signature} ${command}`;
  if (signatures.size >= SIGNATURES_MAX) signatures.clear();
  if (!signatures.has(key)) signatures.set(key, search(signature, checksum(-1, `${command}[`), []));
  try {
    return signatures.get(key)?.map((type) => TYPES[type](from)).join(', ') ?? '…';
  } catch {
    return '…';
  }
}

/** Returns a text such as `locks: release("orders", 7)`; null if the value is not a well-formed one of an object. */
export function ofObject({ value, encoding, streams }) {
  if (!encoding || streams?.length || !atob(value.slice(0, 12)).startsWith(MARK)) return null;
  try {
    const from = new Reader(atob(value.slice(0, BASE64_MAX)).slice(MARK.length));
    const name = from.text(from.byte() & ~QUIET);
    if (!name) return from.rest.length ? null : 'confirmation that all objects have snapshots';
    const isNotice = from.take(16).subarray(8).every((byte) => byte === 0xff);
    let command = from.text();
    if (isNotice) return `${name}: ${NOTICES[Number(from.number()) - 1] ?? 'notice of a later version'}`;
    if (command === '#') {
      // The count of activated versions stands before the command.
      from.number();
      command = from.text();
    }
    return `${name}: ${command}(${argumentsOf(command, from)})`;
  } catch {
    return null;
  }
}
