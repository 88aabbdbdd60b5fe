import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { WriteRequest } from '../../../model/znodes/requests/request.ts';
import { type DataTree, emptyTree, znodeAt } from '../../../model/znodes/tree/dataTree.ts';
import { countBelow } from '../../../model/znodes/tree/subtree.ts';
import { type Stat, statOf } from '../../../model/znodes/tree/znode.ts';
import { SharedMap } from '../../../sim/index.ts';
import { create, everyone, TestLeader } from './server.ts';

function statAt(tree: DataTree, path: string): Stat {
  const node = znodeAt(tree, path);
  if (node === undefined) throw new Error(`no znode at ${path}`);
  return statOf(node);
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a new tree', () => {
  it('has the znodes and stats that clients see on a fresh server', () => {
    const tree = emptyTree();
    expect(tree.nodes.keys()).toEqual(['/', '/zookeeper', '/zookeeper/config', '/zookeeper/quota']);
    const zeros = { czxid: 0, mzxid: 0, pzxid: 0, ctimeMs: 0, mtimeMs: 0, version: 0, dataLength: 0 };
    expect(statAt(tree, '/')).toMatchObject({ ...zeros, numChildren: 1, cversion: -1, aversion: 0 });
    expect(statAt(tree, '/zookeeper')).toMatchObject({ ...zeros, numChildren: 2, cversion: -2 });
    expect(statAt(tree, '/zookeeper/config')).toMatchObject({ ...zeros, aversion: -1 });
    expect(tree.nodes.get('/zookeeper/config')?.acl).toEqual([{ perms: 1, scheme: 'world', id: 'anyone' }]);
    expect([countBelow(tree, '/'), countBelow(tree, ''), countBelow(tree, '/zookeeper')]).toEqual([3, 4, 2]);
  });
});

describe('a stat', () => {
  it('counts creations and deletions of children, and dates them', () => {
    const leader = new TestLeader();
    leader.write(create('/a'));
    leader.write(create('/a/b'));
    leader.write(create('/a/c'));
    expect(statAt(leader.tree, '/a')).toMatchObject({ cversion: 2, numChildren: 2, pzxid: 3, mzxid: 1 });
    leader.write({ type: 'delete', path: '/a/b', version: -1 });
    expect(statAt(leader.tree, '/a')).toMatchObject({ cversion: 3, numChildren: 1, pzxid: 4, mzxid: 1 });
  });

  it('dates data and not lists, and shows an owner for ephemerals alone', () => {
    const leader = new TestLeader();
    leader.write(create('/a', { flags: 1 }));
    leader.write({ type: 'setData', path: '/a', data: 'abc', version: 0 });
    leader.write({ type: 'setACL', path: '/a', acl: everyone, version: 0 });
    expect(statAt(leader.tree, '/a')).toEqual({
      czxid: 1,
      mzxid: 2,
      pzxid: 1,
      ctimeMs: 1_000,
      mtimeMs: 1_001,
      version: 1,
      cversion: 0,
      aversion: 1,
      ephemeralOwner: 's',
      dataLength: 3,
      numChildren: 0,
    });
    leader.write({ ...create('/c'), type: 'createContainer', flags: 4 });
    leader.write({ ...create('/t'), type: 'createTTL', flags: 5, ttlMs: 10 });
    expect([statAt(leader.tree, '/c'), statAt(leader.tree, '/t')].map((stat) => stat.ephemeralOwner)).toEqual(
      [null, null],
    );
    expect([leader.tree.containers.keys(), leader.tree.ttls.keys()]).toEqual([['/c'], ['/t']]);
  });
});

describe('the end of a session', () => {
  it('deletes its ephemerals in one transaction, those too that are not applied yet', () => {
    const leader = new TestLeader();
    leader.write({ type: 'createSession', timeoutMs: 4_000 });
    leader.write(create('/old', { flags: 1 }));
    leader.write(create('/gone', { flags: 1 }));
    leader.propose({ type: 'delete', path: '/gone', version: -1 });
    leader.propose(create('/new', { flags: 1 }));
    expect(leader.propose({ type: 'closeSession' }).body).toEqual({
      type: 'closeSession',
      paths: ['/old', '/new'],
    });
    const { tree } = leader.write({ type: 'closeSession' });
    expect([tree.ephemerals.size, tree.sessions.size, tree.nodes.get('/old')]).toEqual([0, 0, undefined]);
  });
});

