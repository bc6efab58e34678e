import { randomFillSync } from 'node:crypto';
import type { Socket as Connection } from 'node:net';
import type { Socket, SocketEvents } from '../transport.js';

const CONTINUATION = 0;
const TEXT = 1;
const CLOSE = 8;
const PING = 9;
const PONG = 10;
const FINAL = 0x80;
const MASKED = 0x80;
const NORMAL = 1000;
const NO_STATUS = 1005;
const ABNORMAL = 1006;
/** Far more than the outcomes of all appends under way. */
const MESSAGE_BYTES_MAX = 16 << 20;
const MASK_BYTES = 4;

/** Random bytes are drawn for many frames at once, because a draw takes longer than the rest of a small frame. */
const masks = Buffer.alloc(1024 * MASK_BYTES);
let masksUsed = masks.length;

function nextMask(): Buffer {
  if (masksUsed === masks.length) {
    randomFillSync(masks);
    masksUsed = 0;
  }
  return masks.subarray(masksUsed, masksUsed += MASK_BYTES);
}

/** The client's side of an open WebSocket (RFC 6455), for text messages and without extensions. */
export class WebSocketClient implements Socket {
  #unread: Buffer = Buffer.alloc(0);
  #message: Buffer = Buffer.alloc(0);
  #isClosed = false;

  constructor(private readonly connection: Connection, head: Buffer, private readonly events: SocketEvents) {
    // A call under way has timers that keep the process alive. An idle connection should not.
    connection.setNoDelay(true).unref();
    connection.on('data', (chunk) => this.#read(chunk));
    connection.on('error', (error) => this.#end(ABNORMAL, error.message));
    connection.on('end', () => this.#end(ABNORMAL, ''));
    connection.on('close', () => this.#end(ABNORMAL, ''));
    this.#read(head);
  }

  /** The first message of a tick leaves at once. The others leave together, so that they wake the service only once. */
  send(text: string): void {
    this.#write(TEXT, Buffer.from(text));
    if (this.connection.writableCorked > 0) return;
    this.connection.cork();
    process.nextTick(() => this.connection.uncork());
  }

  close(): void {
    this.connection.uncork();
    this.#write(CLOSE, Buffer.from([NORMAL >> 8, NORMAL & 0xff]));
    this.#isClosed = true;
    this.connection.destroy();
  }

  #end(code: number, reason: string): void {
    if (this.#isClosed) return;
    this.close();
    this.events.closed(code, reason);
  }

  #write(opcode: number, payload: Buffer): void {
    if (this.#isClosed || !this.connection.writable) return;
    const { length } = payload;
    const start = length < 126 ? 6 : length < 65_536 ? 8 : 14;
    const frame = Buffer.allocUnsafe(start + length);
    frame[0] = FINAL | opcode;
    frame[1] = MASKED | (length < 126 ? length : length < 65_536 ? 126 : 127);
    if (start === 8) frame.writeUInt16BE(length, 2);
    if (start === 14) frame.writeBigUInt64BE(BigInt(length), 2);
    const mask = nextMask();
    frame.set(mask, start - MASK_BYTES);
    for (let at = 0; at < length; at++) frame[start + at] = (payload[at] ?? 0) ^ (mask[at & 3] ?? 0);
    this.connection.write(frame);
  }

  #read(chunk: Buffer): void {
    let bytes = this.#unread.length === 0 ? chunk : Buffer.concat([this.#unread, chunk]);
    while (bytes.length >= 2 && !this.#isClosed) {
      const short = bytes.readUInt8(1);
      const start = short === 127 ? 10 : short === 126 ? 4 : 2;
      if (bytes.length < start) break;
      const length = short === 127 ? Number(bytes.readBigUInt64BE(2)) : short === 126 ? bytes.readUInt16BE(2) : short;
      if (short >= MASKED || this.#message.length + length > MESSAGE_BYTES_MAX) {
        this.#end(ABNORMAL, 'the host sent a masked or oversized frame');
        return;
      }
      if (bytes.length < start + length) break;
      this.#onFrame(bytes.readUInt8(0), bytes.subarray(start, start + length));
      bytes = bytes.subarray(start + length);
    }
    this.#unread = bytes;
  }

  #onFrame(head: number, payload: Buffer): void {
    const opcode = head & ~FINAL;
    if (opcode === TEXT || opcode === CONTINUATION) {
      this.#message = Buffer.concat([this.#message, payload]);
      if (head & FINAL) {
        const text = this.#message.toString();
        this.#message = Buffer.alloc(0);
        this.events.message(text);
      }
    } else if (opcode === PING) {
      this.#write(PONG, payload);
    } else if (opcode === CLOSE) {
      this.#end(payload.length < 2 ? NO_STATUS : payload.readUInt16BE(0), payload.subarray(2).toString());
    } else if (opcode !== PONG) {
      this.#end(ABNORMAL, 'the host sent a frame that is not text');
    }
  }
}
