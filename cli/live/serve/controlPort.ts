/**
 * The verbs over HTTP, for tests in any language: `curl -d 'kill 3' http://127.0.0.1:PORT`. On loopback by default. A web page in a browser of this
 * machine could send requests here, too, so those are refused.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { VerbAnswer } from './answerVerb.ts';
import { isQuit } from './attend.ts';
import { asText } from '../../../scenarios/story/syntax/decode.ts';

type Answer = (line: string, query: URLSearchParams) => Promise<VerbAnswer>;

/** Where the port listens: as it was named, and the address for which that name stands. */
interface Interface {
  readonly typed: string;
  readonly bound: string;
}

const LOOPBACK = /^(?:(?:::ffff:)?127(?:\.\d+){3}|::1)$/;
const BODY_BYTES_MAX = 10_000;

/** @returns The server, when it listens. It emits `quit` after it has answered that verb. Rejects where the port cannot be used. */
export async function openControlPort(port: number, answer: Answer, host = '127.0.0.1'): Promise<Server> {
  const server: Server = createServer((request, response) =>
    respond(
      request,
      response,
      { typed: host, bound: (server.address() as AddressInfo | null)?.address ?? host },
      (line, query) => {
        if (isQuit(line)) response.once('close', () => server.emit('quit'));
        return answer(line, query);
      },
    ),
  );
  await once(server.listen({ port, host }), 'listening');
  return server;
}

function respond(request: IncomingMessage, response: ServerResponse, host: Interface, answer: Answer): void {
  const say = (status: number, text: string): void => {
    response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
  };
  if (isFromPage(request, host)) return say(403, 'error: web pages cannot control this ensemble');
  const reply = async (line: string): Promise<void> => {
    const { isOk, text } = await answer(line, new URLSearchParams(request.url?.split('?')[1]));
    say(isOk ? 200 : 400, text);
  };
  if (request.method === 'GET') return void reply('status');
  if (request.method !== 'POST') return say(405, 'error: send a verb in a POST request');
  const chunks: Buffer[] = [];
  let length = 0;
  request.on('data', (chunk: Buffer) => {
    length += chunk.length;
    if (length <= BODY_BYTES_MAX) chunks.push(chunk);
  });
  request.on('end', () => {
    if (length > BODY_BYTES_MAX) return say(413, 'error: a verb is one short line');
    void reply(asText(Buffer.concat(chunks)));
  });
}

/**
 * Browsers name the page that a request comes from, and a name for this machine that is not its own gives away DNS rebinding.
 * On another interface the machine has names that are not known here.
 */
function isFromPage({ headers }: IncomingMessage, { typed, bound }: Interface): boolean {
  if (headers.origin !== undefined || headers['sec-fetch-site'] !== undefined) return true;
  const name = (headers.host ?? '')
    .toLowerCase()
    .replace(/:\d+$/, '')
    .replace(/^\[(.*)\]$/, '$1');
  return LOOPBACK.test(bound) && !LOOPBACK.test(name) && name !== 'localhost' && name !== typed.toLowerCase();
}
