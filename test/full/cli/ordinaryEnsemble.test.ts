/** What a search answers for an ordinary ensemble or procedure. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readStory } from '../../../api/index.ts';
import { remarkText } from '../../../api/message.ts';
import { openInput } from '../../../cli/stories/storySource.ts';
import { reportEntry } from '../../../cli/output/report/inquiry.ts';
import { fileSetting } from '../../../cli/search/fileSetting.ts';
import type { CampaignOptions, FuzzSetting } from '../../../cli/search/fuzzOptions.ts';
import { poolOfThisThread } from '../../../cli/search/pool.ts';
import { runSearch } from '../../../cli/search/runSearch.ts';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { contextOf } from '../../../cli/terminal/context.ts';
import { processIo } from '../../../cli/terminal/io.ts';
import { inThisThread } from '../../../search/driver.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { oneIn } from '../../support/amount.ts';
import { given } from '../../support/given.ts';

const io = processIo();

/** @returns A run that a search has once drawn, with the ensemble of this search. */
function storedRun(name: string, { story }: FuzzSetting) {
  const { scenario } = readStory(readFileSync(join(import.meta.dirname, `stories/${name}.yaml`), 'utf8'));
  const { clients } = scenario.ensemble;
  const ensemble = { ...given(story).ensemble, ...(clients !== undefined && { clients }) };
  return { story: { ...scenario, ensemble }, kept: 1 };
}

function inFolder(files: Record<string, string>) {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  const context = contextOf({ ...io, directory: folder.path }, 'en');
  async function type(line: string) {
    const words = [...line.split(' '), ...(line.startsWith('fuzz') ? ['--workers', '1'] : [])];
    const { code, out } = await zablab(words, { directory: folder.path });
    return { code, out, text: out.replaceAll(/\s+/g, ' ') };
  }
  async function searchOf(file: string, typed: CampaignOptions) {
    const input = openInput(file, ['story', 'configuration'], context.io);
    const setting = await fileSetting(input, typed, context.io);
    return { setting, subject: await subjectOf(setting.options) };
  }
  /**
   * As `zablab fuzz FILE --json`, without the further searches that answer an operator's questions.
   * @param stored - The name of a run that takes the place of the drawn ones.
   * @returns The report, after a check that its story fails with the same harms when it is pasted.
   */
  async function reportOf(file: string, typed: CampaignOptions, stored?: string) {
    const { setting, subject: drawing } = await searchOf(file, typed);
    const subject = stored === undefined ? drawing : { ...drawing, draw: () => storedRun(stored, setting) };
    const around = { pool: poolOfThisThread(() => subject), origin: null };
    const { reports } = await runSearch(subject, setting, around, context);
    const report = given(reportEntry(given(reports[0]).record, context));
    const [story, harms] = [given(report.story), given(report.harms)];
    writeFileSync(join(folder.path, 'pasted.yaml'), story);
    const pasted = await type('run pasted.yaml');
    expect(pasted.code).toBe(1);
    for (const { text } of harms) expect(pasted.text).toContain(text);
    return { ...report, story, harms };
  }
  /** @returns How the search of the zoo.cfg judges a stored run. */
  async function judged(name: string, typed: CampaignOptions) {
    const { setting, subject } = await searchOf('zoo.cfg', typed);
    const { account, convergence, failure } = await subject.play(storedRun(name, setting));
    const remarks = account.flatMap((entry) => (entry.outcome === 'missed' ? remarkText(entry, 'en') : []));
    return { failure, recovery: convergence?.kind, remarks };
  }
  return { type, searchOf, reportOf, judged };
}

const cfgOf = (...lines: string[]): string =>
  [
    'tickTime=2000',
    'initLimit=10',
    'syncLimit=5',
    'dataDir=/var/lib/zookeeper',
    'clientPort=2181',
    ...lines,
    '',
  ].join('\n');
const serverLines = (...ids: number[]) => ids.map((id) => `server.${id}=zk${id}:2888:3888`);
const observerLines = (...ids: number[]) => serverLines(...ids).map((line) => `${line}:observer`);
const THREE = cfgOf(...serverLines(1, 2, 3));
const OBSERVERS = cfgOf(...serverLines(1, 2, 3), ...observerLines(4, 5));
const TWO_SITES = cfgOf(...serverLines(1, 2, 3, 4, 5), ...observerLines(6, 7));

it('names the bug by which the release loses a write, and prints the zoo.cfg once', async () => {
  const { reportOf, type } = inFolder({ 'zoo.cfg': TWO_SITES });
  const { mistake, harms, story } = await reportOf('zoo.cfg', { runs: '1' }, 'full-disk');
  expect([harms[0]?.name, mistake?.names]).toEqual(['lost-write', ['deleted-log-stays-open']]);
  expect((await type('run pasted.yaml --set fixes=deleted-log-stays-open')).text).toMatch(
    /^(?!.*Lost write)pasted/,
  );
  expect(story.match(/tickTime/g)).toHaveLength(1);
});

