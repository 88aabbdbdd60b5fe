/** The stories that are searched as precautions, and the answers about outages and windows that need no search. */
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { withKnownBugs } from '../../scenarios/run/openBugs.ts';
import { checkScenario } from '../../scenarios/story/shape/checkScenario.ts';
import { answerMessage } from '../../cli/search/answers/texts.ts';
import { tell } from '../../cli/terminal/language/message.ts';
import type { Inquiry } from '../../search/damage/inquiry.ts';
import { precautionsFor, withoutProcedure } from '../../search/fewest/alternatives.ts';
import { windowsOf } from '../../search/fewest/windows.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { changesLists, inRounds } from '../../search/fewest/rounds.ts';

const story = (ensemble: string, ...steps: string[]): Scenario =>
  checkScenario(
    parse(`zablab: 3\nensemble: { ${ensemble} }\nsteps:\n${steps.map((one) => `  - { ${one} }\n`).join('')}`),
  );

const THREE = 'servers: 3, spare: [4, 5], reconfigEnabled: false';
const fileOf = (ids: readonly number[]): string =>
  `zooCfg: "dataDir=/data\\ntickTime=2000\\ninitLimit=10\\nsyncLimit=5\\nclientPort=2181\\n${ids.map((id) => `server.${id}=zoo${id}:2888:3888\\n`).join('')}"`;

const growing = (list = 'members: [1, 2, 3, 4, 5]', ...more: string[]) =>
  story(
    THREE,
    'at: 0s, start: [1, 2, 3]',
    `at: 10s, start: [4, 5], ${list}`,
    `at: 40s, restart: 1, ${list}`,
    `then: 30s, restart: 2, ${list}`,
    `then: 30s, restart: 3, ${list}`,
    ...more,
  );

/** "start 4 1234"; a step that has a file and no other list is "restart 1 file". */
const outline = ({ steps }: Scenario): string =>
  steps
    .slice(1)
    .filter(
      (step, at, all) =>
        !('waitFor' in step || ('kill' in step && step.kill === Reflect.get(all[at + 1] ?? {}, 'restart'))),
    )
    .map((step) => {
      const { start, restart, kill, members, zooCfg } = step as unknown as Record<
        string,
        number[] | undefined
      >;
      return kill
        ? `-${kill.toString()}`
        : `${(start ?? restart ?? 'write').toString()}:${members?.join('') ?? (zooCfg ? 'file' : '')}`;
    })
    .join(' ');

const precautions = (own: Scenario, fixedIn?: string) =>
  precautionsFor(own, { needs: [], mistake: fixedIn ? { known: { fixedIn } } : null } as unknown as Inquiry);

it('two servers that join by edited files get a round each', () => {
  const rounds = precautions(growing()).find(({ kind }) => kind === 'inRounds')?.story ?? growing();
  expect(outline(rounds)).toBe('4:1234 1:1234 2:1234 3:1234 5:12345 1:12345 2:12345 3:12345 4:12345');
  expect(inRounds(rounds)).toBeNull();
});

it('the last round has the files of the user, and later steps come after it', () => {
  const own = growing(fileOf([1, 2, 3, 4, 5]), 'at: 101s, write: { path: /x, value: b }');
  const rounds = precautions(own).find(({ kind }) => kind === 'inRounds')?.story ?? own;
  expect(outline(rounds)).toBe('4:1234 1:1234 2:1234 3:1234 5:file 1:file 2:file 3:file 4:file write:');
});

it('a server is stopped before the others drop it', () => {
  const own = story(
    'servers: 5',
    'at: 0s, start: all',
    ...[1, 2, 3].flatMap((id) => [`then: 10s, kill: ${id}`, `then: 1s, start: ${id}, members: [1, 2, 3]`]),
    'then: 10s, kill: [4, 5]',
  );
  expect(outline(inRounds(own)?.story ?? own)).toBe('-4 1:1235 2:1235 3:1235 5:1235 -5 1:123 2:123 3:123');
});

it('new hosts with a longer list are a procedure, and one odd list is none', () => {
  const joining = story(THREE, 'at: 0s, start: all', 'at: 10s, start: [4, 5], members: [1, 2, 3, 4, 5]');
  const odd = story('servers: 3', 'at: 0s, start: all', 'at: 10s, restart: 1, members: [1]');
  expect([joining, odd].map(changesLists)).toEqual([true, false]);
  expect(withoutProcedure(joining)?.steps).toEqual([{ at: '0s', start: 'all' }]);
});

it('steps that follow each other keep their order when they get more time', () => {
  const own = story('servers: 3', 'at: 0s, start: all', 'at: 10s, restart: 1', 'then: 5s, restart: 2');
  expect(precautions(own).find(({ kind }) => kind === 'slower')?.story.steps).toMatchObject([
    { at: '0s' },
    { at: '10s', restart: 1 },
    // oxlint-disable-next-line unicorn/no-thenable -- a word of the format: text, never a function
    { then: '30s', restart: 2 },
  ]);
});

