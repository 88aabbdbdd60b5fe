/** Texts that only `zablab serve` prints. */
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'serve.port': (p: { option: string; port: string; code: string }) =>
    p.code === 'EADDRINUSE'
      ? `${p.option} ${p.port}: ${p.port.includes(',') ? 'one of these ports' : 'this port, or one of the next ones,'} is in use: choose another, or 0 for free ones`
      : p.code === 'ERR_SOCKET_BAD_PORT'
        ? `${p.option} ${p.port}: each server needs a port of its own, and the highest is 65535`
        : `${p.option} ${p.port}: cannot listen there (${p.code})`,
  'serve.portTwice': (p: { port: number }) =>
    `--port: expected another port for each server, found ${p.port} twice`,
  'serve.host': (p: { option: string; host: string }) =>
    `${p.option} ${p.host}: this machine has no such address`,
  'serve.expired': (p: { session: string; silentMs: number }) =>
    `session ${p.session} has expired: its client was silent for ${(p.silentMs / 1_000).toFixed(1)} s`,
  'serve.badPacket': (p: { server: number; size: { bytes: number; bytesMax: number } | null }) =>
    `server ${p.server} closes a connection: ${p.size === null ? 'its packet is not a ZooKeeper request' : `its packet has ${p.size.bytes} bytes, and jute.maxbuffer is ${p.size.bytesMax}`}`,
  'serve.control': (p: { host: string; port: number }) => `control port: http://${p.host}:${p.port}`,
  'serve.open': (p: { host: string }) =>
    `warning: other machines can connect to ${p.host}; the ensemble trusts every client`,
};

export const serveMessage = messagesOf(english, chinese);
