/** Each claim of the guide and the reference on invariants, as it is printed there, is violated by a fitting bug or setting. `invariants.test.ts` beside this file sees them pass. */
import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { afterAll, expect, it } from 'vitest';
import { requireInvariant } from '../../cli/entries/invariants/invariant.ts';
import type { TestOptions } from '../../cli/entries/invariants/options.ts';
import * as forms from '../../cli/entries/test.ts';
import { readStory } from '../../api/index.ts';
import { folderWith, zablab } from '../cli/terminal.ts';

const place = folderWith({});
afterAll(() => place.remove());

interface Documented {
  readonly story: forms.Scenario;
  readonly claim: forms.Claim;
  readonly faults?: readonly string[];
}

/** @returns The claims of the first examples of a page, by their names. */
function claimsOf(page: string, examples: number): ReadonlyMap<string, Documented> {
  const code = [...readFileSync(page, 'utf8').matchAll(/```ts\n(.*?)```/gs)]
    .slice(0, examples)
    .map(([, block = '']) => block.replaceAll(/^import.*/gm, ''))
    .join('');
  const found = new Map<string, Documented>();
  const note = (
    name: string,
    { claims, ...options }: Documented & { claims?: Record<string, forms.Claim> },
  ): void => {
    for (const [key, claim] of Object.entries(claims ?? { [name]: options.claim }))
      found.set(key, { ...options, claim });
  };
  const source = `({ always, never, sometimes, within }, invariant) => {${code}}`;
  (runInThisContext(source) as (...given: unknown[]) => void)(forms, note);
  return found;
}

const documented = [claimsOf('docs/guides/invariants.md', 4), claimsOf('docs/reference/invariants.md', 2)];

/** @returns The claim of this name on each page that has it. */
function optionsOf(name: string): readonly [Documented, ...Documented[]] {
  const [first, ...more] = documented.flatMap((page) => page.get(name) ?? []);
  if (first === undefined) throw new Error(`the manual has no claim "${name}"`);
  return [first, ...more];
}

const HALVES = {
  at: '1200ms',
  partition: [
    [1, 2],
    [3, 4],
  ],
};

interface Change {
  readonly ensemble: object;
  readonly steps?: readonly object[];
  readonly disk?: object;
  readonly replaces?: true;
}

function outcomeOf(
  name: string,
  { story, ...options }: Documented,
  { ensemble, steps = [], replaces, ...rest }: Change,
): Promise<string> {
  const own = replaces ? story.steps.slice(0, 1) : story.steps;
  const changed = {
    ...story,
    ...rest,
    ensemble: { ...story.ensemble, ...ensemble },
    steps: [...own, ...steps],
  };
  const test = { ...options, story: changed, violated: true, folder: place.path } as TestOptions;
  return requireInvariant(name, test, import.meta.filename).then(
    () => 'passed',
    (error: Error) => error.message,
  );
}

const locks = (by: string, through: number) => ({
  at: '3s',
  create: { path: '/lock', ephemeral: true, by, through },
});

