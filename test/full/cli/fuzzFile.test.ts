/** `zablab fuzz FILE`: a story, a zoo.cfg, a program or an invariant of the user, in the same engine as the model. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readStory } from '../../../api/index.ts';
import { openInput } from '../../../cli/stories/storySource.ts';
import { fileSetting } from '../../../cli/search/fileSetting.ts';
import { subjectOf } from '../../../cli/search/subjects.ts';
import { inThisThread } from '../../../search/driver.ts';
import { folderWith } from '../../cli/terminal.ts';
import { given } from '../../support/given.ts';
import { zablab as command } from './withCode.ts';

const grow = `zablab: 3
ensemble:
  servers: [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, { id: 3, members: [1, 2, 3] }, 4, 5]
steps:
  - { at: 0s, start: [1, 2, 3] }
  - { at: 2s, start: [4, 5] }
  - { at: 4s, restart: 1, members: [1, 2, 3, 4, 5] }
  - { at: 30s, restart: 2, members: [1, 2, 3, 4, 5] }
expect:
  - { leader: any }
`;
const one = 'zablab: 3\nensemble: { servers: 3, tickTime: 200 }\nsteps:\n  - { at: 0s, start: all }\n';

const folder = folderWith({
  'grow.yaml': grow,
  'one.yaml': one,
  'zoo.cfg': ['tickTime=200', 'initLimit=5', 'syncLimit=2', 'dataDir=/d', 'clientPort=2181']
    .concat([1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`))
    .join('\n'),
  'twice.mjs': `export default async function (client) {
    const zk = await client.connect({ timeout: 30000 });
    console.log('printed in each run');
    for (let i = 0; i < 10; i++) await zk.create('/' + i).catch(() => zk.sleep(3000).then(() => zk.create('/' + i)));
  }`,
  'typo.mjs': `import { always } from 'zablab/test'; export default { story: 'one.yaml', claim: always(({ servers }) => servers.foo.bar) };`,
  'five.mjs': `export default { story: 'one.yaml', claim: 5 };`,
  'file.mjs': 'export default async function (client) { await require("node:fs/promises").stat("."); }',
  'epoch.mjs': `import { always } from 'zablab/test'; export default { story: 'one.yaml', claim: always(({ servers }) => servers.every(({ epoch }) => epoch < 2)) };`,
});
afterAll(() => folder.remove());

type Found = Record<'condition' | 'link' | 'saved', string> & {
  commands: Record<'replay' | 'shortest', string>;
  story: { steps: unknown[] };
};
type Document = { digest: string; properties: { held: boolean }[]; failures: [Found] };

const zablab = (line: string) => command(line.split(' '), { directory: folder.path });
const fuzz = async (line: string) => {
  const answer = await zablab(`fuzz ${line} --workers 1 --json`);
  return { ...answer, document: JSON.parse(answer.out) as Document };
};
const typed = (command: string) => zablab(command.replace(/^zablab /, ''));

/** Which run fails first changes with each new kind of fault. */
async function firstFailing(file: string, set: readonly string[] = []): Promise<number> {
  const place = { directory: folder.path };
  const input = openInput(file, ['story', 'configuration'], place);
  const setting = await fileSetting(input, { set, runs: '100' }, place);
  const subject = await subjectOf(setting.options);
  const { groups } = await inThisThread(subject, setting, (soFar) => soFar.groups.length === 0);
  return given(groups[0]).first.index;
}

it('the results of an invariant are not used again after its story has changed', async () => {
  writeFileSync(
    join(folder.path, 'three.mjs'),
    `import { always } from 'zablab/test'; export default { story: 'size.yaml', claim: always(({ servers }) => servers.map(({ epoch }) => epoch).length === 3) };`,
  );
  const codeWith = async (story: string) => {
    writeFileSync(join(folder.path, 'size.yaml'), story);
    return (await zablab('fuzz three.mjs --runs 1 --workers 1 --results three.ndjson')).code;
  };
  expect([await codeWith(one), await codeWith(one.replace('servers: 3', 'servers: 1'))]).toEqual([0, 1]);
});