describe('quotas', () => {
  const withQuota = (limits: string): TestLeader => {
    const leader = new TestLeader();
    leader.settings = { ...leader.settings, enforceQuota: true };
    const made = [
      create('/a', { data: '12345' }),
      create('/zookeeper/quota/a'),
      create('/zookeeper/quota/a/zookeeper_limits', { data: limits }),
      create('/zookeeper/quota/a/zookeeper_stats', { data: 'anything' }),
    ];
    expect(made.map((request) => leader.error(request))).toEqual(['OK', 'OK', 'OK', 'OK']);
    return leader;
  };
  const counted = ({ tree }: TestLeader): unknown =>
    tree.nodes.get('/zookeeper/quota/a/zookeeper_stats')?.data;

  it('count znodes and bytes of a subtree, silently', () => {
    const leader = withQuota('count=1,bytes=1');
    expect(counted(leader)).toBe('count=1,bytes=5');
    leader.write(create('/a/b', { data: 'xy' }));
    leader.write({ type: 'setData', path: '/a/b', data: 'xyz', version: -1 });
    expect(counted(leader)).toBe('count=2,bytes=8');
    leader.write({ type: 'delete', path: '/a/b', version: -1 });
    expect(counted(leader)).toBe('count=1,bytes=5');
    expect(statAt(leader.tree, '/zookeeper/quota/a/zookeeper_stats').version).toBe(0);
  });

  it('refuse only what exceeds a hard limit, and only where that is enforced', () => {
    const hard = 'count=-1,bytes=-1=;byteHardLimit=7;countHardLimit=2';
    const leader = withQuota(hard);
    expect(leader.error(create('/a/b', { data: 'xyz' }))).toBe('QUOTAEXCEEDED');
    expect(leader.error(create('/a/b', { data: 'xy' }))).toBe('OK');
    expect(leader.error(create('/a/c'))).toBe('QUOTAEXCEEDED');
    expect(leader.error({ type: 'setData', path: '/a', data: '123456', version: 9 })).toBe('QUOTAEXCEEDED');
    leader.settings = { ...leader.settings, enforceQuota: false };
    expect(leader.error(create('/a/c'))).toBe('OK');
  });
});

describe('a write', () => {
  it('reads no other names, however many siblings and ephemerals there are', () => {
    const leader = new TestLeader();
    leader.write(create('/a'));
    for (let n = 0; n < 1_000; n++) leader.write(create('/a/n-', { flags: 3 }));
    const reads = [vi.spyOn(SharedMap.prototype, 'toJSON'), vi.spyOn(SharedMap.prototype, 'keys')];
    leader.write(create('/a/n-', { flags: 3 }));
    leader.write({ type: 'setData', path: '/a', data: 'x', version: -1 });
    leader.write({ type: 'delete', path: '/a/n-0000000007', version: -1 });
    expect(reads.map((read) => read.mock.calls.length)).toEqual([0, 0]);
    expect(statAt(leader.tree, '/a').numChildren).toBe(1_000);
  });

  it('leaves every earlier version as it was', () => {
    const leader = new TestLeader();
    const { tree } = leader.write(create('/a'));
    const before = JSON.stringify(tree);
    leader.write(create('/a/b'));
    leader.write({ type: 'delete', path: '/a/b', version: -1 });
    expect(JSON.stringify(tree)).toBe(before);
  });
});

/** A znode as a few lines of prose would have it: no shared storage, no counters beside those that clients see. */
interface Plain {
  data: string | null;
  version: number;
  aversion: number;
  cversion: number;
  sequence: number;
  owner: string | null;
}

class NaiveTree {
  readonly nodes = new Map<string, Plain>([['', this.node('', null)]]);

