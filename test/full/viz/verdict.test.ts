/**
 * The headline at every key moment of every built-in story: who leads, who follows, and whether writes can be committed. It is compared with
 * the rows of the trace, which are read here without the code of the page.
 */
import { describe, expect, it } from 'vitest';
import { subjectOf } from '../../../viz/picture/subject.ts';
import { clusterInEnglish } from '../../../viz/words/picture.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import type { Replay } from '../../../viz/trace/replay.ts';
import { known, rowAt } from '../../../viz/trace/rows.ts';
import { timeAt } from '../../../viz/trace/columns.ts';
import { type LeaderStatus, verdictOf } from '../../../viz/picture/verdict.ts';
import type { Words } from '../../../viz/words/words.ts';
import { loadSpeech } from '../../../viz/words/speech.ts';
import { replayOfStory } from '../../../tools/generate/gallery/replays.ts';

const english = (await loadSpeech('en', true)).words;
const chinese = (await loadSpeech('zh-CN', true)).words;

function verdictAt(replay: Replay, i: number, words: Words): LeaderStatus {
  return verdictOf({ replay, i, state: replay.store.stateAfter(i) }, words);
}

interface Role {
  isPaused: boolean;
  follows: number | null;
  isEstablished: boolean;
  /** Of a follower: it has acknowledged NEWLEADER. */
  isSynchronized: boolean;
}

const noRole = { follows: null, isEstablished: false, isSynchronized: false } as const;

/** What the rows say about the leaders after each row. */
class Rows {
  private readonly roles = new Map<number, Role>();
  private readonly connections = new Map<string, number>();
  private readonly cuts = new Set<string>();
  /** By server: the voters of its active configuration, and of a pending one. */
  readonly lists = new Map<number, readonly (readonly number[])[]>();

  read(traceRow: ReturnType<typeof rowAt>): void {
    const row = known(traceRow);
    const role = this.roles.get(row.node);
    switch (row.kind) {
      case 'start':
        this.roles.set(row.node, { ...noRole, isPaused: false });
        return;
      case 'kill':
      case 'powerOff':
      case 'exit':
        this.roles.delete(row.node);
        return;
      case 'configurationLoaded':
      case 'configurationSeen':
      case 'configurationActivated':
        this.lists.set(
          row.node,
          [row.data.active, row.data.pending].flatMap((one) => (one === null ? [] : [one.quorum.voters])),
        );
        return;
      case 'linkCut':
        this.cuts.add(`${row.data.from}>${row.data.to}`);
        return;
      case 'linkHeal':
        this.cuts.delete(`${row.data.from}>${row.data.to}`);
        return;
      default:
    }
    if (role === undefined) return;
    if (row.kind === 'pause' || row.kind === 'resume') role.isPaused = row.kind === 'pause';
    // The thread of a leader that hangs in a story is the one that proposes.
    if (traceRow.kind === 'hang' && role.isEstablished)
      role.isPaused = !(traceRow.data as { isOver: boolean }).isOver;
    if (row.kind === 'newLeaderAckSent') role.isSynchronized = true;
    if (row.kind === 'learnerRegistered' || row.kind === 'learnerDropped') {
      const key = `${row.node}>${row.data.learner}`;
      const change = row.kind === 'learnerRegistered' ? 1 : -1;
      this.connections.set(key, Math.max(0, (this.connections.get(key) ?? 0) + change));
    }
    if (row.kind === 'leaderEstablished') role.isEstablished = true;
    if (row.kind === 'steppedDown' || row.kind === 'leaderLost') Object.assign(role, noRole);
    if (row.kind === 'stateChanged') Object.assign(role, { ...noRole, follows: row.data.leader });
  }

  /** Established leaders, each with the servers that would acknowledge a write. */
  leaders(): ReadonlyMap<number, readonly number[]> {
    const established = [...this.roles].filter(([, { isEstablished }]) => isEstablished);
    return new Map(established.map(([id, role]) => [id, role.isPaused ? [] : this.acknowledging(id)]));
  }

