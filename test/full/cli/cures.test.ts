/** Each cure of `zablab list no leader`, tried on the story that it names. */
import { expect, it } from 'vitest';
import { resolveScenario, runScenario, type Story } from '../../../api/index.ts';
import { bugStories, stories } from '../../../scenarios/story/builtIn/stories.ts';
import { english } from '../../../cli/commands/list/texts.ts';
import { applyChanges } from '../../../scenarios/story/intervention/applyChanges.ts';

const ALL_IPS = 'quorumListenOnAllIPs=true';

/** `kept`: how many steps of the story make the problem. Later ones may be its own cure. */
const CURES: readonly (readonly [
  story: string,
  advice: string,
  kept: number,
  until: string,
  cure: string,
])[] = [
  ['two-of-five', 'start a majority', 1, '20s', '10s start 3'],
  ['own-name-unresolved', ALL_IPS, 2, '40s', ALL_IPS],
  ['own-name-loopback', 'The same setting', 2, '20s', ALL_IPS],
  ['blocked-port', 'open 2888 and 3888', 2, '20s', '10s heal all'],
  ['same-myid', 'its own id', 1, '20s', '10s restart 2 myid 2; 10s restart 3 myid 3'],
  ['scale-down-and-up', 'correct myid or the list', 8, '20s', '10s restart 4 members 1,2,3,4'],
  [
    'different-server-lists',
    'agree, and restart',
    3,
    '40s',
    '5s heal all; 10s restart 1,2 members 1,2,3,4,5',
  ],
  ['quorum-lost-for-good', 'start the old members', 6, '30s', '15s heal all; 15s start 2,3'],
  ['quorum-lost-for-good', 'only themselves', 6, '30s', '15s restart 1 members 1'],
  ['slow-snapshot', 'raise initLimit', 4, '5s', 'initLimit=20'],
  ['zookeeper-2164', 'the others one by one', 2, '40s', '20s restart 2; 30s restart 3'],
  ['zookeeper-2164', 'upgrade', 2, '40s', 'release=3.9.5'],
  ['zookeeper-1506', 'the others one by one', 4, '60s', '20s restart 2; 30s restart 3'],
  ['zookeeper-1506', 'upgrade', 4, '60s', 'release=3.9.5'],
  ['higher-epoch', 'restart the leader', 2, '4s', '2s restart leader'],
  ['forgotten-connection', 'restart a server that waits', 3, '30s', '20s restart 1'],
];

const causes = english['list.causes']();

it('tries each story that is named', () => {
  expect([...new Set(CURES.map(([name]) => name))]).toEqual(causes.match(/(?<=\()[\w-]+(?=\))/g));
});

it.each(CURES)('%s is cured by "%s"', (name, advice, kept, until, cure) => {
  const story = [...stories, ...bugStories].find((one) => one.name === name) as Story;
  const allServe = (changes: readonly string[]): boolean => {
    const changed = applyChanges(
      { ...story, steps: story.steps.slice(0, kept), until },
      changes.filter((one) => one.includes('=')),
      changes.filter((one) => !one.includes('=')),
    );
    const running = runScenario(resolveScenario(changed)).servers.filter(({ up }) => up);
    const leaders = running.filter(({ mode }) => mode === 'leader');
    return leaders.length === 1 && running.every(({ phase }) => phase === 'broadcast');
  };
  expect(causes.split('\n').find((line) => line.includes(`(${name})`))).toContain(advice);
  expect([allServe([]), allServe(cure.split('; '))]).toEqual([false, true]);
});
