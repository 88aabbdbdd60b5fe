import { describe, expect, it } from 'vitest';
import { answerRead, type Reader } from '../../../model/znodes/requests/answerRead.ts';
import { identityOfAddress } from '../../../model/znodes/requests/identity.ts';
import type { ReadRequest, WriteRequest } from '../../../model/znodes/requests/request.ts';
import type { Release } from '../../../model/release.ts';
import {
  type Delivery,
  fire,
  noWatches,
  type Watches,
  withoutWatcher,
} from '../../../model/znodes/watches/watches.ts';
import { defaultSettings, create, TestLeader } from './server.ts';

/** A server with connections `x` and `y` that watch it. */
class Watched {
  readonly leader: TestLeader;
  watches: Watches = noWatches;

  constructor(release: Release = '3.9.5') {
    this.leader = new TestLeader(defaultSettings(release));
  }

  /** @returns Events that come before the reply, and the reply's error. */
  read(connection: string, request: ReadRequest): readonly string[] {
    const reader: Reader = { connection, session: connection, ids: [] };
    const given = answerRead(this.leader.tree, this.watches, reader, request, this.leader.settings);
    this.watches = given.watches;
    return [...given.events.map(({ type, path }) => `${type} ${path}`), given.reply?.error ?? 'none'];
  }

  /** `x` comes from 10.0.0.1, `y` from 10.0.0.2. */
  deliveries(request: WriteRequest): readonly Delivery[] {
    const idsOf = (connection: string) => [identityOfAddress(connection === 'x' ? '10.0.0.1' : '10.0.0.2')];
    const { settings } = this.leader;
    const fired = fire(this.watches, this.leader.write(request), { settings, idsOf });
    this.watches = fired.watches;
    return fired.deliveries;
  }

  write(request: WriteRequest): readonly string[] {
    return this.deliveries(request).map(
      ({ connection, event }) => `${event.type} ${event.path} ${connection}`,
    );
  }
}

const exists = (path: string): ReadRequest => ({ type: 'exists', path, watch: true });
const getData = (path: string): ReadRequest => ({ type: 'getData', path, watch: true });
const getChildren = (path: string): ReadRequest => ({ type: 'getChildren', path, watch: true });
const addWatch = (path: string, mode: number): ReadRequest => ({ type: 'addWatch', path, mode });
const remove = (path: string): WriteRequest => ({ type: 'delete', path, version: -1 });
const setData = (path: string): WriteRequest => ({ type: 'setData', path, data: '', version: -1 });

describe('a one-shot watch', () => {
  it('is set on an absent znode by exists alone, and fires once', () => {
    const server = new Watched();
    expect([server.read('x', exists('/a')), server.read('y', getData('/a'))]).toEqual([
      ['NONODE'],
      ['NONODE'],
    ]);
    expect(server.write(create('/a'))).toEqual(['NodeCreated /a x']);
    expect(server.write(setData('/a'))).toEqual([]);
  });

  it('on data and children gives one event of a deletion, the parent hears last', () => {
    const server = new Watched();
    server.write(create('/a'));
    server.read('x', getData('/a'));
    server.read('x', getChildren('/a'));
    server.read('y', getChildren('/a'));
    server.read('y', getChildren('/'));
    expect(server.write(remove('/a'))).toEqual([
      'NodeDeleted /a x',
      'NodeDeleted /a y',
      'NodeChildrenChanged / y',
    ]);
    expect(server.watches).toEqual(noWatches);
  });

  it('does not hear of a new list, nor of what a failed multi would have done', () => {
    const server = new Watched();
    server.write(create('/a'));
    server.read('x', getData('/a'));
    server.write({
      type: 'setACL',
      path: '/a',
      acl: [{ perms: 31, scheme: 'world', id: 'anyone' }],
      version: -1,
    });
    expect(server.write({ type: 'multi', parts: [create('/b'), create('/b')] })).toEqual([]);
  });
});

describe('an event', () => {
  const acl = [{ perms: 1, scheme: 'ip', id: '10.0.0.1' }];

  it('reaches only who may read the znode, since 3.8.4 and 3.9.2; the watch is spent all the same', () => {
    const toldBy = (release: Release): readonly string[] => {
      const server = new Watched(release);
      for (const connection of ['x', 'y']) server.read(connection, exists('/a'));
      return server.write(create('/a', { acl }));
    };
    expect([toldBy('3.8.5'), toldBy('3.8.0')]).toEqual([
      ['NodeCreated /a x'],
      ['NodeCreated /a x', 'NodeCreated /a y'],
    ]);
    const server = new Watched();
    server.read('y', exists('/a'));
    server.write(create('/a', { acl }));
    expect(server.watches).toEqual(noWatches);
  });

  it('has the zxid of its transaction since 3.9.0', () => {
    const zxidOf = (release: Release): number | undefined => {
      const server = new Watched(release);
      server.read('x', exists('/a'));
      return server.deliveries(create('/a'))[0]?.event.zxid;
    };
    expect([zxidOf('3.8.5'), zxidOf('3.9.3')]).toEqual([-1, 1]);
  });
});

