/** The parts of a multi, and how release by release their mistakes are answered. */
import { describe, expect, it } from 'vitest';
import { answerToWrite } from '../../../model/znodes/requests/reply.ts';
import type { PartRequest, WriteRequest } from '../../../model/znodes/requests/request.ts';
import { defaultSettings, create, remove, setData, TestLeader } from './server.ts';

const resultsOf = (leader: TestLeader, parts: readonly PartRequest[]): unknown => {
  const request: WriteRequest = { type: 'multi', parts };
  const { reply } = answerToWrite(request, leader.write(request).result, leader.tree.lastZxid);
  return reply?.body?.type === 'results' ? reply.body.results : reply?.error;
};

describe('a multi', () => {
  it('that fails has an OK header, OK before the cause and -2 after it, and no effect', () => {
    const leader = new TestLeader();
    expect(resultsOf(leader, [create('/a'), remove('/x'), create('/b')])).toEqual([
      { type: 'error', error: 'OK' },
      { type: 'error', error: 'NONODE' },
      { type: 'error', error: 'RUNTIMEINCONSISTENCY' },
    ]);
    expect(leader.tree.nodes.get('/a')).toBeUndefined();
  });

  it('shows each znode as it was after its part', () => {
    const leader = new TestLeader();
    expect(resultsOf(leader, [create('/a'), create('/a/b'), setData('/a'), remove('/a/b')])).toMatchObject([
      { type: 'create2', path: '/a', stat: { numChildren: 0 } },
      { type: 'create2', path: '/a/b' },
      { type: 'setData', stat: { numChildren: 1, version: 1 } },
      { type: 'delete' },
    ]);
  });

  it('takes create2 for create, and wrong flags for a mistake of one part, until 3.8.2', () => {
    const old = new TestLeader(defaultSettings('3.8.0'));
    expect(resultsOf(old, [create('/a')])).toEqual([{ type: 'create', path: '/a' }]);
    expect(resultsOf(old, [create('/b', { flags: 9 })])).toEqual([{ type: 'error', error: 'BADARGUMENTS' }]);
    expect(resultsOf(new TestLeader(), [create('/b', { flags: 9 })])).toBe('MARSHALLINGERROR');
    expect(resultsOf(old, [create('/c', { flags: 4 })])).toMatchObject([{ type: 'create2', path: '/c' }]);
  });
});

describe('a multi with a part that the server does not expect, such as the flags of a TTL node under create', () => {
  const spoilt = create('/t', { flags: 5 });

  it('fails as a whole', () => {
    for (const release of ['3.8.0', '3.8.5'] as const)
      expect(resultsOf(new TestLeader(defaultSettings(release)), [spoilt])).toBe('MARSHALLINGERROR');
  });

  it('fails as a whole for a list that cannot be read, too', () => {
    const acl = [{ perms: 31, scheme: 'ip', id: null }];
    expect(resultsOf(new TestLeader(), [create('/a'), create('/b', { acl })])).toBe('MARSHALLINGERROR');
  });

  it('is refused part by part until 3.8.2 where an earlier part fails', () => {
    const parts = [create('/a/b'), spoilt];
    expect(resultsOf(new TestLeader(defaultSettings('3.8.0')), parts)).toEqual([
      { type: 'error', error: 'NONODE' },
      { type: 'error', error: 'RUNTIMEINCONSISTENCY' },
    ]);
    expect(resultsOf(new TestLeader(defaultSettings('3.8.5')), parts)).toBe('MARSHALLINGERROR');
  });
});
