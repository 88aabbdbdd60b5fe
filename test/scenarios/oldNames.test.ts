/** Files may have older names of events, properties and bugs. Their readers give the rest of zablab only the current ones. */
import { expect, it } from 'vitest';
import { readStory, resolveScenario } from '../../api/index.ts';
import { propertyCatalogue, variantNames } from '../../model/index.ts';
import { oldNames, withCurrentNames } from '../../scenarios/story/oldNames.ts';
import { eventKinds } from '../../scenarios/story/words/events.ts';

const old = {
  zablab: 3,
  ensemble: { servers: 3, variants: ['ZOOKEEPER-4541'] },
  steps: [
    { at: '0s', start: 'all' },
    { at: '1s', write: { path: '/delivered', value: 'honest tally' } },
    { after: '2nd acked by 1 with zxid 1.2', kill: 1 },
    { when: { event: 'leaderActive', by: 3 }, kill: 2 },
    { after: 'leaderLost with reason badState', expect: { holds: ['no bad state'] } },
  ],
  breaks: ['acknowledged is synced', 'integrity'],
  expect: [{ reached: ['learner ahead'] }],
};

const current = {
  zablab: 3,
  ensemble: { servers: 3, variants: ['ZOOKEEPER-4882'] },
  steps: [
    { at: '0s', start: 'all' },
    { at: '1s', write: { path: '/delivered', value: 'honest tally' } },
    { after: '2nd ackSent by 1 with zxid 1.2', kill: 1 },
    { when: { event: 'leaderEstablished', by: 3 }, kill: 2 },
    { after: 'leaderLost with reason badState', expect: { holds: ['no protocol violation'] } },
  ],
  breaks: ['proposals are synced before their ACK', 'integrity'],
  expect: [{ reached: ['server ahead of its leader'] }],
};

it('a story file is read with the current names, and keeps its data and the values of fields', () => {
  expect(readStory(JSON.stringify(old)).scenario).toEqual(current);
});

it('a story that a program passes has the same run under both names, and is not changed', () => {
  const given = structuredClone(old);
  expect(resolveScenario(given).run).toEqual(resolveScenario(current).run);
  expect(given).toEqual(old);
});

it('results count under the current names, and their sentences have current ids', () => {
  const because = { id: 'line.bootRefused', params: { server: 1 } };
  expect(withCurrentNames({ reached: { 'learner ahead': 2, 'stepped down': 1 }, because })).toEqual({
    reached: { 'server ahead of its leader': 2, 'stepped down': 1 },
    because: { id: 'line.startRefused', params: { server: 1 } },
  });
});

it.each([
  ['events', eventKinds],
  ['properties', Object.keys(propertyCatalogue)],
  ['bugs', variantNames],
] as const)('each old name of the %s leads to a current one, and is not in use itself', (kind, names) => {
  const known: readonly string[] = names;
  expect([...oldNames[kind].values()].filter((name) => !known.includes(name))).toEqual([]);
  expect([...oldNames[kind].keys()].filter((name) => known.includes(name))).toEqual([]);
});