  private acknowledging(leader: number): readonly number[] {
    const others = [...this.roles].filter(
      ([id, { isPaused, follows, isSynchronized }]) =>
        id !== leader &&
        follows === leader &&
        !isPaused &&
        isSynchronized &&
        this.connections.get(`${leader}>${id}`) !== 0 &&
        !this.cuts.has(`${leader}>${id}`) &&
        !this.cuts.has(`${id}>${leader}`),
    );
    return [leader, ...others.map(([id]) => id)].sort((a, b) => a - b);
  }
}

const ensembleText = (leader: number, servers: readonly number[]): string =>
  `${leader} with ${servers.filter((id) => id !== leader).join(' ')}`;

/** @returns Each leader that can commit writes, with its followers, as the text of the headline has it. */
function readVerdict({ headline, because }: LeaderStatus): string {
  const numbers = (text = ''): readonly number[] => text.match(/\d+/g)?.map(Number) ?? [];
  const [, leader] = /^Server (\d+) leads epoch \d+$/.exec(headline) ?? [];
  if (leader !== undefined) {
    const [, followers] =
      /^Followed by ([^.]*)\. It has enough voters/.exec(because) ??
      /(?:It can count on|\d counts) ([^.]*)/.exec(because) ??
      [];
    return ensembleText(Number(leader), numbers(followers));
  }
  const parts = because.match(/\d+ counts [^.]* as a quorum/g) ?? [];
  return parts
    .map(numbers)
    .map(([id = 0, ...servers]) => ensembleText(id, servers))
    .join('; ');
}

/** Stories in which a majority of followers does not decide whether a write is committed: weights, groups, disks, a firewall or held messages do. */
const NOT_BY_MAJORITY = [
  'weights',
  'groups',
  'slow-fsync',
  'dropped-connections',
  'late-voter-delays-election',
];

