/** A line has a remark only if its row says that it holds, whichever bugs are on. */
import { expect, it } from 'vitest';
import type { EnsembleConfig } from '../../model/index.ts';
import { narrateAll, tell } from '../../api/index.ts';
import { rowOf, threeServers } from './narrated.ts';

const said = (
  variants: EnsembleConfig['variants'],
  data: { kind: string; [field: string]: unknown },
  holds: readonly string[] = [],
): string =>
  [...narrateAll(threeServers({ variants }), [{ ...rowOf(data.kind, 1, data), holds }])]
    .map((line) => tell(line, 'en'))
    .join();

it('a promise that is not stored', () => {
  const row = { kind: 'ackEpochSent', leader: 3, epoch: 2, currentEpoch: 1, lastZxid: 0, zxid: 0 };
  expect(said(['forget-accepted-epoch'], row, ['stored'])).toContain('stores that on disk');
  expect(said([], row)).not.toContain('disk');
});

it('a session that any server may end', () => {
  const row = { kind: 'sessionExpired', session: '0x1', timeoutMs: 4_000, silentMs: 4_000 };
  expect(said([], row, ['leads'])).toMatch(/^Leader 1 /);
  expect(said([], row)).toMatch(/^Server 1 /);
});

it('a better vote that is not adopted', () => {
  const vote = (leader: number) => ({ leader, peerEpoch: 0, zxid: 0 });
  const row = { kind: 'voteCompared', from: 2, against: 'proposal', decidedBy: 'sid', accepted: false };
  expect(said([], { ...row, mine: vote(3), theirs: vote(2) })).toMatch(/smaller id 2 < 3$/);
  expect(said(['never-change-vote'], { ...row, mine: vote(1), theirs: vote(2) })).toMatch(
    /larger id 2 > 1, but it keeps its vote$/,
  );
});