it.each([
  [
    ' --bugs fixed',
    /any two quorums have a server in common.* This guarantee can fail if .* No split brain in 10 runs/,
  ],
  ['', /^(?!.*allows no).*No split brain in 10 runs.* not ruled out here: .* the bugs ack-outlives-log, /],
])('says what rules out a split brain%s, and sees two holders of a lock', async (option, answer) => {
  const { code, text } = await inFolder({ 'zoo.cfg': TWO_SITES }).type(
    `fuzz zoo.cfg --find split-brain --runs 10${option}`,
  );
  expect(code).toBe(0);
  expect(text).toMatch(answer);
  expect(text).toMatch(/^zoo\.cfg .* tickTime \d+ ms · seed 1 /);
  expect(text).toMatch(/two holders of a lock: tried in \d+ runs?, seen in \d/);
});

it.each([
  [{ bugs: 'fixed' }, 200],
  [{}, 5_000],
  [{ bugs: 'fixed', release: '3.4.12' }, 5_000],
])('shortens the search for a split brain only with a proof: %j', async (typed, runs) => {
  const search = inFolder({ 'zoo.cfg': TWO_SITES }).searchOf('zoo.cfg', { find: 'split-brain', ...typed });
  expect((await search).setting.runs).toBe(runs);
});

it('leaves the open bugs off if --bugs or the story says so', async () => {
  const story = 'zablab: 3\nbugs: fixed\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }]';
  const { type } = inFolder({ 'zoo.cfg': THREE, 'own.yaml': story });
  for (const line of ['zoo.cfg --bugs fixed', 'own.yaml'])
    expect((await type(`fuzz ${line} --find outage --runs 2`)).text).toContain("with zablab's fixes");
});

it('names the endless votes of an observer, and judges the run', async () => {
  expect(await inFolder({ 'zoo.cfg': TWO_SITES }).judged('votes-of-observer', {})).toEqual({
    failure: null,
    recovery: 'recoverable',
    remarks: [expect.stringContaining('without a pause (ZOOKEEPER-3534): 3, 4, 5 and 7')],
  });
});

it('does not blame a voter that waits for the handshake of an observer', async () => {
  const story = `zablab: 3
ensemble: { servers: 7, observers: [6, 7] }
steps:
  - { at: 0s, start: all }
  - { after: connectionEstablished, partition: [[6]], for: 5s }
until: 30s`;
  expect((await inFolder({ 'cut.yaml': story }).type('run cut.yaml')).code).toBe(0);
});

it('gives an old release the time to elect', async () => {
  const { text } = await inFolder({}).type('fuzz --release 3.4.14 --find split-brain --bugs fixed --runs 60');
  expect(text).not.toContain('a leader is established');
});

const REPLACE = `zablab: 3
ensemble: { servers: 3, spare: [4], reconfigEnabled: true, tickTime: 500 }
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 4s, reconfig: { remove: [1] } }
  - { at: 8s, kill: 1 }
  - { at: 9s, start: 4 }
  - { at: 12s, reconfig: { add: [4] } }
  - { at: 16s, kill: 2 }`;

it('calls a procedure that ends without a leader an outage, and names the step without effect', async () => {
  const { harms, mistake } = await inFolder({ 'replace.yaml': REPLACE }).reportOf('replace.yaml', {
    find: 'outage',
    bugs: 'fixed',
  });
  expect(harms[0]?.text).toMatch(/^Outage: .* "reconfig -\w+ \d" at .* did not take effect/);
  expect(mistake).toMatchObject({
    names: [],
    text: expect.stringContaining('stops a server although') as string,
  });
});

it('says that the lists of members differ, and does not ask for equal lists during their change', async () => {
  const story = `zablab: 3
ensemble:
  servers: [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, { id: 3, members: [1, 2, 3] }, 4, 5]
  tickTime: 200
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 1s, start: [4, 5] }
  - { at: 2s, restart: 1, members: [1, 2, 3, 4, 5] }`;
  const { reportOf, type } = inFolder({ 'grow.yaml': story });
  const { mistake } = await reportOf('grow.yaml', {
    find: 'split-brain',
  });
  expect(mistake?.text).toMatch(/different lists of voters.*2 and 3 list \[1, 2, 3\]\.$/);
  expect((await type('fuzz grow.yaml --find split-brain --workers 1')).text).toContain(
    'one server in each round',
  );
});

it('says that a disk was emptied, with the remedy', async () => {
  const story = `zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 10s, kill: 1 }
  - { at: 11s, loseDisk: 1 }
  - { at: 20s, start: 1 }`;
  const { mistake } = await inFolder({ 'disk.yaml': story }).reportOf('disk.yaml', {
    find: 'lost-write',
    bugs: 'fixed',
  });
  expect(mistake?.text).toMatch(
    /\(loseDisk\)\. This is not a bug\.\nSet db\.autocreate to false.* Price: .*waits for its operator/,
  );
});

const storyOf = (ensemble: string, ...steps: string[]): string =>
  `zablab: 3\nensemble: { ${ensemble} }\nsteps:\n${['at: 0s, start: all', ...steps].map((step) => `  - { ${step} }\n`).join('')}`;

