import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isAllowed, withoutDigests } from '../../../model/znodes/requests/accessControl.ts';
import { authenticate, digestId } from '../../../model/znodes/requests/authentication.ts';
import { type Identity, identityOfAddress, userOf } from '../../../model/znodes/requests/identity.ts';
import { errorCodes } from '../../../model/znodes/requests/errorCode.ts';
import { type Reply, replyFrame } from '../../../model/index.ts';
import { requestBytes } from '../../../model/znodes/requests/frameBytes.ts';
import { isInRange } from '../../../model/znodes/requests/ipAddress.ts';
import { withoutApplied } from '../../../model/znodes/requests/outstanding.ts';
import { pathMistake, sequentialPathMistake } from '../../../model/znodes/requests/path.ts';
import { unimplemented } from '../../../model/znodes/requests/reply.ts';
import type { CreateRequest, PartRequest, WriteRequest } from '../../../model/znodes/requests/request.ts';
import { serviceRulesOf } from '../../../model/znodes/requests/serviceRules.ts';
import { base64 } from '../../../sim/data/base64.ts';
import { sha1 } from '../../../model/znodes/requests/sha1.ts';
import { applyTransaction } from '../../../model/znodes/tree/applyTransaction.ts';
import type { Release } from '../../../model/release.ts';
import type { Acl } from '../../../model/znodes/tree/znode.ts';
import { defaultSettings, create, everyone, remove, setData, settings, TestLeader } from './server.ts';

const only = (perms: number): readonly Acl[] => [{ perms, scheme: 'world', id: 'anyone' }];

/** @returns The errors of writes that follow each other. */
const errorsOf = (leader: TestLeader, writes: readonly WriteRequest[]): readonly string[] =>
  writes.map((write) => leader.error(write));

describe('the first check that fails decides', () => {
  it('of a create', () => {
    const leader = new TestLeader({ ...settings, extendedTypes: false });
    leader.write(create('/open', { flags: 1 }));
    leader.write(create('/shut', { acl: only(27) }));
    leader.write(create('/open2'));
    leader.write(create('/open2/x'));
    const ttl = { ...create('bad'), type: 'createTTL', flags: 5, ttlMs: 0 } as CreateRequest;
    expect(errorsOf(leader, [create('bad', { flags: 7 }), ttl, create('bad', { acl: [] })])).toEqual([
      'BADARGUMENTS',
      'UNIMPLEMENTED',
      'BADARGUMENTS',
    ]);
    const odd = (path: string, ttlMs: number) =>
      ({ ...create(path), type: 'createTTL', ttlMs }) as CreateRequest;
    expect(errorsOf(leader, [odd('/open', 5), odd('/open', -1), odd('/none/x', -1), odd('/x', -1)])).toEqual([
      'BADARGUMENTS',
      'NODEEXISTS',
      'NONODE',
      'BADARGUMENTS',
    ]);
    const refused = { refused: 'SESSIONEXPIRED' } as const;
    expect(leader.error(create('bad'), refused)).toBe('SESSIONEXPIRED');
    expect(leader.error(create('bad', { flags: 7 }), refused)).toBe('BADARGUMENTS');
    expect(
      errorsOf(leader, [
        create('/none/x', { acl: [] }),
        create('/none/./x'),
        create('/shut/.'),
        create('/open2/.'),
        create('/open2/x'),
        create('/open/x'),
        create('/'),
      ]),
    ).toEqual([
      'INVALIDACL',
      'NONODE',
      'NOAUTH',
      'BADARGUMENTS',
      'NODEEXISTS',
      'NOCHILDRENFOREPHEMERALS',
      'NODEEXISTS',
    ]);
  });

  it('of a delete: it asks the parent for permission, then for the version, then for children', () => {
    const leader = new TestLeader();
    for (const made of [create('/shut', { acl: only(23) }), create('/a'), create('/a/b')]) leader.write(made);
    expect(
      errorsOf(leader, [
        remove('/zookeeper'),
        remove('/none/x'),
        remove('/shut/x'),
        remove('/x'),
        remove('/a', 3),
      ]),
    ).toEqual(['BADARGUMENTS', 'NONODE', 'NOAUTH', 'NONODE', 'BADVERSION']);
    expect(errorsOf(leader, [remove('/a', 0), remove('/a/b', 0), remove('/a', 0)])).toEqual([
      'NOTEMPTY',
      'OK',
      'OK',
    ]);
    const old = new TestLeader(defaultSettings('3.5.9'));
    old.write(create('/shut', { acl: only(23) }));
    expect(old.error(remove('/shut/x'))).toBe('NONODE');
  });

  it('of setData and setACL', () => {
    const leader = new TestLeader();
    leader.write(create('/shut', { acl: only(13) }));
    leader.write(create('/a'));
    const setAcl = (path: string, acl: readonly Acl[], version: number): WriteRequest => ({
      type: 'setACL',
      path,
      acl,
      version,
    });
    expect(errorsOf(leader, [setData('/a/'), setData('/x'), setData('/shut', 9), setData('/a', 9)])).toEqual([
      'BADARGUMENTS',
      'NONODE',
      'NOAUTH',
      'BADVERSION',
    ]);
    expect(
      errorsOf(leader, [
        setAcl('/x', [], 0),
        setAcl('/x', everyone, 0),
        setAcl('/shut', everyone, 9),
        setAcl('/a', everyone, 9),
        setAcl('/a', everyone, 0),
      ]),
    ).toEqual(['INVALIDACL', 'NONODE', 'NOAUTH', 'BADVERSION', 'OK']);
  });
});

