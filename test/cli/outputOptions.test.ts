/** Each option of the command table that writes a file keeps what the user has there, and replaces its own output. */
import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { optionName } from '../../cli/arguments/declaration.ts';
import { commands } from '../../cli/commands/commandTable.ts';
import { serve } from '../../cli/entries/serve.ts';
import { holdsOutput, marked, markedJson } from '../../cli/files/outputKinds.ts';
import { oneIn } from '../support/amount.ts';
import { builtProgram, answerOf } from './host.ts';
import { folderWith, repository, smallStory, zablab } from './terminal.ts';

const golden = (name: string): Buffer =>
  readFileSync(join(repository, 'test/compat/golden/b269c750/files', name));

const inputs = {
  's.yaml': smallStory,
  'p.mjs': 'export default async function (client) { await client.create("/a"); }',
  'r.ndjson': golden('results.ndjson'),
  'split.zsim': golden('split.zsim'),
  'pair.yaml': golden('pair.yaml'),
  'down.yaml': 'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: 1 }]\nuntil: 3s\n',
};

/** The rest of a quick command line, for each command that has an output. */
const lines: Readonly<Record<string, string>> = {
  run: 's.yaml',
  'run --record': 'p.mjs',
  view: 's.yaml',
  shell: 'ls /',
  serve: '--port 0',
  check: 's.yaml --no-built-in',
  diagnose: 'down.yaml',
  measure: '--runs 1',
  fuzz: 's.yaml --runs 1 --workers 1',
  shrink: 'split.zsim',
  explore: 'pair.yaml --states 20',
  report: 'r.ndjson',
  // A missing file is reported as an error, which needs no Java.
  conform: 'missing.yaml --real .',
};

const fileOptions = commands.flatMap(({ name, options }) =>
  Object.entries(options).flatMap(([key, option]) =>
    option.kind !== 'flag' && option.value.startsWith('FILE') && key !== 'story'
      ? [{ name, option: optionName(key), example: `old-${option.example}`, writes: option.writes ?? [] }]
      : [],
  ),
);

const argvOf = ({ name, option, example }: (typeof fileOptions)[number]): string[] => [
  name,
  option,
  example,
  ...(lines[`${name} ${option}`] ?? lines[name] ?? '').split(' '),
];

const usersFiles = {
  story: smallStory,
  'story in JSON': `${JSON.stringify({ zablab: 3, ensemble: { servers: 3 }, steps: [] }, null, 2)}\n`,
  'written story that was edited': marked(smallStory, 'yaml').replace('5s', '6s'),
  'written JSON that was edited': markedJson({ zablab: 3, ensemble: { servers: 3 }, steps: [] }).replace(
    's": 3',
    's": 5',
  ),
  'zoo.cfg': 'tickTime=2000\n',
  README: '# My project\n\n### zablab check\n',
  'report of pytest': '<?xml version="1.0"?>\n<testsuites name="pytest tests"></testsuites>\n',
  'SARIF of a linter':
    '{ "$schema": "sarif-2.1.0.json", "runs": [{ "tool": { "driver": { "name": "lint" } } }] }',
  'history of own tests': '{"history":3}\n{"client":"a","op":"get","path":"/a","from":0,"to":1}\n',
  page: '<!doctype html>\n<title>zablab: my notes</title>\n',
  drawing: '<svg xmlns="http://www.w3.org/2000/svg"></svg>\n',
  'packed results': gzipSync(golden('results.ndjson')),
  'blank line and zeros': Buffer.from([10, 0, 0]),
};

function place() {
  const folder = folderWith(inputs);
  onTestFinished(() => folder.remove());
  const contents = () =>
    readdirSync(folder.path).map((name) => [name, readFileSync(join(folder.path, name), 'latin1')]);
  return { directory: folder.path, contents };
}

