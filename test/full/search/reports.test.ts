/** What the report of a failure says of upgrades, timeouts, reconfigurations and leaders that have gone. */
import { expect, it } from 'vitest';
import { playStory, readStory, resolveScenario, runScenario, tell } from '../../../api/index.ts';
import { LEADERLESS } from '../../../scenarios/run/failure.ts';
import { inquire } from '../../../search/damage/inquiry.ts';
import { given } from '../../support/given.ts';

const storyOf = (head: string, ...steps: string[]) =>
  resolveScenario(
    readStory(`zablab: 3\n${head}\nsteps:\n${steps.map((one) => `  - { ${one} }\n`).join('')}`).scenario,
  );

const inquiryOf = (story: ReturnType<typeof storyOf>) =>
  inquire(story, given(playStory(story).failure ?? playStory(story, { property: LEADERLESS }).failure));

const START = 'at: 0s, start: all';

it('names a bug that an upgrade brings', () => {
  const story = storyOf(
    'ensemble: { servers: 3, release: 3.4.14, snapshotTrustEmpty: true }\nuntil: 50s',
    START,
    'at: 5s, write: { path: /a, value: 1 }',
    'at: 20s, restart: 1, release: 3.5.6',
    'at: 40s, restart: 2, release: 3.5.6',
    'after: 2nd start by 2, powerOff: 1, for: 1ms',
  );
  expect(inquiryOf(story).mistake?.known?.names).toContain('ZOOKEEPER-3644');
});

it('names two timeouts that are each too short for an election', () => {
  const head =
    'ensemble: { servers: 5, tickTime: 100, initLimit: 1, syncLimit: 1 }\nnetwork: { latency: 40ms..80ms }';
  expect(inquiryOf(storyOf(`${head}\nuntil: 5s`, START)).procedure?.en).toContain(
    'the setting of initLimit × tickTime and syncLimit × tickTime',
  );
});

it('says that a reconfig needs its setting', () => {
  const story = storyOf(
    'ensemble: { servers: 5, reconfigEnabled: false }\nuntil: 35s',
    START,
    'at: 10s, reconfig: { remove: [4, 5] }',
    'at: 20s, kill: [1, 4, 5]',
  );
  expect(inquiryOf(story).procedure?.en).toContain('Set reconfigEnabled=true.');
});

it('has among the causes a write that has waited for an earlier one of its client', () => {
  const story = storyOf(
    'ensemble: { servers: 5, observers: [4, 5], release: 3.4.5 }\nuntil: 8s',
    START,
    'at: 1s, pause: 5, for: 2s',
    'at: 1s, write: { path: /x, value: 1, through: 5, client: 2 }',
    'at: 1s, write: { path: /x, value: 3, through: 1, client: 2 }',
    'at: 1s, restart: 3',
  );
  expect(inquiryOf(story).explanation.lines.map((line) => tell(line, 'en'))).toContain(
    'Client 2 asks server 1 to set /x = 3',
  );
});

it('calls no write lost that only a former leader of its epoch lacks', () => {
  const few = [1, 2, 3].map((id) => `{ id: ${id}, members: [1, 2, 3] }`).join(', ');
  const grown = (s: number, id: number) => `at: ${s}s, restart: ${id}, members: [1, 2, 3, 4, 5]`;
  const story = storyOf(
    `ensemble: { servers: [${few}, 4, 5] }\nbugs: as-released\nuntil: 85s`,
    'at: 0s, start: [1, 2, 3]',
    'at: 10s, start: [4, 5]',
    grown(20, 1),
    'at: 30s, restart: 3',
    grown(50, 2),
    grown(80, 3),
    'after: 4th roundStarted by 3, write: { through: 5, path: /x, value: 1 }',
  );
  expect(inquiryOf(story).harms?.map(({ name }) => name)).toEqual(['split-brain']);
  expect(runScenario(story).properties.find(({ name }) => name === 'nothing answered is lost')?.held).toBe(
    true,
  );
});
