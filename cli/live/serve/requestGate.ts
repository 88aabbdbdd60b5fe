/**
 * Passes the requests of one client to its server no faster than the client reads their replies. A request of 30 bytes can have a
 * reply of a megabyte, so requests are counted, and not only bytes.
 */
import type { Socket } from 'node:net';

/** ZooKeeper has such a limit, too: `globalOutstandingLimit`. */
const UNANSWERED_MAX = 128;
/** A client can send this much to a server that is paused, and leave this much unread, before it must wait. */
const BYTES_MAX = 4_194_304;
const LENGTH_BYTES = 4;
const NOTHING = Buffer.alloc(0);

export class RequestGate {
  private readonly socket: Socket;
  private readonly send: (bytes: Buffer) => void;
  private held: Buffer = NOTHING;
  /** Bytes of a request whose beginning has been passed on. */
  private rest = 0;
  private unanswered = 0;
  private unansweredBytes = 0;
  private isDue = false;

  constructor(socket: Socket, send: (bytes: Buffer) => void) {
    this.socket = socket;
    this.send = send;
    socket.on('drain', () => this.pass());
  }

  add(bytes: Buffer): void {
    this.held = this.held.length === 0 ? bytes : Buffer.concat([this.held, bytes]);
    this.pass();
  }

  reply(bytes: Uint8Array): void {
    this.socket.write(bytes);
    this.unanswered = Math.max(0, this.unanswered - 1);
    this.unansweredBytes = 0;
    if (this.isDue || (this.held.length === 0 && !this.socket.isPaused())) return;
    this.isDue = true;
    // The server is in the middle of an event.
    setImmediate(() => {
      this.isDue = false;
      this.pass();
    });
  }

  /** The client has closed its connection. What it sent before still reaches the server. */
  end(): void {
    if (this.held.length > 0) this.send(this.held);
    this.held = NOTHING;
  }

  private pass(): void {
    const { held, socket } = this;
    if (socket.destroyed) return;
    const isRead = socket.writableLength <= BYTES_MAX;
    let end = this.rest;
    while (isRead && this.unanswered < UNANSWERED_MAX && end + LENGTH_BYTES <= held.length) {
      // The server refuses a length that is wrong.
      end += LENGTH_BYTES + held.readUInt32BE(end);
      this.unanswered++;
    }
    this.rest = Math.max(0, end - held.length);
    this.held = end >= held.length ? NOTHING : held.subarray(end);
    this.unansweredBytes += held.length - this.held.length;
    if (end > 0 && held.length > 0) this.send(end >= held.length ? held : held.subarray(0, end));
    if (this.unansweredBytes + this.held.length > BYTES_MAX) socket.pause();
    else socket.resume();
  }
}