describe('a write that fails', () => {
  it('takes a zxid and changes nothing', () => {
    const leader = new TestLeader();
    const { hash } = leader.tree;
    const transaction = leader.propose(remove('/x'));
    const { tree, changes } = applyTransaction(leader.tree, transaction);
    expect(transaction).toMatchObject({ zxid: 1, body: { type: 'error', error: 'NONODE' } });
    expect([tree.lastZxid, tree.hash, changes]).toEqual([1, hash, []]);
    expect(errorCodes.NONODE).toBe(-101);
  });

  it('that could not be decoded takes one only in older releases, or if it was a multi', () => {
    const zxidOf = (release: Release, isMulti: boolean): number =>
      new TestLeader(defaultSettings(release)).propose({ type: 'malformed', sentAs: 'create', isMulti }).zxid;
    expect([zxidOf('3.8.0', false), zxidOf('3.9.5', false), zxidOf('3.9.5', true)]).toEqual([1, 0, 1]);
  });
});

describe('changes that are not applied yet', () => {
  it('are seen by the next request', () => {
    const leader = new TestLeader();
    const writes = [
      create('/a'),
      create('/a/b'),
      create('/a/n-', { flags: 2 }),
      create('/a/n-', { flags: 2 }),
    ];
    const proposed = writes.map((write) => leader.propose(write));
    expect(proposed.map(({ body }) => ('path' in body ? body.path : body.type))).toEqual([
      '/a',
      '/a/b',
      '/a/n-0000000001',
      '/a/n-0000000002',
    ]);
    expect(leader.propose(remove('/a')).body).toEqual({ type: 'error', error: 'NOTEMPTY' });
    const left = withoutApplied(leader.outstanding, 3);
    expect([left.records.length, left.byPath.keys()]).toEqual([2, ['/a', '/a/n-0000000002']]);
  });

  it('are forgotten where a multi fails: its sequence numbers are given out again', () => {
    const leader = new TestLeader();
    leader.propose(create('/a'));
    const parts = [create('/a/n-', { flags: 2 }), setData('/a'), remove('/x'), setData('/a')];
    expect(leader.propose({ type: 'multi', parts }).body).toMatchObject({
      type: 'multi',
      bodies: [
        { type: 'create2' },
        { type: 'setData' },
        { error: 'NONODE' },
        { error: 'RUNTIMEINCONSISTENCY' },
      ],
    });
    expect(leader.propose(create('/a/n-', { flags: 2 })).body).toMatchObject({ path: '/a/n-0000000000' });
    expect(leader.propose(setData('/a')).body).toMatchObject({ version: 1 });
  });

  it('do not include a new list: that counts once it is applied', () => {
    const leader = new TestLeader();
    leader.write(create('/a'));
    leader.propose({ type: 'setACL', path: '/a', acl: only(1), version: -1 });
    expect(leader.propose(setData('/a')).body.type).toBe('setData');
    leader.write({ type: 'setACL', path: '/a', acl: only(1), version: -1 });
    expect(leader.error(setData('/a'))).toBe('NOAUTH');
  });
});