  private node(data: string | null, owner: string | null): Plain {
    return { data, version: 0, aversion: 0, cversion: 0, sequence: 0, owner };
  }

  childrenOf(path: string): string[] {
    return [...this.nodes.keys()].filter((at) => at !== '' && at.slice(0, at.lastIndexOf('/')) === path);
  }

  take(request: WriteRequest, session: string): string {
    if (request.type === 'closeSession') {
      for (const [path, { owner }] of this.nodes) if (owner === session) this.remove(path);
      return 'OK';
    }
    if (!('path' in request)) throw new Error('no such request here');
    const { path } = request;
    const node = this.nodes.get(path);
    const parent = this.nodes.get(path.slice(0, path.lastIndexOf('/')));
    if (request.type === 'create2') {
      if (parent === undefined) return 'NONODE';
      const at = request.flags >= 2 ? path + String(parent.sequence).padStart(10, '0') : path;
      if (this.nodes.has(at)) return 'NODEEXISTS';
      if (parent.owner !== null) return 'NOCHILDRENFOREPHEMERALS';
      this.nodes.set(at, this.node(request.data, request.flags % 2 === 1 ? session : null));
      parent.sequence++;
      parent.cversion++;
      return 'OK';
    }
    if (node === undefined) return 'NONODE';
    if (request.type === 'delete') {
      if (request.version !== -1 && request.version !== node.version) return 'BADVERSION';
      if (this.childrenOf(path).length > 0) return 'NOTEMPTY';
      this.remove(path);
    } else if (request.type === 'setData') {
      if (request.version !== -1 && request.version !== node.version) return 'BADVERSION';
      node.data = request.data;
      node.version++;
    }
    return 'OK';
  }

  private remove(path: string): void {
    this.nodes.delete(path);
    const parent = this.nodes.get(path.slice(0, path.lastIndexOf('/')));
    if (parent !== undefined) parent.cversion++;
  }
}

const path = fc.constantFrom('/a', '/b', '/a/a', '/a/b', '/a/a/a');
const version = fc.constantFrom(-1, -1, 0, 1, 2);
const request: fc.Arbitrary<WriteRequest> = fc.oneof(
  fc
    .record({ path, data: fc.constantFrom('', 'x', null), flags: fc.constantFrom(0, 0, 1, 2, 3) })
    .map(({ path: at, ...over }) => create(at, over)),
  fc.record({ type: fc.constant('delete' as const), path, version }),
  fc.record({ type: fc.constant('setData' as const), path, data: fc.constantFrom('', 'yy'), version }),
  fc.constant({ type: 'closeSession' as const }),
);

describe('the tree', () => {
  it('answers and holds what a naive model does, whatever is written', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(request, fc.constantFrom('s1', 's2')), { maxLength: 60 }), (writes) => {
        const leader = new TestLeader();
        const naive = new NaiveTree();
        for (const [write, session] of writes)
          expect(leader.error(write, { session })).toBe(naive.take(write, session));
        for (const [at, node] of naive.nodes) {
          if (at === '') continue;
          const stat = statAt(leader.tree, at);
          const { version: data, cversion, ephemeralOwner, numChildren } = stat;
          expect([at, data, cversion, ephemeralOwner, numChildren]).toEqual([
            at,
            node.version,
            node.cversion,
            node.owner,
            naive.childrenOf(at).length,
          ]);
          expect(znodeAt(leader.tree, at)?.data).toBe(node.data);
        }
        expect(leader.tree.nodes.size).toBe(naive.nodes.size + 3);
      }),
      { numRuns: 300 },
    );
  });

  it('has one hash for what it holds, by whatever way it came to hold it', () => {
    const one = new TestLeader();
    const other = new TestLeader();
    one.write({ type: 'multi', parts: [create('/a', { data: 'x' }), create('/b')] });
    other.write({ type: 'multi', parts: [create('/b'), create('/a', { data: 'x' })] });
    expect(one.tree.hash).toEqual(other.tree.hash);
    other.write({ type: 'setData', path: '/a', data: 'x', version: -1 });
    expect(one.tree.hash).not.toEqual(other.tree.hash);
  });
});