it('lets a server with the id 0 join again after a cut', async () => {
  const { type } = inFolder({
    'zero.yaml': `${storyOf('servers: [0, 1, 2]', 'at: 1s, cut: [0, 2], for: 10s')}until: 40s\nexpect: [{ state: { 0: FOLLOWING } }]`,
    'zoo.cfg': cfgOf(...serverLines(0, 1, 2)),
  });
  expect((await type('run zero.yaml')).code).toBe(0);
  expect((await type('fuzz zoo.cfg --runs 30 --bugs fixed --detail')).text).toContain('30 runs recovered');
});

it('plays on after endless votes until what a partition has held up arrives', async () => {
  const typed = { release: '3.6.4', bugs: 'fixed', find: 'outage' };
  expect(await inFolder({ 'zoo.cfg': OBSERVERS }).judged('votes-in-partition', typed)).toEqual({
    failure: null,
    recovery: 'recoverable',
    remarks: [expect.stringContaining('ZOOKEEPER-3534')],
  });
});

it('does not say that no fault is left if the story has stopped most voters', async () => {
  const steps = ['at: 2s, start: [4, 5]', 'at: 3s, restart: [4, 5]', 'at: 4s, reconfig: { add: [4, 5] }'];
  const { type } = inFolder({
    'a.yaml': storyOf('servers: 3, spare: [4, 5]', ...steps, 'at: 8s, kill: [1, 2, 3]'),
  });
  expect((await type('run a.yaml')).text).not.toContain('no fault');
});

it('prints the zoo.cfg of a run that did not recover once', async () => {
  const story = `zablab: 3\nensemble: { zooCfg: ${JSON.stringify([THREE, THREE, THREE])}, myid: ['1', '2', '3'] }
steps: [{ at: 0s, start: all }, { at: 2s, kill: [1, 2] }]`;
  const { out } = await inFolder({ 'a.yaml': story }).type('fuzz a.yaml --find outage --only 0');
  expect(out.match(/tickTime=/g)).toHaveLength(1);
});

it('says that the weights differ, and prints equal files once', async () => {
  const files = [THREE, THREE, `${THREE}group.1=1:2:3\nweight.1=1\nweight.2=1\nweight.3=5\n`];
  const { mistake, story } = await inFolder({
    'a.yaml': storyOf(`zooCfg: ${JSON.stringify(files)}, myid: ['1', '2', '3']`),
  }).reportOf('a.yaml', { find: 'split-brain' });
  expect(mistake?.text).toContain('different groups or weights');
  expect(story.match(/tickTime=/g)).toHaveLength(2);
});

it.each(
  oneIn(2, [
    [
      'loseDisk: 1, part: log',
      'loseDisk: 2, part: log',
      'loseDisk: 3, part: log',
      'lost-write',
      'loses its transaction log',
      3,
    ],
    [
      'restart: 1, members: [1, 2, 3]',
      'restart: 2, members: [1, 2, 3]',
      'kill: 5',
      'split-brain',
      'a zoo.cfg that lists 1, 2 and 3',
      2,
    ],
  ]),
)('says among the causes what "%s" has changed', async (first, second, third, harm, words, count) => {
  const steps = [
    'at: 2s, write: { path: /a, value: 1 }',
    `at: 4s, ${first}`,
    `at: 8s, ${second}`,
    `at: 12s, ${third}`,
  ];
  const { causes } = await inFolder({
    'a.yaml': storyOf(`servers: ${harm === 'lost-write' ? 3 : 5}`, ...steps),
  }).reportOf('a.yaml', { find: harm });
  expect(causes.filter(({ text }) => text.includes(words))).toHaveLength(count);
});

it('says that the story has damaged the files of the servers that do not start', async () => {
  const steps = [4, 8].map((s) => `at: ${s}s, loseDisk: ${s / 4}, part: snapshots`);
  const { mistake } = await inFolder({
    'a.yaml': storyOf('servers: 3', 'at: 2s, write: { path: /a, value: 1 }', ...steps),
  }).reportOf('a.yaml', { find: 'outage' });
  expect(mistake?.text).toContain('damages the files of 1 and 2');
});

it.each([
  ['a bug that is switched on', THREE, ' --bug forget-accepted-epoch'],
  ['a release that counts observers', TWO_SITES, ' --release 3.4.9'],
  ['an oracle', cfgOf(...serverLines(1, 2), 'oraclePath=/var/oracle'), ''],
])('does not say that all quorums meet with %s', async (_name, cfg, option) => {
  const { text } = await inFolder({ 'zoo.cfg': cfg }).type(
    `fuzz zoo.cfg --find split-brain --runs 3 --bugs fixed${option}`,
  );
  expect(text).toContain('runs');
  expect(text).not.toContain('a server in common');
});

it('finds a write that the release loses', async () => {
  const { setting, subject } = await inFolder({ 'zoo.cfg': THREE }).searchOf('zoo.cfg', {
    find: 'lost-write',
  });
  expect((await inThisThread(subject, setting)).harmed?.harm).toBe('lost-write');
});