describe('the container manager', () => {
  it('deletes what has no child and no session', () => {
    const leader = new TestLeader();
    for (const made of [create('/a'), create('/a/b'), create('/e', { flags: 1 })]) leader.write(made);
    const deletions = ['/none', '/a', '/e', '/a/b', '/a'].map(
      (path): WriteRequest => ({ type: 'deleteContainer', path }),
    );
    expect(errorsOf(leader, deletions)).toEqual(['NONODE', 'NOTEMPTY', 'BADVERSION', 'OK', 'OK']);
  });
});

describe('identities', () => {
  it('come from a name and the SHA-1 of name and password', async () => {
    expect(digestId('user1:12345')).toBe('user1:+owfoSBn/am19roBPzR1/MfCblE=');
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (values) => {
        const bytes = Buffer.from(values);
        const digest = createHash('sha1').update(bytes).digest('base64');
        expect(base64(sha1(bytes.toString('latin1')))).toBe(digest);
      }),
    );
  });

  it('end the connection where the server does not know the scheme', () => {
    const ids = [{ scheme: 'ip', id: '10.0.0.1' }];
    const auth = (scheme: string) => authenticate(ids, { type: 'auth', scheme, auth: 'bob:x' }, settings);
    expect([auth('world'), auth('ip')]).toEqual([null, ids]);
    expect(auth('digest')?.map(userOf)).toEqual(['bob', '10.0.0.1']);
  });

  it('are listed as a real server listed them, in the order of its hash set', () => {
    const ids = ['alice:alicepw', 'bob:bobpw', 'bob:wrong'].reduce<readonly Identity[]>(
      (known, auth) => authenticate(known, { type: 'auth', scheme: 'digest', auth }, settings) ?? [],
      [identityOfAddress('127.0.0.1')],
    );
    expect(ids.map(userOf)).toEqual(['bob', 'bob', 'alice', '127.0.0.1']);
  });

  it('of the superuser pass every list', () => {
    const configured = { ...settings, superDigest: digestId('super:secret') };
    const request = { type: 'auth', scheme: 'digest', auth: 'super:secret' } as const;
    const ids = authenticate([], request, configured) ?? [];
    expect(isAllowed([{ perms: 1, scheme: 'digest', id: 'x:y' }], 2, ids, configured)).toBe(true);
    expect(isAllowed([{ perms: 1, scheme: 'digest', id: 'x:y' }], 2, ids.slice(1), configured)).toBe(false);
  });
});

