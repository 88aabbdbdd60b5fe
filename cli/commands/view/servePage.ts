/** Serves the built page to this machine only. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import sirv from 'sirv';
import { InputError, systemCode } from '../../terminal/errors.ts';
import { DEFAULT_PORT } from '../../files/link.ts';
import { viewMessage } from './texts.ts';

export interface ServedPage {
  /** Ends with a slash. */
  readonly address: string;
  close(): void;
}

/** `dist/page` of this package, also when it runs from its sources. */
export const builtPage = (): string =>
  join(dirname(createRequire(import.meta.url).resolve('zablab/package.json')), 'dist', 'page');

const HOST = '127.0.0.1';

/**
 * @param folder - The folder that contains the page.
 * @param port - Null: the default port, or any free one if that is taken.
 * @throws InputError if there is no page, or if `port` cannot be used.
 */
export async function servePage(folder: string, port: number | null): Promise<ServedPage> {
  if (!existsSync(join(folder, 'index.html'))) throw new InputError(viewMessage('wrong.noPage', { folder }));
  const server = createServer(answers(folder));
  try {
    await once(server.listen({ port: port ?? DEFAULT_PORT, host: HOST }), 'listening');
  } catch (error) {
    const code = systemCode(error);
    if (code === null) throw error;
    if (port !== null) throw new InputError(viewMessage('wrong.port', { port, code }));
    await once(server.listen({ port: 0, host: HOST }), 'listening');
  }
  const address = server.address() as AddressInfo;
  return {
    address: `http://${HOST}:${address.port}/`,
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

function answers(folder: string): RequestListener {
  const file = sirv(folder, {
    // Files are looked up at each request, so that a rebuilt page is served at once.
    dev: true,
    setHeaders: (response) => {
      response.setHeader('Cache-Control', 'no-cache');
      response.setHeader('X-Content-Type-Options', 'nosniff');
    },
  });
  return (request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end();
      return;
    }
    // `sirv` throws if a requested range ends before it begins. Ranges are not needed, so they are ignored.
    delete request.headers.range;
    // A build may delete a file after `sirv` has found it. `sirv` does not handle that error, which would end
    // this process.
    response.on('pipe', (source) => {
      source.on('error', () => response.destroy());
    });
    try {
      file(request, response);
    } catch (error) {
      if (systemCode(error) === null) throw error;
      response.writeHead(404).end();
    }
  };
}
