/** The verbs over HTTP. */
import type { AddressInfo } from 'node:net';
import { request } from 'node:http';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { openControlPort } from '../../../cli/live/serve/controlPort.ts';
import { otherLoopback } from '../../support/system.ts';

let server: Awaited<ReturnType<typeof openControlPort>>;
const heard: string[] = [];
beforeAll(async () => {
  server = await openControlPort(0, async (line) => {
    heard.push(line);
    return { isOk: line !== 'nonsense', text: `answer to ${line}` };
  });
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

/** With `fetch` a test cannot choose the header `Host`. */
const ask = (body: string, headers: Readonly<Record<string, string>> = {}, method = 'POST') =>
  new Promise<string>((resolve, reject) => {
    const { port } = server.address() as AddressInfo;
    const asked = request({ port, host: '127.0.0.1', method, headers }, (response) => {
      let text = '';
      response.on('data', (bytes) => {
        text += String(bytes);
      });
      response.on('end', () => resolve(`${response.statusCode} ${text}`));
    });
    asked.on('error', reject);
    asked.end(body);
  });

it('answers a verb, an error and a question for the status', async () => {
  expect(await ask('kill 3')).toBe('200 answer to kill 3\n');
  expect(await ask('nonsense')).toBe('400 answer to nonsense\n');
  expect(await ask('', {}, 'GET')).toBe('200 answer to status\n');
  expect(await ask('', {}, 'DELETE')).toMatch(/^405 /);
  expect(await ask('x'.repeat(10_001))).toMatch(/^413 /);
});

it('refuses web pages, whatever they call this machine', async () => {
  heard.length = 0;
  const pages: readonly Readonly<Record<string, string>>[] = [
    { origin: 'http://example.com' },
    { origin: 'null' },
    { 'sec-fetch-site': 'same-origin' },
    { host: 'rebound.example.com' },
  ];
  for (const headers of pages) expect(await ask('kill 3', headers)).toMatch(/^403 /);
  expect(heard).toEqual([]);
});

const hosts = new Set(['localhost', await otherLoopback()]);
it.each([...hosts])('checks the name of the machine on %s, too', async (host) => {
  const own = await openControlPort(0, () => Promise.resolve({ isOk: true, text: '' }), host);
  const { port, address } = own.address() as AddressInfo;
  const statusFor = (name: string) =>
    new Promise((resolve) => {
      const headers = { host: `${name}:${port}` };
      request({ port, host: address, headers }, (response) => resolve(response.resume().statusCode)).end();
    });
  const names = [host, '[::1]', 'rebound.example.com', '127.0.0.1.example.com'];
  expect(await Promise.all(names.map(statusFor))).toEqual([200, 200, 403, 403]);
  own.closeAllConnections();
  own.close();
});
