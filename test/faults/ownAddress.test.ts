import { expect, it } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { migrated } from '../../scenarios/run/migration/migrate.ts';
import { played, resultOf, storyOf } from './ownAddress.ts';

const LATE = '0s ownAddress all unresolved for 5s';

it.each([
  ['3.4.5', 'serves', 'serves'],
  ['~3.4.6', 'waits', 'waits'],
  ['3.5.5', 'waits', 'waits'],
  ['3.5.6', 'exits', 'serves'],
  ['~3.6.2', 'exits', 'waits'],
  ['~3.8.3', 'exits', 'loops'],
  ['3.8.4', 'exits', 'serves'],
])('with a late name, %s %s; with endless retries it %s', (release, ...outcomes) => {
  expect(
    [3, 0].map((electionPortBindRetry) => played({ release, electionPortBindRetry }, LATE).outcome),
  ).toEqual(outcomes);
});

it.each([
  ['unresolved', 'exits'],
  ['foreign', 'exits'],
  ['loopback', 'waits'],
])('with an address that is %s a server %s, unless it listens everywhere', (state, outcome) => {
  const line = `0s ownAddress all ${state}`;
  expect(played({}, line)).toMatchObject({ outcome, violations: [], warnings: [] });
  expect(played({ quorumListenOnAllIPs: true }, line).outcome).toBe('serves');
});

it('a server exits a second after its last attempt, and a failed lookup lasts for ten', () => {
  expect(played({ electionPortBindRetry: 10 }, LATE).exits[0]).toEqual({ us: 10_000_000, code: 14 });
  expect(played({ electionPortBindRetry: 11 }, LATE).exits).toEqual([]);
});

it('a name that is lost later troubles a winner only if it looks the name up again', () => {
  const failures = (release: string, at: string): number =>
    played({ release, until: '33s' }, '5s loseName 2', `${at} kill 3`).failures('quorum', 2);
  expect([failures('3.8.0', '31s'), failures('3.9.5', '20s')]).toEqual([0, 0]);
  expect(failures('3.9.5', '31s')).toBeGreaterThan(0);
});

it('no leader is owed while ports stay on loopback after a settle', () => {
  expect(played({ until: '500s' }, '0s ownAddress all loopback', '5s settle all').violations).toEqual([]);
});

it('a story of an older format keeps its run', () => {
  const story = storyOf({}, '0s loseName all for 5s');
  const old = { ...story, zablab: 2 } as const;
  expect(resultOf(story).outcome).toBe('exits');
  expect(resultOf(migrated(old))).toMatchObject({ outcome: 'serves', warnings: [] });
});

it('a run names the limit of the model that it enters', () => {
  expect(played({ reconfigEnabled: true, release: '3.9.7' }, LATE).warnings).toEqual(['warning.noRebind']);
  expect(played({ reconfigEnabled: true, release: '3.10.0' }, LATE).warnings).toEqual(['warning.noRenewal']);
  expect(
    played({ release: '3.8.0', quorumListenOnAllIPs: true }, '0s ownAddress 1 loopback').warnings,
  ).toEqual(['warning.loopbackNamed']);
  expect(played({}, '1s restart 1 myid 2').warnings).toEqual(['warning.myidAtOnce']);
});

it('a run in which real servers may end worse has no verdict, unless the story accepts the model', () => {
  const story = storyOf({ release: '3.4.14' }, '1s restart 1 myid 2');
  const stories = [story, { ...story, notSimulated: ['binding'] }, storyOf({}, '1s restart 1 myid 2')];
  expect(stories.map((each) => runScenario(resolveScenario(each)).verdict)).toEqual([
    'noVerdict',
    'passed',
    'passed',
  ]);
});

function withFiles(zablab: 2 | 3, own: string, more: readonly string[] = []): Scenario {
  const myid = ['1', '2', '3'];
  const zooCfg = myid.map((reader, index) =>
    [
      'tickTime=2000\ninitLimit=5\nsyncLimit=2\ndataDir=/d\nclientPort=2181',
      ...myid.map((id) => `server.${id}=${id === reader ? own : `z${id}`}:2888:3888`),
      more[index] ?? '',
    ].join('\n'),
  );
  return { ...storyOf({}), zablab, ensemble: { zooCfg, myid } };
}

it('a zoo.cfg decides where its server listens, but not in an older format', () => {
  const more = ['electionPortBindRetry=0', 'quorumListenOnAllIPs=true', 'quorumListenOnAllIPs=true'];
  expect(resultOf(withFiles(3, 'localhost')).outcome).toBe('waits');
  expect(resultOf(withFiles(3, 'localhost', more)).outcome).toBe('serves');
  for (const lines of [[], more]) expect(resultOf(withFiles(2, 'localhost', lines)).outcome).toBe('serves');
});