describe('a lasting watch', () => {
  it('persistent: hears of the znode and of its children, again and again', () => {
    const server = new Watched();
    server.read('x', addWatch('/a', 0));
    expect(
      [create('/a'), create('/a/b'), setData('/a/b'), setData('/a')].flatMap((w) => server.write(w)),
    ).toEqual(['NodeCreated /a x', 'NodeChildrenChanged /a x', 'NodeDataChanged /a x']);
  });

  it('recursive: hears of all below, and never that children changed', () => {
    for (const release of ['3.8.0', '3.9.5'] as const) {
      const server = new Watched(release);
      server.read('x', addWatch('/', 1));
      expect([create('/a'), create('/a/b'), remove('/a/b')].flatMap((w) => server.write(w))).toEqual([
        'NodeCreated /a x',
        'NodeCreated /a/b x',
        'NodeDeleted /a/b x',
      ]);
    }
  });

  it('stands beside a one-shot one since 3.9.0; before, the last one takes its place', () => {
    const eventsOf = (release: Release): readonly string[] => {
      const server = new Watched(release);
      server.write(create('/a'));
      server.read('x', addWatch('/a', 0));
      server.read('x', getData('/a'));
      return [setData('/a'), setData('/a'), create('/a/b')].flatMap((write) => server.write(write));
    };
    expect(eventsOf('3.9.5')).toEqual([
      'NodeDataChanged /a x',
      'NodeDataChanged /a x',
      'NodeChildrenChanged /a x',
    ]);
    expect(eventsOf('3.8.0')).toEqual(['NodeDataChanged /a x', 'NodeChildrenChanged /a x']);
  });
});

describe('checking and removing watches', () => {
  it('asks for the kind at exactly this path, and before 3.9.0 for any connection', () => {
    const check = (kind: number, path = '/a'): ReadRequest => ({ type: 'checkWatches', path, kind });
    const answers = (release: Release): readonly string[] => {
      const server = new Watched(release);
      server.read('x', addWatch('/a', 0));
      return [check(2), check(3), check(4), check(3, '/a/b'), check(9)]
        .flatMap((request) => server.read('x', request))
        .concat(server.read('y', check(3)));
    };
    const none = 'NOWATCHER';
    expect(answers('3.9.5')).toEqual([none, 'OK', 'OK', none, 'MARSHALLINGERROR', none]);
    expect(answers('3.8.0')).toEqual(['OK', 'OK', 'MARSHALLINGERROR', none, 'MARSHALLINGERROR', 'OK']);
  });

  it('fails from 3.6.0 until 3.9.0 where there is no slash above the path to go up to', () => {
    const check = (path: string): ReadRequest => ({ type: 'checkWatches', path, kind: 2 });
    const server = new Watched('3.8.0');
    const answers = (): readonly string[] =>
      ['', 'a', 'a/b', '/a/b'].flatMap((path) => server.read('x', check(path)));
    expect(answers()).toEqual(['NOWATCHER', 'MARSHALLINGERROR', 'NOWATCHER', 'NOWATCHER']);
    server.read('y', addWatch('/r', 1));
    expect(answers()).toEqual(['NOWATCHER', 'MARSHALLINGERROR', 'MARSHALLINGERROR', 'NOWATCHER']);
    server.read('y', exists('a/b'));
    expect(answers()[2]).toBe('OK');
  });

  it('removes this connection’s watches, without an event', () => {
    const server = new Watched();
    const removal: ReadRequest = { type: 'removeWatches', path: '/a', kind: 3 };
    server.read('x', addWatch('/a', 1));
    server.read('y', exists('/a'));
    expect([server.read('x', removal), server.read('x', removal)]).toEqual([['OK'], ['NOWATCHER']]);
    expect(server.write(create('/a'))).toEqual(['NodeCreated /a y']);
  });
});

describe('a new connection', () => {
  it('hears at once what its client has missed; persistent watches miss it silently', () => {
    const server = new Watched();
    for (const path of ['/old', '/new', '/gone', '/kids']) server.write(create(path));
    const relativeZxid = server.leader.tree.lastZxid;
    for (const write of [setData('/new'), remove('/gone'), create('/kids/a'), create('/came')])
      server.write(write);
    const request: ReadRequest = {
      type: 'setWatches2',
      relativeZxid,
      data: ['/old', '/new', '/gone'],
      exist: ['/came', '/not-yet'],
      child: ['/kids', '/old'],
      persistent: ['/new'],
      recursive: [],
    };
    expect(server.read('x', request)).toEqual([
      'NodeDataChanged /new',
      'NodeDeleted /gone',
      'NodeCreated /came',
      'NodeChildrenChanged /kids',
      'OK',
    ]);
    expect([setData('/old'), create('/not-yet'), create('/old/a')].flatMap((w) => server.write(w))).toEqual([
      'NodeDataChanged /old x',
      'NodeCreated /not-yet x',
      'NodeChildrenChanged /old x',
    ]);
    expect(server.write(setData('/new'))).toEqual(['NodeDataChanged /new x']);
    server.watches = withoutWatcher(server.watches, 'x');
    expect(server.watches).toEqual(noWatches);
  });
});