describe('a story', () => {
  it('keeps its steps, and the answer names the added faults between them', async () => {
    const { code, err, document } = await fuzz(`grow.yaml --only ${await firstFailing('grow.yaml')}`);
    expect(code).toBe(1);
    expect(err).not.toContain('are not checked');
    expect(document).toMatchObject({ file: 'grow.yaml', profile: null, servers: 5, ok: false });
    const [failure] = document.failures;
    expect(failure.condition).toMatch(/^[A-Z"].* if .* (between your steps \d and \d|after your step \d)/);
    expect(failure.story.steps.slice(0, 4)).toEqual(readStory(grow).scenario.steps);
    expect(failure.story.steps.length).toBeLessThan(9);
    expect(failure.link).toContain('#run=');
    expect((await typed(failure.commands.replay)).out).toContain('violated as recorded');
  });

  it('is not searched with options of the model, nor if it is a recording', async () => {
    await zablab('run twice.mjs --record run.ndjson');
    for (const [line, error] of [
      ['one.yaml --profile disk', 'one.yaml and --profile cannot be combined'],
      ['one.yaml --set until=5s', 'until'],
      ['zoo.cfg --servers 5', 'zoo.cfg and --servers cannot be combined'],
      ['five.mjs', 'claim: expected always(…)'],
      ['run.ndjson', 'found a recorded run'],
      ['--profile all --search phases', '--profile all and --search cannot be combined'],
    ] as const) {
      const { code, out, err } = await zablab(`fuzz ${line}`);
      expect([code, out], line).toEqual([2, '']);
      expect(err).toContain(error);
    }
  });

  it('is searched by check --fuzz, unless it violates a property on purpose', async () => {
    mkdirSync(join(folder.path, 'all'));
    writeFileSync(
      join(folder.path, 'all/unsafe.yaml'),
      one.replace('tickTime: 200', 'tickTime: 200, variants: [ack-before-sync]'),
    );
    writeFileSync(
      join(folder.path, 'all/known.yaml'),
      readFileSync('scenarios/stories/inventedBugs/ack-before-sync.yaml'),
    );
    const { code, out } = await zablab('check all --built-in --fuzz 2 --workers 1 --json');
    const { storySearches, search } = JSON.parse(out) as Record<string, unknown>;
    expect(code).toBe(1);
    expect(storySearches).toMatchObject([
      { file: 'all/known.yaml', ok: true, details: expect.stringContaining('not searched') as string },
      { file: 'all/unsafe.yaml', ok: false },
    ]);
    expect(search).toMatchObject({ file: 'random runs', ok: true });
  });
});

describe('a zoo.cfg', () => {
  it('passes, with a count for each property, and continues from its results', async () => {
    const { code, document } = await fuzz(
      'zoo.cfg --runs 20 --faults partition,kill --results results.ndjson',
    );
    expect(code).toBe(0);
    expect(document.properties).toContainEqual({
      name: 'agreement',
      mood: 'always',
      held: true,
      exercised: expect.any(Number) as number,
    });
    expect(
      (await fuzz('zoo.cfg --runs 20 --faults partition,kill --results results.ndjson')).document.digest,
    ).toBe(document.digest);
    await zablab('report results.ndjson --out report.html');
    expect(readFileSync(join(folder.path, 'report.html'), 'utf8')).toMatch(
      /<li>agreement: held in [\d,]+ cases/,
    );
  });

  it('loses writes with --set forceSync=false', async () => {
    const run = await firstFailing('zoo.cfg', ['forceSync=false']);
    const { code, document } = await fuzz(`zoo.cfg --set forceSync=false --only ${run}`);
    expect(code).toBe(1);
    expect(document.failures[0].condition).toContain('power');
  });
});

describe('code', () => {
  it('a program fails with few faults, a capsule, and a story that repeats it', async () => {
    const { code, err, document } = await fuzz('twice.mjs --runs 12');
    expect(code).toBe(1);
    expect(err).not.toContain('printed in each run');
    const [failure] = document.failures;
    expect(failure).toMatchObject({
      kind: 'program',
      name: expect.stringContaining('KeeperError') as string,
    });
    expect(failure.story.steps.length).toBeLessThan(4);
    expect((await typed(failure.commands.replay)).out).toContain('violated as recorded');
    expect((await typed(`${failure.commands.shortest} --json`)).code).toBe(1);
    expect((await zablab(`explain ${failure.saved}`)).out).toContain('KeeperError');
  });

  it('a file in a program is an error in its line, also in a thread', async () => {
    const { code, err } = await zablab('fuzz file.mjs --workers 1');
    expect(code).toBe(2);
    expect(err).toMatch(/file\.mjs:1:\d+: the program uses a file/);
  });

  it('so is a mistake in an invariant', async () => {
    const { code, err } = await zablab('fuzz typo.mjs --workers 1');
    expect(code).toBe(2);
    expect(err).toMatch(/typo\.mjs:1:\d+: error in the invariant: unknown field "foo"/);
  });

  it('an invariant is judged beside the built-in properties', async () => {
    const { code, document } = await fuzz('epoch.mjs --runs 10');
    expect(code).toBe(1);
    expect(document.properties.filter(({ held }) => !held)).toMatchObject([{ name: 'epoch.mjs' }]);
    expect(document.properties).toContainEqual(expect.objectContaining({ name: 'leadership uniqueness' }));
    expect((await typed(document.failures[0].commands.replay)).out).toContain('violated as recorded');
  });
});
