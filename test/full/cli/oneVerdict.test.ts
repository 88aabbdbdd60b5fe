/** A story with rolls, waits, sites and faults has one verdict, whoever plays it. */
// oxlint-disable unicorn/no-thenable -- a word of the format: text, never a function
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../../api/index.ts';
import { badIn } from '../../../scenarios/run/account/account.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import { openFile } from '../../../viz/worker/openFile.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { isFull } from '../../support/amount.ts';

const folder = folderWith({});
afterAll(() => folder.remove());

const one = fc.constantFrom;
const server = one(1, 2, 3);
const keys = (all: Record<string, fc.Arbitrary<unknown>>, ...required: string[]) =>
  fc.record(all, { requiredKeys: required });

const roll = keys(
  {
    roll: one<unknown>('all', 'all', [3, 1], 2),
    order: one('by id', 'followers first'),
    release: one('3.9.5', '3.7.1'),
    startup: one('500ms', '8s'),
    for: one('1s', '5s'),
    atMost: one('10s', '30s'),
    emptyDisk: one(true, false),
    optional: one(true, false),
  },
  'roll',
);
const wait = keys({ waitFor: one<unknown>('running', 'east', 3), atMost: one('5s', '20s') }, 'waitFor');
const place = one<unknown>(1, 2, 3, 'east', 'west');
const lasting = one('1s', '8s', '40s');
const fault = fc.oneof(
  keys({ kill: place, for: lasting }, 'kill'),
  keys({ pause: place, for: lasting }, 'pause', 'for'),
  keys({ restart: place }, 'restart'),
  keys({ cut: one(['east', 'west'], [1, 2]), for: lasting }, 'cut'),
  keys({ fillDisk: server, for: one('100ms') }, 'fillDisk', 'for'),
  keys({ write: fc.record({ path: one('/x'), value: one('1'), through: server }) }, 'write'),
);
const moment = one<object>({ then: '0s' }, { then: '3s' }, { at: '8s' }, { at: '13s' });
const step = (action: fc.Arbitrary<object>) =>
  fc.tuple(moment, action).map(([when, what]) => ({ ...when, ...what }));

const begin = [
  { at: '0s', start: 'all' },
  { at: '5s', write: { path: '/svc', value: 'x' } },
];
const sites = { east: [1, 2], west: 3 };
const stories = fc
  .record({
    release: one('3.8.0', '3.9.5', '3.6.1'),
    before: fc.array(step(fault), { maxLength: 2 }),
    procedure: step(fc.oneof(roll, roll, wait)),
    after: fc.array(step(fc.oneof(fault, wait)), { maxLength: 2 }),
    end: one<object>({}, {}, { until: '90s' }, { expect: [{ outage: { atMost: '5s' } }] }),
  })
  .map(({ release, before, procedure, after, end }) => ({
    zablab: 3,
    ensemble: { servers: 3, release },
    sites,
    steps: [...begin, ...before, procedure, ...after],
    ...end,
  }));

/** The outage seems to last, but the story itself brings server 3 back after its end. */
const healed = (last: readonly object[]) => ({
  zablab: 3,
  ensemble: { servers: 3, release: '3.8.0' as const },
  sites,
  steps: [
    ...begin,
    { at: '8s', restart: 1 },
    { at: '9s', waitFor: 'all' },
    ...last,
    { at: '13s', fillDisk: 1, for: '100ms' },
    { at: '13s', write: { through: 2, path: '/x', value: '1' }, optional: true },
  ],
  until: '14.9s',
});
const examples = [
  healed([{ then: '1s', roll: 3 }]),
  healed([{ then: '1s', kill: 'west', for: '60s' }]),
  healed([{ then: '1s', kill: 'west' }]),
];

const VERDICTS = { 0: 'passed', 1: 'failed', 3: 'noVerdict' } as Record<number, string>;

it('the library, each command and the page agree, and name only steps of the file', {
  timeout: 900_000,
}, async () => {
  const verdicts = new Set<string>();
  let lastingOutages = 0;
  const agree = async (story: { steps: readonly object[] }) => {
    const text = JSON.stringify(story, null, 1);
    writeFileSync(join(folder.path, 's.json'), text);
    const typed = (...words: string[]) =>
      zablab([...words, 's.json'], { directory: folder.path, columns: 500 });
    const run = await typed('run', '--json');
    // Such as a roll of a server that the story has stopped.
    fc.pre(run.code !== 2);
    const result = runScenario(resolveScenario(story as never));
    const { source } = (await openFile(new File([text], 's.json'), 'story')) as unknown as { source: never };
    const page = runStory({ source, seed: null, settings: {}, interventions: [] }).summary;
    const [check, explain, diagnose] = [
      await typed('check', '--no-built-in'),
      await typed('explain', '--json'),
      await typed('diagnose', '--json'),
    ];
    const verdictIn = ({ out }: { out: string }) => (JSON.parse(out) as { verdict: string }).verdict;
    const all = [
      VERDICTS[run.code],
      VERDICTS[check.code],
      verdictIn(explain),
      verdictIn(diagnose),
      page.verdict?.is,
    ];
    expect(all).toEqual(all.map(() => result.verdict));
    expect([page.digest, (JSON.parse(run.out) as { digest: string }).digest]).toEqual([
      result.digest,
      result.digest,
    ]);
    verdicts.add(result.verdict);

    const diagnosed = await typed('diagnose');
    expect(result.verdict === 'failed' && diagnosed.out.includes('None needed')).toBe(false);
    const told = [
      run.err,
      check.out,
      check.err,
      explain.err,
      diagnosed.out,
      diagnosed.err,
      page.verdict?.because?.en,
    ].join('\n');
    expect(told).not.toMatch(/\b(?:null|undefined|NaN)\b/);
    const everything = [told, run.out, explain.out, diagnose.out].join('\n');
    for (const [, index] of everything.matchAll(/steps[[ ](\d+)/g))
      expect(Number(index)).toBeLessThan(story.steps.length);
    const written = story.steps.map((each) => wordsOf(JSON.stringify(each)));
    for (const [, named = ''] of told.matchAll(/step (\{[^;\n]*\})/g))
      expect(written).toContainEqual(wordsOf(named));

    if (!badIn(result.account).some(({ name }) => name === LEADERLESS)) return;
    lastingOutages++;
    const { scenario } = readStory(
      JSON.stringify({ ...story, until: `${result.endedAtUs + 600_000_000}us` }),
    );
    expect(runScenario(resolveScenario(scenario)).outages.at(-1)).toEqual(
      expect.objectContaining({ fromUs: result.outages.at(-1)?.fromUs, untilUs: null }),
    );
  };
  await fc.assert(fc.property(stories as fc.Arbitrary<{ steps: readonly object[] }>, agree), {
    numRuns: isFull ? 300 : 15,
    examples: examples.map((each) => [each] as [typeof each]),
    endOnFailure: true,
  });
  expect([lastingOutages > 0, verdicts.size]).toEqual([true, 3]);
});

/** A message leaves out quotes, and may leave out `optional`, or give the time of a `then`. */
const wordsOf = (text: string): string =>
  text
    .replaceAll(/["\s]/g, '')
    .replace(/,optional:\w+/, '')
    .replace(/^\{\w+:[\w.]+,/, '');
