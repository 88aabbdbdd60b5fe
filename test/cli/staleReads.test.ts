/** `run` names a read that misses a write which was answered before it, and no other. */
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from './terminal.ts';

/** From 2 s on, 1 is cut off from its leader, or 3 has been replaced as leader. */
const cuts = {
  follower: '{ at: 2s, partition: [[1], [2, 3]] }',
  leader: '{ at: 2s, partition: [[1, 2], [3]] }\n  - { at: 2s, restart: [1, 2] }',
};

const storyOf = (cut: keyof typeof cuts, through: number, steps: string): string => `zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 1s, create: { path: /jobs, data: one, by: ann, through: ${through}, timeout: 20s } }
  - { at: 1s, create: { path: /jobs/a, by: ann } }
  - { at: 1s, read: { path: /jobs, through: ${through}, session: kept } }
  - { at: 1.5s, create: { path: /lock, ephemeral: true, by: bob, through: 2, timeout: 20s } }
  - ${cuts[cut]}
${steps.replaceAll(/^/gm, '  - ')}
until: 6s
`;

const folder = folderWith({
  'kinds.yaml': storyOf(
    'follower',
    1,
    `{ at: 3s, set: { path: /jobs, data: two, by: bob } }
{ at: 3s, create: { path: /jobs/b, by: bob } }
{ at: 3s, closeSession: { by: bob } }
{ at: 4s, read: { path: /jobs, through: 1, session: kept } }
{ at: 4.1s, children: { path: /jobs, by: ann } }
{ at: 4.2s, exists: { path: /jobs/b, by: ann } }
{ at: 4.3s, exists: { path: /lock, by: ann } }
{ at: 4.4s, get: { path: /jobs/a, by: ann } }
{ at: 4.5s, get: { path: /jobs, by: eve, through: 2 } }`,
  ),
  'sync.yaml': storyOf(
    'leader',
    3,
    `{ at: 4s, delete: { path: /jobs/a, by: eve, through: 2 } }
{ at: 5s, children: { path: /jobs, sync: true, by: ann } }`,
  ),
  'earlySync.yaml': storyOf(
    'leader',
    3,
    `{ at: 3s, get: { path: /jobs, sync: true, by: ann } }
{ at: 4s, set: { path: /jobs, data: two, by: eve, through: 2 } }
{ at: 5s, get: { path: /jobs, by: ann } }`,
  ),
  // The read is asked before the write is answered, and its reply comes long after that.
  'concurrent.yaml': storyOf(
    'follower',
    1,
    `{ at: 2.5s, pause: 1, for: 2s }
{ at: 3s, set: { path: /jobs, data: two, by: bob } }
{ at: 3.001s, get: { path: /jobs, by: ann } }`,
  ),
});
afterAll(() => folder.remove());

const run = (...argv: readonly string[]) => zablab(['run', ...argv], { directory: folder.path });

interface Entry {
  readonly verb: string;
  readonly path: string;
  readonly afterSync: boolean;
  readonly found: object;
  readonly missed: { readonly type: string; readonly path: string };
}

async function staleIn(file: string): Promise<readonly Entry[]> {
  const { code, out } = await run(file, '--json');
  expect(code).toBe(0);
  return (JSON.parse(out) as { readonly staleReads: readonly Entry[] }).staleReads;
}

it('lists each kind of read at a follower that is cut off, with the write that it has missed', async () => {
  const reads = await staleIn('kinds.yaml');
  expect(reads.map(({ verb, path, found, missed }) => [verb, path, found, missed.type, missed.path])).toEqual(
    [
      ['read', '/jobs', { kind: 'data', data: 'one', version: null }, 'set', '/jobs'],
      ['children', '/jobs', { kind: 'children', children: ['a'] }, 'create', '/jobs/b'],
      ['exists', '/jobs/b', { kind: 'absent' }, 'create', '/jobs/b'],
      ['exists', '/lock', { kind: 'exists', version: 0 }, 'closeSession', '/lock'],
    ],
  );
  expect(reads[1]).toMatchObject({
    client: 'ann',
    server: 1,
    askedMs: 4_100,
    missed: { client: 'bob', server: 2 },
  });
});

it('says in the summary what an old leader has answered after sync, and that this is allowed', async () => {
  const text = (await run('sync.yaml')).out.replaceAll(/\s+/g, ' ');
  expect(text).toMatch(
    /stale reads ann asked server 3 at 5\.000 s, after sync, and got the children \[a\] of \/jobs\. Server 2 had answered eve at 4\.0\d\d s: delete \/jobs\/a\. ZooKeeper allows this/,
  );
  expect((await run('sync.yaml', '--lang', 'zh-CN')).out).toContain('读到旧数据');
});

it('does not count a sync that came before the write', async () => {
  expect(await staleIn('earlySync.yaml')).toMatchObject([{ askedMs: 5_000, afterSync: false }]);
});

it('does not name a read that was concurrent with the write', async () => {
  expect(await staleIn('concurrent.yaml')).toEqual([]);
  const { out } = await run('concurrent.yaml');
  expect(out).toMatch(/4\.50\d s {2}ann hears from server 1: get \/jobs: "one"/);
  expect(out).not.toContain('stale reads');
});
