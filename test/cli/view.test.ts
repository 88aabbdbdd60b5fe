/** `zablab view` and `npm start`: serving the page, opening a browser, interruption. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { request } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { DEFAULT_RELEASE } from '../../model/index.ts';
import { contextOf } from '../../cli/terminal/context.ts';
import { InputError } from '../../cli/terminal/errors.ts';
import { runAndView } from '../../cli/entries/runAndView.ts';
import type { Io } from '../../cli/terminal/io.ts';
import { builtPage, servePage } from '../../cli/commands/view/servePage.ts';
import { view } from '../../cli/commands/view/view.ts';
import { type Answer, binary, folderWith, repository, zablab } from './terminal.ts';
import { isPosix } from '../support/system.ts';

const folder = folderWith({ 'no-page.txt': '' });
afterAll(() => folder.remove());

/** A process that is interrupted as soon as it prints an address of this machine. */
function hostOf(host: { readonly isTTY?: boolean; readonly env?: Io['env'] } = {}): {
  readonly io: Io;
  readonly written: { out: string; err: string };
} {
  const written = { out: '', err: '' };
  const listeners = new Set<() => void>();
  const output = (stream: 'out' | 'err'): Io['stdout'] => ({
    isTTY: host.isTTY ?? false,
    columns: 80,
    write: (text) => {
      written[stream] += text;
      // Later, because the command has not finished starting.
      if (text.startsWith('http://127.0.0.1'))
        setImmediate(() => listeners.forEach((listener) => listener()));
    },
  });
  const io: Io = {
    stdout: output('out'),
    stderr: output('err'),
    env: host.env ?? {},
    directory: folder.path,
    onInterrupt: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
  return { io, written };
}

/** Starts the built command, and waits until it has printed the link. */
async function serving(...typed: readonly string[]): Promise<{ link: URL; child: ChildProcess }> {
  const child = spawn(process.execPath, [binary, 'view', ...typed], {
    cwd: folder.path,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const out = await new Promise<string>((ready, failed) => {
      let text = '';
      child.on('error', failed);
      child.on('close', (code) => failed(new Error(`ended with ${code}`)));
      child.stdout.setEncoding('utf8').on('data', (part: string) => {
        text += part;
        if (text.split('\n').length > 2) ready(text);
      });
    });
    expect(out).toMatch(
      /^http:\/\/127\.0\.0\.1:\d+\/#\S+\nOpen this address in a browser\. Press Ctrl-C to stop the server\.\n$/,
    );
    return { link: new URL(out.split('\n')[0] ?? ''), child };
  } catch (error) {
    // A server that still runs keeps the tests from ending.
    child.kill();
    throw error;
  }
}

/** @returns Whether the signal has ended it in an orderly way. Windows has no signals, and kills the process. */
async function endsOn(child: ChildProcess, signal: NodeJS.Signals): Promise<boolean> {
  child.removeAllListeners('close');
  const code = new Promise<number | null>((settle) => child.on('close', settle));
  child.kill(signal);
  return (await code) === (isPosix ? 0 : null);
}

/** Sends a path unchanged, which `fetch` would normalise. @returns The status. */
function statusOf(address: URL, path: string, method = 'GET', headers = {}): Promise<number> {
  return new Promise((settle, failed) => {
    request({ host: address.hostname, port: address.port, path, method, headers }, (response) => {
      response.resume();
      settle(response.statusCode ?? 0);
    })
      .on('error', failed)
      .end();
  });
}

describe.concurrent('the built command', () => {
  it('serves the page and its assets, and exits with 0 after Ctrl-C', async ({ expect }) => {
    const { link, child } = await serving('one-write', '--seed', '2');
    try {
      expect(link.hash).toBe(`#story=one-write&seed=2&default=${DEFAULT_RELEASE}`);
      const index = await fetch(link);
      expect(index.status).toBe(200);
      expect(index.headers.get('content-type')).toBe('text/html;charset=utf-8');
      expect(index.headers.get('cache-control')).toBe('no-cache');
      const html = await index.text();
      expect(html).toBe(readFileSync(join(repository, 'dist/page/index.html'), 'utf8'));
      const assets = [...html.matchAll(/(?:src|href)="\.\/(assets\/[^"]+)"/g)].map(([, path = '']) => path);
      const types = { js: /^text\/javascript/, css: /^text\/css/ };
      for (const [kind, type] of Object.entries(types)) {
        const path = assets.find((asset) => asset.endsWith(`.${kind}`)) ?? `no ${kind}`;
        const asset = await fetch(new URL(path, link));
        expect({ path, status: asset.status }).toEqual({ path, status: 200 });
        expect(asset.headers.get('content-type')).toMatch(type);
        expect(await asset.text()).toBe(readFileSync(join(repository, 'dist/page', path), 'utf8'));
      }
    } finally {
      expect(await endsOn(child, 'SIGINT')).toBe(true);
    }
  });

  it('serves no other files, and survives malformed requests', async ({ expect }) => {
    const { link, child } = await serving(join(repository, 'test/search/capsules/half-is-a-quorum.zsim'));
    try {
      expect(link.hash).toMatch(/^#run=[\w-]+$/);
      expect(await statusOf(link, '/', 'HEAD')).toBe(200);
      expect(await statusOf(link, '/', 'POST')).toBe(405);
      expect(await statusOf(link, '/', 'DELETE')).toBe(405);
      for (const path of [
        '/assets/',
        '/assets',
        '/no.js',
        '/../../package.json',
        '/%2e%2e/%2e%2e/package.json',
      ])
        expect(await statusOf(link, path), path).toBe(404);
      for (const path of ['/%', '/%00', '//', '/..%5c..%5cpackage.json', '/?x', '*'])
        expect([200, 400, 404], path).toContain(await statusOf(link, path));
      // Ranges are ignored: the answer is the complete file.
      expect(await statusOf(link, '/index.html', 'GET', { range: 'bytes=9-2' })).toBe(200);
      expect(await statusOf(link, '/')).toBe(200);
    } finally {
      expect(await endsOn(child, 'SIGTERM')).toBe(true);
    }
  });
});

it.runIf(isPosix)('keeps serving when a file cannot be read any longer', async () => {
  // A socket has a name and a size, but cannot be opened as a file.
  const site = folderWith({ 'index.html': 'page' });
  const socket = createServer().listen(join(site.path, 'gone.js'));
  await once(socket, 'listening');
  const served = await servePage(site.path, null);
  try {
    await expect(fetch(new URL('gone.js', served.address))).rejects.toThrow('fetch failed');
    expect(await (await fetch(served.address)).text()).toBe('page');
  } finally {
    served.close();
    socket.close();
    site.remove();
  }
});

it('reports a page that has not been built', async () => {
  const { io } = hostOf();
  const host = { folder: folder.path, openBrowser: () => Promise.reject(new Error('not asked')) };
  const failed = view(['fresh-five'], { set: [], do: [] }, contextOf(io, 'en'), host).catch(
    (error: unknown) => error,
  );
  expect(await failed).toBeInstanceOf(InputError);
  expect(String(await failed)).toContain(`${folder.path}: the page has not been built`);
  expect(String(await failed)).toContain('"npm run build"');
});

it('uses another port if the default one is taken', async () => {
  const [one, other] = await Promise.all([servePage(builtPage(), null), servePage(builtPage(), null)]);
  try {
    expect(one.address).not.toBe(other.address);
    for (const { address } of [one, other]) expect((await fetch(address)).status).toBe(200);
  } finally {
    one.close();
    other.close();
  }
});

it('--port takes precedence over ZABLAB_PAGE', async () => {
  const { io, written } = hostOf({ env: { ZABLAB_PAGE: 'https://example.org/' } });
  const free = await servePage(builtPage(), null);
  const { port } = new URL(free.address);
  free.close();
  const host = { folder: builtPage(), openBrowser: () => Promise.reject(new Error('not asked')) };
  expect(await view(['fresh-five'], { set: [], do: [], port }, contextOf(io, 'zh-CN'), host)).toBe(0);
  expect(written.out).toBe(
    `http://127.0.0.1:${port}/#story=fresh-five&default=${DEFAULT_RELEASE}\n请在浏览器中打开此地址。按 Ctrl-C 停止。\n`,
  );
});

describe('--open', () => {
  /** @param exit - Exit code of the launcher; null: it cannot be started. */
  async function opened(
    exit: number | null,
    exitCode: number | null = null,
  ): Promise<{ links: readonly string[]; answer: Answer }> {
    const { io, written } = hostOf();
    const links: string[] = [];
    const browser = {
      exitCode,
      once: (_event: 'exit', listener: (code: number | null) => void) => {
        if (exitCode === null) listener(exit);
      },
    };
    const openBrowser = (link: string): Promise<typeof browser> => {
      links.push(link);
      return exit === null ? Promise.reject(new Error('ENOENT')) : Promise.resolve(browser);
    };
    const host = { folder: builtPage(), openBrowser };
    const code = await view(['fresh-five'], { set: [], do: [], open: true }, contextOf(io, 'en'), host);
    return { links, answer: { code, ...written } };
  }

  it('opens the printed link', async () => {
    const { links, answer } = await opened(0);
    expect(answer).toMatchObject({ code: 0, err: '' });
    expect(links).toEqual([answer.out.split('\n')[0]]);
  });

  it.each([
    ['it fails later', 3, null],
    ['it has failed before it is returned, as on Windows', 3, 3],
    ['it cannot be started', null, null],
  ])('reports a browser that cannot be opened, and keeps serving: %s', async (_how, exit, exitCode) => {
    const { answer } = await opened(exit, exitCode);
    expect(answer.code).toBe(0);
    expect(answer.err).toBe('zablab: could not open a browser: open the address above yourself\n');
  });
});

describe('npm start', () => {
  it('without a terminal, runs fresh-five and prints the command that opens the page', async () => {
    const { io, written } = hostOf();
    expect(await runAndView([], io)).toBe(0);
    const { out } = await zablab(['run', 'fresh-five']);
    expect(written).toEqual({
      out: `${out}\nTo watch an election in a browser: npx zablab view --article\n`,
      err: '',
    });
  });

  it('in a terminal, serves the page until interrupted', async () => {
    const { io, written } = hostOf({ isTTY: true });
    expect(await runAndView([], io)).toBe(0);
    expect(written.out).toContain('3 is LEADING');
    expect(written.out).toMatch(/\n\nhttp:\/\/127\.0\.0\.1:\d+\/article\.html\nOpen this address .*\n\n$/);
  });

  it('prints the link to the page in ZABLAB_PAGE, with or without a terminal', async () => {
    for (const isTTY of [true, false]) {
      const { io, written } = hostOf({
        isTTY,
        env: { ZABLAB_PAGE: 'https://example.org/zablab/' },
      });
      expect(await runAndView(['--lang', 'zh-CN'], io)).toBe(0);
      expect(written.out.endsWith('\n\nhttps://example.org/zablab/article.zh-CN.html\n')).toBe(true);
    }
  });
});