describe('a list', () => {
  const storedBy = (acl: CreateRequest['acl'], release: Release = '3.9.5'): unknown => {
    const leader = new TestLeader(defaultSettings(release));
    const ids = [
      { scheme: 'ip', id: '10.0.0.1' },
      { scheme: 'digest', id: 'bob:h' },
    ];
    const { result, tree } = leader.write(create('/a', { acl }), { ids });
    return tree.nodes.get('/a')?.acl ?? result.error;
  };
  const entry = (scheme: string | null, id: string | null) => [{ perms: 64, scheme, id }];

  it('is stored without duplicates, with the proven identities of its author for auth', () => {
    expect(storedBy([...everyone, ...everyone, ...entry('auth', 'any')])).toEqual([
      ...everyone,
      { perms: 64, scheme: 'digest', id: 'bob:h' },
    ]);
  });

  it('is refused for an entry that no scheme knows', () => {
    const wrong = [
      entry('world', 'me'),
      entry('digest', 'bob:'),
      entry('ip', '10.0.0.256'),
      entry('ip', '10.0.0.0/33'),
      entry('super', ''),
      entry(null, 'x'),
    ];
    expect(wrong.map((acl) => storedBy(acl))).toEqual(wrong.map(() => 'INVALIDACL'));
    expect([storedBy(entry('ip', '::1/64'), '3.9.3'), storedBy(entry('ip', '::1/64'))]).toEqual([
      'INVALIDACL',
      entry('ip', '::1/64'),
    ]);
  });

  it('cannot be read where an entry lacks a text and stands after one like it', () => {
    const named = entry('auth', 'any');
    const nameless = entry('auth', null);
    expect(storedBy([...named, ...nameless])).toBe('MARSHALLINGERROR');
    expect(storedBy([...nameless, ...named])).toHaveLength(2);
    expect(storedBy([...named, ...entry(null, null)])).toBe('MARSHALLINGERROR');
    expect(storedBy([...everyone, ...entry(null, null)])).toBe('INVALIDACL');
  });

  it('matches addresses by their first bits', () => {
    const cases: readonly [string, string, boolean][] = [
      ['10.1.2.3', '10.0.0.0/8', true],
      ['11.1.2.3', '10.0.0.0/8', false],
      ['10.1.2.3', '10.1.2.0/23', true],
      ['10.1.2.3', '0.0.0.0/0', true],
      ['fe80::1', 'fe80:0:0:0:0:0:0:2/126', true],
      ['10.1.2.3', '::/0', false],
    ];
    expect(cases.map(([address, range]) => isInRange(address, range))).toEqual(cases.map(([, , is]) => is));
  });

  it('hides digests from those who may not change it', () => {
    expect(withoutDigests([{ perms: 1, scheme: 'digest', id: 'bob:secret' }, ...everyone])).toEqual([
      { perms: 1, scheme: 'digest', id: 'bob:x' },
      ...everyone,
    ]);
  });
});

describe('paths', () => {
  it('are refused with the words of the real client', () => {
    expect([pathMistake('/'), pathMistake('/a/.b/...'), pathMistake('/a..b')]).toEqual([null, null, null]);
    expect(pathMistake('/a/../b')).toBe(
      'Invalid path string "/a/../b" caused by relative paths not allowed @4',
    );
    expect([pathMistake('/q/'), sequentialPathMistake('/q/')]).toEqual([
      'Path must not end with / character',
      null,
    ]);
  });
});

describe('frames', () => {
  it('are as long as those of the protocol', () => {
    const parts: readonly PartRequest[] = [{ type: 'check', path: '/a', version: 0 }, remove('/b')];
    const frames = [
      requestBytes(create('/a', { data: 'hi' })),
      requestBytes({ type: 'exists', path: '/a', watch: true }),
      requestBytes({ type: 'multi', parts }),
      requestBytes({ type: 'auth', scheme: 'digest', auth: 'user1:12345' }),
      requestBytes({ type: 'closeSession' }),
    ];
    expect(frames).toEqual([51, 15, 55, 37, 8]);
    const error = { type: 'error', error: 'OK' } as const;
    const replyFrameBytes = (reply: Reply): number => replyFrame(1, reply).length - 4;
    const replies = [
      replyFrameBytes({ zxid: 1, error: 'OK', body: { type: 'path', path: '/a' } }),
      replyFrameBytes({ zxid: 1, error: 'OK', body: { type: 'results', results: [error, error] } }),
      replyFrameBytes({ zxid: 1, error: 'NONODE', body: null }),
    ];
    expect(replies).toEqual([22, 51, 16]);
  });
});

describe('a request that a release does not know', () => {
  it('ends the connection', () => {
    const closes = (release: Release, type: 'whoAmI' | 'check' | 'create2'): boolean =>
      unimplemented(type, serviceRulesOf(release))?.closes ?? false;
    expect([closes('3.5.9', 'whoAmI'), closes('3.8.0', 'whoAmI'), closes('3.4.9', 'create2')]).toEqual([
      true,
      false,
      true,
    ]);
    expect([closes('3.8.0', 'check'), closes('3.8.5', 'check')]).toEqual([false, true]);
  });
});
