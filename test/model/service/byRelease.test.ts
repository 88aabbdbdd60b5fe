/** What clients see of 3.10.0, and not of 3.9.5. */
import { expect, it } from 'vitest';
import { hasBug, isInHistory } from '../../../model/bugs/affected.ts';
import { fixedIn } from '../../../model/bugs/fixes.ts';
import { origins } from '../../../model/bugs/histories.ts';
import { unmodelledBugs } from '../../../model/bugs/unmodelled.ts';
import { asServer, dataAt } from '../../../model/index.ts';
import type { Release } from '../../../model/release.ts';
import { answerRead } from '../../../model/znodes/requests/answerRead.ts';
import type { ReadRequest } from '../../../model/znodes/requests/request.ts';
import { noWatches } from '../../../model/znodes/watches/watches.ts';
import { resolveScenario, runScenario } from '../../../api/index.ts';
import { playStory } from '../../../scenarios/run/play.ts';
import { given } from '../../support/given.ts';
import { create, defaultSettings, everyone, setData, TestLeader } from './server.ts';

const inBoth = <Result>(find: (release: Release) => Result) => [find('3.9.5'), find('3.10.0')];

function leaderOf(release: Release, acl = everyone): TestLeader {
  const leader = new TestLeader(defaultSettings(release));
  leader.write(create('/a', { acl }));
  return leader;
}

const answerOf = ({ tree, settings }: TestLeader, request: ReadRequest) =>
  answerRead(tree, noWatches, { connection: 'x', session: 'x', ids: [] }, request, settings);

const adminOnly = [{ perms: 16, scheme: 'world', id: 'anyone' }];

it('a version skips −1', () => {
  const bodies = inBoth((release) => {
    const leader = leaderOf(release);
    const { nodes } = leader.tree;
    leader.tree = { ...leader.tree, nodes: nodes.set('/a', { ...given(nodes.get('/a')), version: -2 }) };
    return leader.propose(setData('/a')).body;
  });
  expect(bodies).toMatchObject([{ version: -1 }, { version: 0 }]);
});

it('a write is checked against a proposed ACL', () => {
  const types = inBoth((release) => {
    const leader = leaderOf(release);
    leader.propose({ type: 'setACL', path: '/a', acl: adminOnly, version: -1 });
    return leader.propose(setData('/a')).body.type;
  });
  expect(types).toEqual(['setData', 'error']);
});

it('a restored watch tells only of znodes that the client may read, or that are gone', () => {
  const request = {
    type: 'setWatches',
    relativeZxid: 0,
    data: ['/a', '/gone'],
    exist: [],
    child: [],
  } as const;
  const paths = inBoth((release) =>
    answerOf(leaderOf(release, adminOnly), request).events.map(({ path }) => path),
  );
  expect(paths).toEqual([['/a', '/gone'], ['/gone']]);
});

it.each([
  [1_000, false],
  [1_001, true],
])('a multiRead of %d parts is refused: %s', (length, isRefused) => {
  const parts = Array.from({ length }, () => ({ type: 'getData', path: '/a' }) as const);
  const errors = inBoth((release) => answerOf(leaderOf(release), { type: 'multiRead', parts }).reply?.error);
  expect(errors.map((error) => error === 'BADARGUMENTS')).toEqual([false, isRefused]);
});

it('a reconfig may add a server with only a secure port', () => {
  const scenarios = inBoth((release) =>
    resolveScenario({
      zablab: 3,
      ensemble: { servers: 3, spare: [4], reconfigEnabled: true, release },
      steps: [
        { at: '0s', start: 'all' },
        {
          at: '2s',
          reconfig: { add: ['server.4=localhost:2891:3891:observer;;2284'] },
          ...(release === '3.9.5' && { error: 'BADARGUMENTS' }),
        },
      ],
      until: '4s',
    }),
  );
  const hasFourth = scenarios.map((scenario) => {
    expect(runScenario(scenario).isOk).toBe(true);
    const { world } = playStory(scenario).run;
    return dataAt(given(asServer(world.stateOf(1))), '/zookeeper/config')?.includes('server.4=');
  });
  expect(hasFourth).toEqual([false, true]);
});

it('3.10.0 has the modelled bugs of 3.9.5, and the fix of ZOOKEEPER-4708', () => {
  const [older, newer] = inBoth((release) => origins.filter(({ name }) => hasBug(name, release)));
  expect(newer).toEqual(older);
  const bug = given(unmodelledBugs.find(({ number }) => number === 4708));
  expect(inBoth((release) => isInHistory(bug, release))).toEqual([true, false]);
  expect(fixedIn(['gapsRefused'], '3.9.5')).toBeNull();
});
