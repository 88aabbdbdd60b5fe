/** Text from outside stays text in a terminal, in the log of a CI job, and in a page. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { type Context, contextOf, printJson } from '../../cli/terminal/context.ts';
import { Progress } from '../../cli/terminal/progress.ts';
import { inColour } from './host.ts';
import { folderWith, repository, zablab } from './terminal.ts';

function printed(env: Record<string, string>, print: (context: Context) => void): string {
  let all = '';
  const write = (text: string): void => {
    all += text;
  };
  const output = { isTTY: true, columns: 80, write, ...inColour };
  print(
    contextOf({ stdout: output, stderr: output, env, directory: '.', onInterrupt: () => () => {} }, 'en'),
  );
  return all;
}

const written = (env: Record<string, string>, ...pieces: readonly string[]): string =>
  printed(env, ({ io }) => pieces.forEach((piece) => io.stderr.write(piece)));

it('control characters are shown, except tabs and ends of lines', () => {
  expect(written({}, 'a\u001b]0;t\u0007\rb\u009b\u202e\tc\r\n::d ##[e]\n')).toBe(
    'a\\x1b]0;t\\x07\\x0db\\u009b\\u202e\tc\r\n::d ##[e]\n',
  );
});

it('the colours and the progress line of zablab pass, and the same sequences in a text do not', () => {
  const text = printed({}, (context) => {
    const { stdout } = context.io;
    const { red, dim } = context.paint(stdout);
    stdout.write(red(`a\u001b[31m${dim('b')}`));
    const progress = new Progress(stdout);
    progress.show('c');
    progress.clear();
  });
  expect(text).toBe('\u001b[31ma\\x1b[31m\u001b[2mb\u001b[22m\u001b[39mc\r \r');
});

it.each(['GITHUB_ACTIONS', 'TF_BUILD', 'CI'])(
  'with %s no line is an order, also if it comes in pieces',
  (name) => {
    const text = '::error::a\n  ::stop-commands::b ##[group] ##vso[task] std::c\n';
    const safe = ':\\u003aerror::a\n  :\\u003astop-commands::b ##\\u005bgroup] ##vso\\u005btask] std::c\n';
    expect(written({ [name]: 'true' }, text)).toBe(safe);
    expect(written({ [name]: 'true' }, ...text.split(''))).toBe(safe);
  },
);

it('a JSON document keeps its values', () => {
  const text = '\u001b\u007f\u009b\u202e ##[error] \\##[\n::a';
  const document = printed({ GITHUB_ACTIONS: 'true' }, (context) => printJson({ text }, context));
  expect(JSON.parse(document)).toMatchObject({ text });
  expect(document).not.toMatch(/##\[|[\u007f-\u009f]/);
});

it('the line about wrong input is no order', async () => {
  const { err } = await zablab(['run', '##[error]a.yaml'], { env: { GITHUB_ACTIONS: 'true' } });
  expect(err).toContain('##\\u005berror]a.yaml');
});

const folder = folderWith({});
afterAll(() => folder.remove());

async function reportWith(link: string) {
  const results = readFileSync(join(repository, 'test/compat/golden/067cc6e4/files/failed.ndjson'), 'utf8');
  writeFileSync(
    join(folder.path, 'r.ndjson'),
    results.replace(/"link":(?:null|"[^"]*")/, `"link":${JSON.stringify(link)}`),
  );
  const { out } = await zablab('report r.ndjson --out p.html --summary s.md --json'.split(' '), {
    directory: folder.path,
  });
  const [page, summary] = ['p.html', 's.md'].map((name) => readFileSync(join(folder.path, name), 'utf8'));
  return { damaged: (JSON.parse(out) as { damaged: number }).damaged, page, summary };
}

it.each(['javascript:alert(1)', ' Java\tScript:alert(1)', 'data:text/html,alert(1)', '//host/alert(1)'])(
  'a line of results with the link %j is damaged',
  async (link) => {
    const { damaged, page, summary } = await reportWith(link);
    expect(damaged).toBe(1);
    expect(`${page}${summary}`).not.toContain('alert(1)');
  },
);

it('a link of results cannot end its markup', async () => {
  const { damaged, page, summary } = await reportWith('https://example.com/#">)\n<img>');
  expect(damaged).toBe(0);
  expect(page).toContain('href="https://example.com/#&quot;&gt;)\n&lt;img&gt;"');
  expect(summary).toContain('(<https://example.com/#"%3E)%0A%3Cimg%3E>)');
});