describe.each(stories.map(({ name }) => name))('in %s', (name) => {
  const replay = replayOfStory(name);
  const { cast } = replay.summary;
  const keys = new Set([...replay.keys.map(({ row }) => row), replay.lastRow]);
  const usual = cast.servers.filter(({ isObserver }) => !isObserver).map(({ id }) => id);
  const isQuorum = (servers: readonly number[], voters: readonly number[]): boolean => {
    const count = servers.filter((id) => voters.includes(id)).length;
    return name === 'half-is-a-quorum' ? 2 * count >= voters.length : 2 * count > voters.length;
  };

  it('the headline names the leader and its followers, and says whether writes can be committed', () => {
    if (cast.isStandalone || NOT_BY_MAJORITY.includes(name)) return;
    const rows = new Rows();
    const fromRows: string[] = [];
    const fromPage: string[] = [];
    for (let i = 0; i <= replay.lastRow; i++) {
      rows.read(rowAt(replay.store, i));
      if (!keys.has(i)) continue;
      const committing = [...rows.leaders()].filter(([id, servers]) =>
        (rows.lists.get(id) ?? [usual]).every((voters) => isQuorum(servers, voters)),
      );
      fromRows.push(`${i}: ${committing.map(([id, servers]) => ensembleText(id, servers)).join('; ')}`);
      fromPage.push(`${i}: ${readVerdict(verdictAt(replay, i, english))}`);
    }
    expect(fromPage).toEqual(fromRows);
  });

  it('whenever a server commits, the headline says that writes can be committed', () => {
    const denied: number[] = [];
    for (let i = 1; i <= replay.lastRow; i++) {
      const row = known(rowAt(replay.store, i));
      if (row.kind !== 'committed') continue;
      // An ACK may still arrive when its sender is down.
      const { servers } = replay.store.stateAfter(i);
      const areUp = row.data.voters.every((id) => servers.some((server) => server.id === id && server.isUp));
      if (areUp && !verdictAt(replay, i, english).canCommit) denied.push(i);
    }
    expect(denied).toEqual([]);
  });

  it('during an outage, and only then, the headline says that no write can be committed', () => {
    const { outages } = replay.summary;
    const isOver = (untilUs: number | null, us: number): boolean => untilUs !== null && us >= untilUs;
    const wrong = [...keys].filter((i) => {
      const us = timeAt(replay.columns, i);
      // Within the instant in which an outage begins or ends, either is right; before the first one no quorum has run.
      if (outages.some(({ fromUs, untilUs }) => us === fromUs || us === untilUs)) return false;
      if (us < (outages[0]?.fromUs ?? 0)) return false;
      const isOutage = outages.some(({ fromUs, untilUs }) => us > fromUs && !isOver(untilUs, us));
      return verdictAt(replay, i, english).canCommit === isOutage;
    });
    expect(wrong).toEqual([]);
  });

  it('has a complete text in both languages', () => {
    for (const words of [english, chinese])
      for (const i of keys) {
        const { headline, because } = verdictAt(replay, i, words);
        // Only "no leader" can be without a known reason.
        const mayLackReason = [words.noLeader, words.ledLast].includes(headline);
        for (const text of mayLackReason ? [headline] : [headline, because]) expect(text.trim()).not.toBe('');
        expect(headline + because).not.toMatch(/undefined|null|NaN|\[object/);
      }
  });
});

it('a leader on the smaller side of a partition leads, but cannot commit writes', () => {
  const replay = replayOfStory('split-brain');
  const texts = replay.keys.map(({ row }) => verdictAt(replay, row, english).headline);
  expect(texts.filter((text, index) => text.includes('leads') && text !== texts[index - 1])).toEqual([
    'Server 5 leads epoch 1',
    'Server 5 leads epoch 1 but cannot commit new writes',
    'Server 4 leads epoch 2',
  ]);
});

it('if half of the voters count as a quorum, two leaders commit different writes, and the headline says so', () => {
  const replay = replayOfStory('half-is-a-quorum', {}, ['3s write 2 /x=a', '3s write 4 /x=b']);
  const { headline, because } = verdictAt(replay, replay.lastRow, english);
  expect(headline).toBe('Split brain: 2 and 4 both lead');
  expect(because).toBe('2 counts 2 and 1 as a quorum. 4 counts 4 and 3 as a quorum.');
});

it('while a write waits for slow disks, the headline says so, as the band of outages does', () => {
  const replay = replayOfStory('one-write', { until: '20s' }, [
    '2s slowDisk 1,2 8s operations sync',
    '3s write 3 /x=1',
  ]);
  const { outages } = replay.summary;
  const waiting = outages.findLast(({ cause }) => cause.kind === 'writesWait');
  const rows = replay.keys
    .map(({ row }) => row)
    .filter((row) => row > (waiting?.row ?? Number.POSITIVE_INFINITY));
  const { headline, because, canCommit } = verdictAt(replay, rows[0] ?? 0, english);
  expect([headline, because, canCommit]).toEqual([
    'Server 3 leads epoch 1 but cannot commit new writes',
    'It reaches a quorum, but no write can succeed at this moment.',
    false,
  ]);
  expect(verdictAt(replay, replay.lastRow, english).canCommit).toBe(true);
});

it('says how many servers must be started if too few are left', () => {
  const replay = replayOfStory('fresh-five', {}, ['9s kill 3,4,5']);
  expect(verdictAt(replay, replay.lastRow, english).because).toBe(
    'Too few voters are running: 3 of 5 make a quorum.',
  );
});

it('a candidate keeps the vote of a server that has decided for it', () => {
  const replay = replayOfStory('one-write', {}, ['2s kill 3', '2.1s pause 2 for 1s']);
  const decided = replay.keys.find(
    ({ row }) => timeAt(replay.columns, row) > 2_100_000 && rowAt(replay.store, row).kind === 'stateChanged',
  );
  expect(verdictAt(replay, decided?.row ?? 0, english).because).toMatch(
    /^Server 2 has the 2 votes for a quorum/,
  );
});

it('the headline about data names no value that was deleted', () => {
  const about = (...interventions: string[]) => {
    const replay = replayOfStory('one-write', {}, interventions);
    return subjectOf('data', { replay, i: replay.lastRow, state: replay.summary.last }, clusterInEnglish);
  };
  expect([about(), about('4s delete /x')]).toEqual([['/x = 1 is saved on all servers'], []]);
});