it.each([
  ['3.9.3', { kind: 'upgradeTo', value: '3.10.0' }, ['3.8.0', '3.10.0']],
  ['3.8.4', { kind: 'upgradeFrom', value: '3.8.4' }, ['3.8.4', '3.8.6']],
])('an upgrade from 3.8.0 to 3.8.6 gets a release against a bug that %s fixes', (fixedIn, change, ends) => {
  const own = story(
    'servers: 3, release: 3.8.0',
    'at: 0s, start: all',
    'at: 10s, restart: 1, release: 3.8.6',
  );
  expect(precautions(own, fixedIn)).toMatchObject([
    { ...change, story: { ensemble: { release: ends[0] }, steps: [{}, { release: ends[1] }] } },
  ]);
});

it('a window takes the added write along, and names the step of the user', () => {
  const own = story(
    `${THREE}, tickTime: 500`,
    'at: 0s, start: [1, 2, 3]',
    'at: 2s, start: [4, 5], members: [1, 2, 3, 4, 5]',
    'at: 10s, restart: 1, members: [1, 2, 3, 4, 5]',
    'at: 12s, partition: [[2, 3], [1, 4, 5]], for: 10s',
    'at: 19s, write: { through: 3, path: /x, value: a }',
  );
  const [window] = windowsOf({ story: { ...own, until: '25s' }, kept: 3 }, 'split-brain', [1, 2, 4]);
  expect(window).toMatchObject({
    toUs: 25_000_000,
    isEndless: true,
    ownSteps: [{}, { number: 4, atUs: 10e6 }],
  });
  expect(window && tell(answerMessage({ about: 'window', number: 1, window }), 'en')).toContain(
    'to 15s after your step 4 (restart)',
  );
});

it('an outage lasts until a server takes clients', () => {
  const outagesWith = (ensemble: string) =>
    runScenario(resolveScenario(story(ensemble, 'at: 0s, start: all'))).outages;
  const endUs = (ensemble: string): number => outagesWith(`servers: 3, ${ensemble}`)[0]?.untilUs ?? Infinity;
  expect(outagesWith('servers: 1, standaloneEnabled: false, leaderServes: false')).toMatchObject([
    { untilUs: null, cause: { takesNoClients: true } },
  ]);
  expect(endUs('leaderServes: false')).toBeGreaterThan(endUs('leaderServes: true'));
  // The followers of 3.4.5 do not wait for the tick of their leader.
  expect(endUs('release: 3.4.5')).toBeLessThan(2_000_000);
});

it('names the bug that keeps an elected leader from committing', () => {
  const list = 'members: [1, 2, 3, 4]';
  const own = story(
    'servers: 3, spare: [4], release: 3.5.8, reconfigEnabled: false',
    'at: 0s, start: all',
    `then: 5s, start: 4, ${list}`,
    ...[1, 2, 3].map((id) => `then: 5s, restart: ${id}, ${list}`),
  );
  expect(withKnownBugs(resolveScenario(own), runScenario(resolveScenario(own))).knownBugs).toMatchObject({
    'harm: outage': { names: ['ZOOKEEPER-3829'], fixedIn: '3.5.9' },
  });
});

async function printed(own: object, ...words: string[]): Promise<string> {
  const folder = folderWith({ 'own.json': JSON.stringify(own) });
  onTestFinished(() => folder.remove());
  return (await zablab([...words, 'own.json'], { directory: folder.path, columns: 200 })).out;
}

it('a case whose outage does not end says so, and gives no length', async () => {
  const own = {
    zablab: 3,
    ensemble: { servers: 3 },
    sites: { east: [1, 2], west: 3 },
    forEach: 'site',
    steps: [
      { at: '0s', start: 'all' },
      { at: '10s', powerOff: 'the site' },
    ],
    until: '20s',
  };
  const { cases } = JSON.parse(await printed(own, 'run', '--json')) as { cases: unknown };
  expect(cases).toMatchObject([{ name: 'east', outageMs: 10_000, hasEndlessOutage: true }, { name: 'west' }]);
  expect(await printed(own, 'run')).toContain('2 cases passed; an outage lasts to the end of east');
});

it('the remedy for lists that differ during their change is possible', async () => {
  const own = story(
    'servers: 3, spare: [4, 5, 6, 7], reconfigEnabled: false',
    'at: 0s, start: all',
    'at: 2s, start: [4, 5, 6, 7], members: [1, 2, 3, 4, 5, 6, 7]',
  );
  expect(await printed(own, 'run', '--detail')).toMatch(/remedy +Add or remove one server in each round/);
});
