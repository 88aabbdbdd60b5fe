/** The table of known bugs, the commands of its rows, and the reports beside it say the same. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { given } from '../../support/given.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const storyWith = (fault: string): string => `zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 2s, write: { through: 3, path: /a, value: '1' } }
  - { at: 3s, restart: 1 }
${fault}
  - { at: 5s, write: { through: 3, path: /b, value: '1' } }
  - { at: 8s, kill: 2 }
  - { at: 9s, write: { through: 3, path: /x, value: '1' } }
  - { at: 10s, powerOff: [1, 3] }
  - { at: 11s, start: [1, 2] }
  - { at: 13s, start: 3 }
until: 16s
`;

/** The claim fails as soon as a server has a gap in its log, which is not yet one of the four harms. */
const CLAIM = `import { always } from 'zablab/test';
export default {
  story: { zablab: 3, ensemble: { servers: 3 }, until: '20s', steps: [
    { at: '0s', start: 'all' }, { at: '5s', write: { path: '/c', value: 'on', count: 1 } } ] },
  claim: always(({ servers, changed }) =>
    changed.every((write) => servers.every((server) => server.zxid < write.zxid || server.has(write)))),
};
`;

const folder = folderWith({
  'gap.yaml': storyWith(''),
  'loses.yaml': storyWith('  - { at: 5s, fillDisk: 1, for: 1s }'),
  'claim.mjs': CLAIM,
  'ok.mjs': 'export default async (client) => void (await client.connect());\n',
});
afterAll(() => folder.remove());
const typed = (line: string) => zablab(line.split(' '), { directory: folder.path, columns: 200 });
const textOf = (name: string): string => readFileSync(join(folder.path, name), 'utf8');

interface Checked {
  readonly knownBugs: readonly { bug: string; harm: string | null; command: string }[];
  readonly failures: readonly {
    readonly report: { harms: readonly { name: string }[] | null; mistake: { names: readonly string[] } };
  }[];
}

const checkedBy = async (line: string): Promise<Checked> =>
  given((JSON.parse((await typed(`${line} --json`)).out) as { checked: Checked[] }).checked[0]);

it.each([
  'fuzz --seed r1 --runs 22',
  'fuzz gap.yaml --faults fillDisk --max-faults 1 --runs all --shard 2/2',
  'fuzz gap.yaml --faults fillDisk --max-faults 1 --runs all',
])('each row of "%s" has a command that shows its bug and its harm', async (search) => {
  const { knownBugs, failures } = await checkedBy(`${search} --workers 1`);
  expect(knownBugs.length).toBeGreaterThan(1);
  for (const { bug, harm, command } of knownBugs) {
    // A run of a table plays many stories, so it may report its bug both without and with a harm.
    const shown = await checkedBy(command.replace('zablab ', ''));
    const reports = shown.failures.map(({ report }) => report).filter(Boolean);
    expect(reports[0]?.mistake.names).toContain(bug);
    const ofBug = reports.filter(({ mistake }) => mistake.names.includes(bug));
    expect(ofBug.flatMap(({ harms }) => harms?.[0]?.name ?? [])[0] ?? null).toBe(harm);
  }
  for (const { report } of failures)
    for (const { harm } of knownBugs.filter(({ bug }) => report.mistake.names.includes(bug)))
      expect(harm).toBe(report.harms?.[0]?.name);
});

it('a harm of another bug does not count, and "none yet" is explained', async () => {
  const { out } = await typed('fuzz --seed r1 --runs 8 --workers 1');
  expect(out).toMatch(
    /^ZOOKEEPER-1549 +1 +different data [^]*^trunc-after-snap +1 +none yet [^]*^none yet: /m,
  );
});

it('a search for another harm begins with the harm and the bug of a story that fails as it is written', async () => {
  const { code, out } = await typed('fuzz loses.yaml --runs 1 --find split-brain');
  expect(code).toBe(1);
  expect(out.slice(out.indexOf('✗'))).toMatch(
    /^✗ Your story fails as it is written · Lost write[^]*\ncause +bug deleted-log-stays-open/,
  );
  expect(out).toMatch(/^No split brain in 1 run: /m);
});

it.each([
  ['all', /^✗ answered writes survive +0: without any added fault +bug deleted-log-stays-open/m],
  ['all,deleted-log-stays-open', /--accept all,deleted-log-stays-open,ZOOKEEPER-4882$/m],
])('--accept %s does not excuse a story that fails as it is written', async (bugs, line) => {
  const { code, out } = await typed(`fuzz loses.yaml --runs 1 --accept ${bugs}`);
  expect(code).toBe(1);
  expect(out).toMatch(line);
});

it.each(['1/2', '2/2'])('the table of shard %s has the harm of the story as it is written', async (shard) => {
  const { out } = await typed(`fuzz loses.yaml --runs 2 --shard ${shard} --accept all --workers 1`);
  expect(out).toMatch(/^✗ answered writes survive +0: without any added fault/m);
});

it.each([0, 1])('run %i alone reports the harm of the story as it is written', async (run) => {
  const { out } = await typed(`fuzz loses.yaml --only ${run}`);
  expect(out).toMatch(/^✗ .*Lost write: \/x = 1/m);
});

it('the known bug that violates a claim is named, and can be accepted', async () => {
  const { out } = await typed('fuzz claim.mjs --only 21');
  expect(out).toMatch(/^cause +bug ZOOKEEPER-4882[^]*accept: \['ZOOKEEPER-4882'\]/m);
  expect((await typed('fuzz claim.mjs --only 21 --accept ZOOKEEPER-4882')).code).toBe(0);
});

const FIXED = /ZooKeeper \d+\.\d+\.\d+ with zablab(?:'|&#39;|&apos;)s fixes/;

it.each(['run ok.mjs', 'run gap.yaml', 'check ok.mjs', 'check gap.yaml'])(
  '"%s" says in the terminal and in Markdown whether it had the fixes',
  async (command) => {
    const name = command.replace(/\W/g, '-');
    const fixed = await typed(`${command} --bugs fixed --summary ${name}-fixed.md`);
    for (const text of [fixed.out, textOf(`${name}-fixed.md`)]) expect(text).toMatch(FIXED);
    const shipped = await typed(`${command} --summary ${name}.md`);
    expect(shipped.out + textOf(`${name}.md`)).not.toMatch(FIXED);
  },
);

it('each format of a report names the release and the fixes, and counts known bugs as no new failure', async () => {
  await typed('fuzz --seed r1 --runs 4 --workers 1 --results shipped.ndjson');
  await typed('fuzz --runs 1 --bugs fixed --results fixed.ndjson');
  const { out } = await typed('report shipped.ndjson fixed.ndjson --out all.html --summary all.md');
  for (const text of [out, textOf('all.html'), textOf('all.md')]) {
    expect(text).toMatch(FIXED);
    expect(text).toContain('no new failure; 1 known bug of the release occurred');
  }
});
