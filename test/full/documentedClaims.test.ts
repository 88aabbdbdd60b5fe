/** Each claim of docs/reference/invariants.md, as it is printed there, is violated by a fitting bug or setting. `invariants.test.ts` beside this file sees them pass. */
import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { afterAll, expect, it } from 'vitest';
import { requireInvariant } from '../../cli/entries/invariants/invariant.ts';
import type { TestOptions } from '../../cli/entries/invariants/options.ts';
import * as forms from '../../cli/entries/test.ts';
import { folderWith } from '../cli/terminal.ts';

const place = folderWith({});
afterAll(() => place.remove());

const [first = '', second = ''] = [
  ...readFileSync('docs/reference/invariants.md', 'utf8').matchAll(/```ts\n(.*?)```/gs),
].map(([, code]) => code);
const documented = new Map<
  string,
  { story: forms.Scenario; claim: forms.Claim; faults?: readonly string[] }
>();
const note = (
  name: string,
  { claims, ...options }: { claims?: Record<string, forms.Claim>; story: forms.Scenario; claim: forms.Claim },
): void => {
  for (const [key, claim] of Object.entries(claims ?? { [name]: options.claim }))
    documented.set(key, { ...options, claim });
};
const source = `({ always, never, sometimes, within }, invariant) => {${(first + second).replace(/^import.*/, '')}}`;
(runInThisContext(source) as (...given: unknown[]) => void)(forms, note);

function optionsOf(name: string) {
  const options = documented.get(name);
  if (options === undefined) throw new Error(`the manual has no claim "${name}"`);
  return options;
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

function outcomeOf(name: string, { ensemble, steps = [], replaces, ...rest }: Change): Promise<string> {
  const { story, ...options } = optionsOf(name);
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
  ['a failover takes at most 2 s', { ensemble: { tickTime: 2_000 }, steps: [{ at: '3s', pause: 'leader' }] }],
  [
    'a restart expires no session',
    { ensemble: { variants: ['timeouts-not-restarted'] }, steps: [{ at: '4s', restart: 'leader' }] },
  ],
])('%s', async (name, change) => {
  expect(await outcomeOf(name, change)).toBe('passed');
});

it('some run truncates a log', async () => {
  const { story, claim } = optionsOf('some run truncates a log');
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
