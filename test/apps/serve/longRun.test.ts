/** A live ensemble keeps only its last transactions, and judges all of them. */
import { expect, it } from 'vitest';
import { applySettings, type Scenario } from '../../../api/index.ts';
import { doVerb } from '../../../apps/serve/doVerb.ts';
import { withSpare } from '../../../apps/serve/members.ts';
import { expectationsIn } from '../../../clients/host/expectationsIn.ts';
import { Host } from '../../../clients/host/host.ts';
import { Judge } from '../../../clients/host/judge.ts';
import { servingStory } from '../../../clients/host/servingStory.ts';

const KEPT = 200;
const MANY = 'write leader /b=1 count 350';
const LOST = /^ok failed: .*A committed write is lost/;

function hostAfter(verbs: readonly string[], settings: readonly string[] = [], more: Partial<Scenario> = {}) {
  const story = applySettings(servingStory({}), ['snapCount=40', 'save=1us', ...settings]);
  const judge = new Judge({ transactionsKept: KEPT, expectationsIn });
  const host = new Host(withSpare({ ...story, ...more }), { judge }).start();
  for (const verb of verbs) doVerb(verb, host);
  return host;
}

const verdictAfter = (...given: Parameters<typeof hostAfter>): string =>
  doVerb('verdict', hostAfter(...given));

it('finds a new write that is lost', () => {
  const verbs = [MANY, 'tick 40s', MANY, 'write leader /x=1', 'powerOff all', 'start all', 'tick 20s'];
  expect(verdictAfter(verbs, ['forceSync=no'])).toMatch(LOST);
});

it.each([
  ['a server that was down leads', ['create /a', 'kill 1', MANY, 'kill all', 'loseDisk 2', 'start 1,2']],
  ['all disks are lost', [MANY, 'kill all', 'loseDisk all', 'start all']],
  ['old backups are restored', ['create /a', 'tick 1s', MANY, 'tick 1s', MANY, 'restoreDisk all 1s']],
  ['disks have lied', ['ignoreSyncs all', 'tick 1s', MANY, 'powerOff all', 'start all']],
])('finds old writes that are lost because %s', (_why, verbs) => {
  expect(verdictAfter([...verbs, 'tick 10s'])).toMatch(LOST);
});

it.each([
  ['was down', 'kill 1', 'start 1'],
  ['was paused', 'pause 1', 'resume 1'],
  ['has lagged', 'lag 1 20s', 'lag 1 0s'],
  ['has lost its disk', 'kill 1;loseDisk 1', 'start 1'],
  ['joins', 'tick 1s', 'start 4;reconfig add 4'],
])('passes if a server %s', (_what, fault, end) => {
  const verbs = `create /a;${fault};${MANY};${end};tick 1s;kill 3;tick 5s;create /c`.split(';');
  expect(verdictAfter(verbs)).toBe('ok passed');
});

it('falls back on the snapshot before a damaged one', () => {
  const host = hostAfter([MANY, 'kill 1']);
  const newest = Object.keys(host.ensemble.diskOf(1).files).at(-1);
  for (const verb of [`flipByte 1 file ${newest}`, 'start 1']) doVerb(verb, host);
  expect([host.modeOf(1), doVerb('verdict', host)]).toEqual(['follower', 'ok passed']);
});

it.each([
  ['restoreDisk 1 1s', []],
  ['kill all;loseDisk all snapshots;start all', ['snapshotTrustEmpty=true']],
])('has no verdict if files that are freed are needed: %s', (fault, settings) => {
  const verbs = ['tick 2s', MANY, ...fault.split(';'), 'tick 5s'];
  expect(verdictAfter(verbs, settings)).toContain('ok no verdict: a fault needed older files of server 1');
});

it('says that it has not checked the expectations of a long run, until a reset', () => {
  const host = hostAfter([MANY], [], { expect: [{ leader: 3 }] });
  expect(doVerb('verdict', host)).toContain('ok no verdict: the expectations of the story were not checked');
  for (const verb of ['reset', 'create /a']) doVerb(verb, host);
  expect(doVerb('verdict', host)).toBe('ok passed');
});
