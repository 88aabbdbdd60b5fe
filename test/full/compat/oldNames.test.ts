/** Stored files and links have names that today's manual lacks. The lists here are copies, so a name that the readers lose fails its test. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readStory, resolveScenario } from 'zablab';
import { readAddress } from '../../../viz/state/address.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { goldenText } from '../../compat/golden.ts';

const events = {
  roundStart: 'roundStarted',
  finalizeWaitStart: 'finalizeWaitStarted',
  backOff: 'backedOff',
  recovered: 'diskLoaded',
  bootRefused: 'startRefused',
  epochAccepted: 'ackEpochSent',
  epochAcked: 'ackEpochReceived',
  newLeaderAccepted: 'newLeaderAckSent',
  newLeaderAcked: 'newLeaderAckReceived',
  leaderActive: 'leaderEstablished',
  learnerActive: 'learnerReady',
  acked: 'ackSent',
  delivered: 'applied',
  badState: 'protocolViolation',
};

const properties = {
  'one payload a zxid': 'one transaction per zxid',
  'restart equals memory': 'restart preserves acknowledged state',
  'new epoch is later': 'a new epoch is higher',
  'acknowledged is synced': 'proposals are synced before their ACK',
  'history before NEWLEADER': 'history is synced before the ACK of NEWLEADER',
  'no bad state': 'no protocol violation',
  'one backed leader': 'one elected leader per round',
  'honest tally': 'counted votes were cast',
  'order of votes': 'vote order is consistent',
  'a write is answered': 'a request is answered',
  'a write reaches everybody': 'a write reaches every server',
};

const goals = {
  'finalize wait renewed': 'last wait restarted',
  'finalize wait broken': 'last wait interrupted',
  'challenge lost': 'connection left to the higher id',
  'elected in vain': 'elected but not established',
  'counter rolled over': 'zxid counter used up',
  'two are LEADING': 'two servers are LEADING',
  'two are established': 'two leaders are established',
  'learner ahead': 'server ahead of its leader',
  'ACK of NEWLEADER mistaken': 'late NEWLEADER ACK not counted',
  'delivered before synced': 'applied before synced',
  'snapshot by count': 'snapshot after snapCount transactions',
};

const stories = {
  'gap-in-diff-visible': 'zookeeper-2099',
  'snap-keeps-log-visible': 'snap-keeps-log',
  'snapshot-after-trunc-visible': 'zookeeper-1549',
  'log-writer-dies': 'zookeeper-4409',
  'empty-log-after-full-disk': 'zookeeper-2332',
};

const start = { at: '0s', start: 'all' };

function opened(changes: object) {
  const story = { zablab: 1, name: 'old', ensemble: { servers: 3 }, steps: [start], until: '1s', ...changes };
  return resolveScenario(readStory(JSON.stringify(story)).scenario);
}

it.each(Object.entries(events))('a step waits for the event %s as for %s', (old, current) => {
  const waitingFor = (event: string) =>
    opened({ steps: [start, { when: { event }, kill: 1 }, { after: `2nd ${event} by 2`, kill: 2 }] }).run;
  expect(waitingFor(old)).toEqual(waitingFor(current));
});

it.each(Object.entries(properties))('a story breaks "%s" as "%s"', (old, current) => {
  expect(opened({ breaks: [old] })).toEqual(opened({ breaks: [current] }));
});

it.each(Object.entries(goals))('a story expects the goal "%s" as "%s"', (old, current) => {
  expect(opened({ expect: [{ reached: [old] }] })).toEqual(opened({ expect: [{ reached: [current] }] }));
});

it.each(Object.entries(stories))('a link to the story %s shows %s', (old, current) => {
  const digestOf = (name: string) => runStory(readAddress(`#story=${name}`, 'fresh-five')).summary.digest;
  expect(digestOf(old)).toBe(digestOf(current));
});

it('a story with the bug ZOOKEEPER-4541 has ZOOKEEPER-4882', () => {
  const withBug = (bug: string) => opened({ ensemble: { servers: 3, variants: [bug] } }).run;
  expect(withBug('ZOOKEEPER-4541')).toEqual(withBug('ZOOKEEPER-4882'));
});

it('the report of old results counts their goals and properties under the current names', async () => {
  const stored = goldenText('b269c750', 'files/results.ndjson');
  const names = Object.entries({ ...properties, ...goals });
  const renamed = names.reduce((text, [old, current]) => text.replaceAll(`"${old}"`, `"${current}"`), stored);
  expect(renamed).not.toBe(stored);
  async function reportOf(results: string): Promise<readonly string[]> {
    const folder = folderWith({ 'results.ndjson': results });
    onTestFinished(() => folder.remove());
    await zablab(['report', 'results.ndjson'], { directory: folder.path });
    const report = readFileSync(join(folder.path, 'zablab-report.html'), 'utf8');
    return (report.match(/(?:<li>|Coverage goals not reached)[^<]*/g) ?? []).toSorted();
  }
  const report = await reportOf(stored);
  expect(report).toContain('<li>one transaction per zxid: held in 3 cases');
  expect(report).toEqual(await reportOf(renamed));
});

it('the command that repeats a run of the profile `everything` is accepted', async () => {
  expect(await zablab(['fuzz', '--profile', 'everything', '--only', '0'])).toMatchObject({ code: 0 });
});