describe.each(fileOptions)('$name $option', (output) => {
  const { option, example } = output;
  const argv = argvOf(output);

  it('keeps each other file, names it, and does no work', async () => {
    const { directory, contents } = place();
    for (const content of Object.values(usersFiles)) {
      writeFileSync(join(directory, example), content);
      const before = contents();
      const { code, out, err } = await zablab(argv, { directory });
      expect([code, out]).toEqual([2, '']);
      expect(err).toContain(`${option} ${example}: this file holds something that ${option} did not write`);
      expect(contents()).toEqual(before);
    }
  });

  it.each(['--nosuch', '--set nosuch=1', '--release 1.2'])(
    'writes nothing if %s is refused',
    async (wrong) => {
      const { directory, contents } = place();
      const refused = argv.toSpliced(1, 0, ...wrong.split(' ')).map((word) => word.replace('missing', 's'));
      for (const exists of [false, true]) {
        if (exists) writeFileSync(join(directory, example), '');
        const before = contents();
        expect((await zablab(refused, { directory })).code).toBe(2);
        expect(contents()).toEqual(before);
      }
    },
  );
});

// These do their work, so `npm test` has a third of them.
it.each(oneIn(3, fileOptions))(
  '$name $option replaces an empty file, and then only its own, unchanged output',
  async (output) => {
    const { name, example, writes } = output;
    const { directory } = place();
    const path = join(directory, example);
    writeFileSync(path, '');
    await answerOf(await builtProgram(), argvOf(output), { directory, interrupts: name === 'serve' });
    expect(holdsOutput(path, writes)).toBe(true);
    const otherKinds = fileOptions.flatMap((other) => other.writes).filter((kind) => !writes.includes(kind));
    expect(holdsOutput(path, otherKinds)).toBe(false);
    appendFileSync(path, 'my notes\n');
    // Results are only appended to, and a saved search has a checksum of its own.
    expect(holdsOutput(path, writes)).toBe(writes.includes('results') || writes.includes('search'));
  },
);

it('a report that was merged with that of another tool is kept', async () => {
  const { directory } = place();
  const run = () => zablab(['run', 's.yaml', '--junit', 'j.xml', '--sarif', 's.sarif'], { directory });
  for (const [name, end, other] of [
    ['j.xml', '</testsuites>', '<testsuite name="pytest"/>'],
    ['s.sarif', /(?=\]\s*\}\s*$)/, ', { "tool": { "driver": { "name": "lint" } } }'],
  ] as const) {
    expect([(await run()).code, (await run()).code]).toEqual([0, 0]);
    const path = join(directory, name);
    writeFileSync(path, readFileSync(path, 'utf8').replace(end, `${other}$&`));
    expect((await run()).err).toContain(`${name}: this file holds something`);
    rmSync(path);
  }
});

it('--out replaces its own story in JSON', async () => {
  const { directory } = place();
  const diagnose = () => zablab(['diagnose', 'down.yaml', '--out', 'fixed.json'], { directory });
  expect([(await diagnose()).code, (await diagnose()).code]).toEqual([0, 0]);
  expect(JSON.parse(readFileSync(join(directory, 'fixed.json'), 'utf8'))).toHaveProperty('steps');
});

it('a pattern of the shell after --junit costs no story', async () => {
  const { directory, contents } = place();
  const before = contents();
  const line = 'check --no-built-in --sarif new.sarif --junit down.yaml s.yaml';
  expect((await zablab(line.split(' '), { directory })).code).toBe(2);
  expect(contents()).toEqual(before);
});

it('another option is not taken for the name of an output', async () => {
  const { code, err } = await zablab(['run', '--trace', '--json'], place());
  expect([code, err]).toEqual([2, expect.stringContaining('--trace run.ndjson')]);
});

it('the library keeps a file that is no recording', async () => {
  const record = join(place().directory, 's.yaml');
  await expect(serve({ record })).rejects.toThrow('record did not write');
  expect(readFileSync(record, 'utf8')).toBe(smallStory);
});
