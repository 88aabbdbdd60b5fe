/** The library reads and plays the stories that the commands do. */
// oxlint-disable unicorn/no-thenable -- a word of the format: text, never a function
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { casesOf, readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { remarkText } from '../../api/message.ts';
import { missedIn } from '../../scenarios/run/account/account.ts';
import { storyFromLink, storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { tellWarning } from '../../scenarios/text/mistakes/tellError.ts';
import { withPendingSteps } from '../../scenarios/run/steadyEnd.ts';
import { shrinkStory } from '../../search/shrink/shrink.ts';
import { repository } from '../cli/host.ts';
import { given } from '../support/given.ts';

const ensemble = { servers: 3, tickTime: 200 };
const storyOf = (steps: readonly object[], more: object = {}) =>
  ({ zablab: 3, ensemble, steps: [{ at: '0s', start: 'all' }, ...steps], ...more }) as never;
const played = (...story: Parameters<typeof storyOf>) => runScenario(resolveScenario(storyOf(...story)));
const roll = { at: '1s', roll: 'all', for: '1s', apart: '1s' };

it('reads the cases of each example', () => {
  const folders = ['procedures', 'team', 'team/checks'].map((name) =>
    join(repository, 'docs/examples', name),
  );
  const files = folders.flatMap((folder) =>
    readdirSync(folder).flatMap((name) =>
      name.endsWith('.yaml') && name !== 'none.yaml' ? join(folder, name) : [],
    ),
  );
  const counts = files.map((file) => {
    const read = (name: string) =>
      readFileSync(join(dirname(file), name.replace('old.cfg', 'conf/zoo.cfg')), 'utf8');
    return casesOf(readStory(readFileSync(file, 'utf8')).scenario, read).map(({ story }) =>
      resolveScenario(story),
    ).length;
  });
  expect([files.length > 12, Math.min(...counts), Math.max(...counts)]).toEqual([true, 1, 15]);
});

it('a roll ends soon after its last wait, and its link has plain steps', () => {
  expect(played([roll])).toMatchObject({ verdict: 'passed', endedAtUs: 12_000_000 });
  const link = storyToLink(given(casesOf(storyOf([roll]))[0]).story);
  expect(storyFromLink(link).steps[2]).toStrictEqual({ then: '0s', kill: 1 });
});

it('a procedure that stops ends soon after that', () => {
  const steps = [
    { at: '1s', kill: 1 },
    { then: '0s', waitFor: 1, atMost: '3s' },
    { then: '0s', roll: 'all' },
  ];
  expect(played(steps)).toMatchObject({ verdict: 'failed', endedAtUs: 9_000_000 });
});

it('a limit on outages is judged after a slow start', () => {
  const expect15 = { expect: [{ outage: { atMost: '15s' } }] };
  expect(played([{ at: '1s', restart: 'all', startup: '20s' }], expect15).verdict).toBe('failed');
  expect(played([{ at: '1s', restart: 'all', startup: '9s' }], expect15).verdict).toBe('passed');
});

it('a roll that the end cuts off is named once, unless it is optional', () => {
  const missed = missedIn(played([roll], { until: '2.5s' }).account);
  expect(missed.map((one) => [one.path, remarkText(one, 'en')])).toEqual([
    [['steps', 1], expect.stringMatching(/^the step \{ at: 1s, roll: all, .* was not finished/)],
  ]);
  expect(played([{ ...roll, optional: true }], { until: '2.5s' }).verdict).toBe('passed');
});

it('a warning names the roll, once', () => {
  const { warnings } = resolveScenario(storyOf([{ ...roll, release: '3.7.1' }]));
  expect(warnings.map((one) => tellWarning(one, 'en'))).toEqual([
    expect.stringContaining('steps[1].release'),
  ]);
});

it.each([
  [{ at: '1s', roll: 'all', zooCfg: 'new.cfg' }, /^steps\[1\].zooCfg: .*"zooCfgFile"/],
  [{ at: '1s', restart: 1, zooCfg: 'new.cfg' }, /^steps\[1\].zooCfg: .*"zooCfgFile"/],
  [{ at: '1s', roll: 'all', zooCfgFile: 'new.cfg' }, /^steps\[1\].zooCfgFile: .*cannot be read here/],
  [{ at: '1s', waitFor: 'all', for: '30s' }, /it takes atMost/],
  [{ at: '1s', waitFor: 'all', timeout: '30s' }, /it takes atMost/],
  [{ at: '1s', roll: 'all', release: 3.9 }, /three numbers/],
])('refuses %j', (step, message) => {
  expect(() => resolveScenario(storyOf([step]))).toThrow(message);
});

const cfg = (...hosts: string[]): string =>
  `tickTime=200\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n${hosts.map((host, at) => `server.${at + 1}=zk${at}.${host}:2888:3888\n`).join('')}`;
const files: Record<string, string> = {
  old: cfg('east', 'west', 'north'),
  more: cfg('east', 'west', 'north', 'east'),
  tls: `${cfg('east', 'west', 'north')}sslQuorum=true`,
};
const rolledTo = (zooCfgFile: string, ...later: object[]) =>
  given(
    casesOf(
      storyOf([{ ...roll, zooCfgFile }, ...later], { ensemble: { zooCfgFile: 'old' }, sites: '*.{site}' }),
      (name) => given(files[name]),
    )[0],
  ).story;

it('a site has the server that a roll adds', () => {
  expect(rolledTo('more', { then: '1s', restart: 'east' }).steps.at(-1)).toMatchObject({ restart: [1, 4] });
});

it('a change that is not simulated has no verdict', () => {
  expect(runScenario(resolveScenario(rolledTo('tls'))).verdict).toBe('noVerdict');
});

it('the time for an election counts from the end of a slow start', () => {
  expect(
    played([
      { at: '1s', kill: [1, 2] },
      { at: '2s', start: [1, 2], startup: '8m' },
    ]).verdict,
  ).toBe('passed');
});

it('a run of one case does not stand for all', () => {
  expect(() => resolveScenario(storyOf([roll], { forEach: 'order' }))).toThrow(/casesOf/);
});

/** Server 1 cannot vote after its full disk (ZOOKEEPER-2332), so there is no leader while 3 is down. */
const stuck = (...ofThree: readonly object[]) =>
  storyOf(
    [
      { at: '5s', write: { path: '/svc', value: 'x' } },
      { at: '8s', restart: 1 },
      { at: '9s', waitFor: 'all' },
      ...ofThree,
      { at: '13s', fillDisk: 1, for: '100ms' },
      { at: '13s', write: { through: 2, path: '/x', value: '1' }, optional: true },
    ],
    { ensemble: { servers: 3, release: '3.8.0' }, until: '14.9s' },
  );

it.each([
  ['failed', [{ then: '1s', kill: 3 }]],
  [
    'noVerdict',
    [
      { then: '1s', kill: 3 },
      { then: '5s', start: 3 },
    ],
  ],
  ['passed', [{ at: '10s', kill: 3, for: '5m' }]],
  [
    'failed',
    [
      { then: '1s', kill: 3 },
      { then: '5s', restart: 2 },
    ],
  ],
])('an outage is %s with the steps %j', (verdict, steps) => {
  expect(runScenario(resolveScenario(stuck(...steps))).verdict).toBe(verdict);
});

it('no story is shrunk to end before its own next step', () => {
  const story = stuck({ then: '1s', kill: 3 }, { then: '5s', restart: 2 });
  expect(withPendingSteps(story).until).toBe('16s');
  expect(shrinkStory(story, 'the ensemble has a leader', { kept: 6, attemptsMax: 5 })?.story.until).toBe(
    '16s',
  );
});
