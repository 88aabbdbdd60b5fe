/** A file gives the same result however an editor has saved it. */
import { execFileSync } from 'node:child_process';
import { beforeAll, describe, expect, it } from 'vitest';
import { binary } from './host.ts';
import { folderWith, zablab } from './terminal.ts';

const crlf = (text: string) => text.replaceAll('\n', '\r\n');
const utf16 = (text: string) => Buffer.from(`\uFEFF${crlf(text)}`, 'utf16le');

const savings = {
  'the line ends of Windows': crlf,
  'a byte order mark': (text: string) => `\uFEFF${text}`,
  'UTF-16': utf16,
  'UTF-16, big-endian': (text: string) => utf16(text).swap16(),
};

const zooCfg = `tickTime=2000
initLimit=10
syncLimit=2
dataDir=/data
clientPort=2181
server.1=a:2888:3888
server.2=b:2888:3888
server.3=c:2888:3888
`;

async function resultOf(command: string, file: string, content: string | Uint8Array) {
  const folder = folderWith({ [file]: content });
  try {
    return await zablab([command, file], { directory: folder.path });
  } finally {
    folder.remove();
  }
}

describe.each([
  [
    'run',
    'story.yaml',
    'zablab: 3\ntitle: 三台\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }]\nuntil: 2s\n',
  ],
  ['diagnose', 'zoo.cfg', zooCfg],
  ['check-history', 'ops.ndjson', '{"client":1,"op":"create","path":"/a","value":"1","from":0,"to":1}\n'],
])('zablab %s %s', (command, file, text) => {
  let out = '';
  beforeAll(async () => {
    ({ out } = await resultOf(command, file, text));
  });

  it.each(Object.entries(savings))('with %s', async (_name, save) => {
    expect(await resultOf(command, file, save(text))).toMatchObject({ code: 0, out });
  });
});

it('a story may hold a zoo.cfg with the line ends of Windows', async () => {
  const story = {
    zablab: 3,
    ensemble: { zooCfg: crlf(zooCfg), clientExpiry: false },
    network: { partitions: 'stall' },
    steps: [{ at: '0s', start: 'all' }],
    until: '2s',
  };
  expect(await resultOf('run', 'story.json', JSON.stringify(story))).toMatchObject({ code: 0 });
});

it.each([
  ['shell', 'create /a 三\nget /a\n', /^三$/m],
  ['serve --port 0', 'status\nquit\n', /^ok/m],
])('zablab %s reads a script in UTF-16 from standard input', (words, script, answer) => {
  const input = utf16(script);
  expect(String(execFileSync(process.execPath, [binary, ...words.split(' ')], { input }))).toMatch(answer);
});