it.each<[string, Change]>([
  [
    'no answered write is lost',
    {
      ensemble: { variants: ['ack-before-sync'] },
      disk: { sync: '50ms' },
      steps: [{ after: 'requestAnswered', powerOff: 'all', unsynced: 'lost', for: '100ms' }],
    },
  ],
  [
    'the writes of a client are applied in its order',
    {
      ensemble: { variants: ['skip-initial-history'] },
      steps: [
        { at: '1100ms', kill: 1, for: '1s' },
        { at: '1700ms', restart: 'leader' },
      ],
    },
  ],
  ['onQuorumOfDisks', { ensemble: { variants: ['ack-before-sync'] }, disk: { sync: '50ms' } }],
  [
    'agreement',
    {
      ensemble: { variants: ['no-trunc'] },
      replaces: true,
      steps: [
        { at: '1s', write: { path: '/a', value: '1', through: 3 } },
        { at: '1100ms', partition: [[3], [1, 2]], for: '2s' },
        { at: '1100ms', write: { path: '/b', value: '1', through: 3 }, optional: true },
        { at: '4s', write: { path: '/c', value: '1', through: 1, client: 2 } },
      ],
    },
  ],
  ['a failed multi changes nothing', { ensemble: { variants: ['multi-not-undone'] } }],
  [
    'the lock has one holder',
    {
      ensemble: { servers: 4, variants: ['half-is-a-quorum'] },
      replaces: true,
      steps: [{ ...HALVES, at: '0s' }, locks('alice', 1), locks('bob', 3)],
    },
  ],
  [
    'each epoch has one leader',
    {
      ensemble: { servers: 4, variants: ['half-is-a-quorum'] },
      replaces: true,
      steps: [{ ...HALVES, at: '0s' }],
    },
  ],
  ['a failover takes at most 5 s', { ensemble: { tickTime: 2_000 }, steps: [{ at: '3s', pause: 'leader' }] }],
  [
    'a restart expires no session',
    { ensemble: { variants: ['timeouts-not-restarted'] }, steps: [{ at: '4s', restart: 'leader' }] },
  ],
])('%s', async (name, change) => {
  for (const options of optionsOf(name)) expect(await outcomeOf(name, options, change)).toBe('passed');
});

it('the guide copies its claims from the showcase', () => {
  const bare = (path: string): string => readFileSync(path, 'utf8').replaceAll(/[\s,]/g, '');
  const guide = /(?<=const(?:onQuorumOfDisks|agreement)=).*?\}\)\)?;(?=const[a-z]+=always|inv)/g;
  const copied = bare('docs/guides/invariants.md').match(guide) ?? [];
  expect(copied.map((claim) => bare('test/invariants.test.ts').includes(claim))).toEqual([true, true]);
});

it('some run truncates a log', async () => {
  const [{ story, claim }] = optionsOf('some run truncates a log');
  const steps = [
    { at: '0s', start: 'all' },
    { at: '1s', create: { path: '/a', through: 3 } },
    { at: '1100ms', partition: [[3], [1, 2]], for: '1s' },
    { at: '1100ms', create: { path: '/b' } },
  ];
  const holds = (ensemble: object) => () =>
    forms.assertHolds({ ...story, ensemble: { ...story.ensemble, ...ensemble }, steps }, { claim });
  expect(holds({})).not.toThrow();
  // The leader outlasts the partition.
  expect(holds({ tickTime: 2_000 })).toThrow('was not reached');
});

it('some run has a second leader', () => {
  const [{ story, claim }] = optionsOf('some run has a second leader');
  const steps = [...story.steps, { at: '4s', restart: 'leader' }];
  expect(() => forms.assertHolds({ ...story, steps }, { claim })).not.toThrow();
  expect(() => forms.assertHolds(story, { claim })).toThrow('was not reached');
});

it('a pass tells the accepted bugs that violated the claim from those that did not', async () => {
  const stored = readStory(readFileSync('test/failures/ack-outlives-log.yaml', 'utf8')).scenario;
  const storyOfBug = { ...stored, steps: stored.steps.map((step) => ({ ...step, optional: true })) };
  const moduleOf = (claim: string) => `import { always } from 'zablab/test';
export default { faults: ['kill'], accept: ['ack-outlives-log'], claim: always(${claim}), story: ${JSON.stringify(storyOfBug)} };`;
  const folder = folderWith({
    'disks.mjs': moduleOf(
      '({ servers, changed }) => changed.every((w) => servers[0].isQuorum(servers.filter((s) => s.hasOnDisk(w))))',
    ),
    'epochs.mjs': moduleOf('({ servers }) => servers.every((s) => s.epoch <= s.acceptedEpoch)'),
  });
  const { out } = await zablab(['check', '.', '--no-built-in'], { directory: folder.path, columns: 400 });
  folder.remove();
  expect(out).toMatch(/disks.mjs .*accepted, although your claim was violated: ack-outlives-log in 1 run\n/);
  expect(out).toMatch(/epochs.mjs .*accepted, and your claim held: ack-outlives-log in 1 run\n/);
});
