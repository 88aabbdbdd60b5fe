/** The votes that the page shows are those of the model. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isSameVote, type Server } from '../../model/index.ts';
import { beginRun, resolveScenario, storyNamed } from '../../api/index.ts';
import { serverAt } from '../../scenarios/run/serverFacts.ts';
import { Trace } from '../../sim/index.ts';
import { known, rowAt } from '../../viz/trace/rows.ts';
import { votesView } from '../../viz/tables/votes/votesView.ts';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { oneIn } from '../support/amount.ts';

const names = [
  'fresh-five',
  'late-better-id',
  'weights',
  'observers',
  'split-brain',
  'epoch-over-log',
  'two-of-five',
];

/** What a server that looks knows of the election. */
function electionOf(server: Readonly<Server> | null): object | null {
  if (server?.role.kind !== 'looking' || server.role.election === null) return null;
  const { recvset, outOfElection, finalizing } = server.role.election;
  return {
    round: server.logicalClock,
    leader: server.proposal?.leader ?? null,
    recvset: recvset.map(({ sid, vote }) => [sid, vote.leader, isSameVote(vote, server.proposal)]),
    outside: outOfElection.map(({ sid, vote, round, state }) => [sid, vote.leader, round, state]),
    isFinalizing: finalizing !== null,
  };
}

describe.each(oneIn(5, names))('%s', (name) => {
  const replay = replayOfStory(name);
  const viewAt = (i: number, selected: number | null = null) =>
    votesView(replay.store.stateAfter(i), selected);

  it('shows the votes, recvset and outofelection of every server that looks', () => {
    const story = storyNamed(name);
    if (story === undefined) throw new Error(`no story ${name}`);
    const scenario = resolveScenario(story);
    const run = beginRun(scenario);
    const trace = new Trace();
    run.world.trace = trace;
    let compared = 0;
    while (run.step(scenario.run.untilUs)) {
      if (trace.length === 0) continue;
      const { rows } = viewAt(trace.length - 1);
      for (const row of rows) {
        const actual = electionOf(serverAt(run.world.states(), row.id));
        if (actual === null) continue;
        compared++;
        const shown = {
          round: row.round,
          leader: row.vote?.leader ?? null,
          recvset: row.heard.map(({ from, leader, agrees }) => [from, leader, agrees]),
          outside: row.outside.map(({ from, vote, round, state }) => [from, vote.leader, round, state]),
          isFinalizing: row.waitsFor?.for === 'better',
        };
        // An observer's own view of the best vote is not a ballot.
        const cast = row.isObserver ? { ...actual, leader: null } : actual;
        expect(shown, `server ${row.id} after row ${trace.length - 1}`).toEqual(cast);
      }
    }
    expect(compared).toBeGreaterThan(10);
  });

  it('shows the last comparison at or before any row, of the selected server if there is one', () => {
    const last = new Map<number, number>();
    for (let i = 0; i <= replay.lastRow; i++) {
      const row = known(rowAt(replay.store, i));
      if (row.kind === 'voteCompared' && row.data.from !== row.node) last.set(row.node, i);
      if (i % 13 !== 0) continue;
      expect(viewAt(i).comparison?.row ?? -1).toBe(Math.max(-1, ...last.values()));
      for (const { id } of replay.summary.cast.servers)
        expect(viewAt(i, id).comparison?.row ?? null).toBe(last.get(id) ?? null);
    }
  });

  const seen = Array.from({ length: replay.lastRow + 1 }, (_, i) => viewAt(i));

  it('gives the same view at a row, however one has come there', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(replay.lastRow), { minLength: 1, maxLength: 6 }), (path) => {
        for (const i of path) viewAt(i);
        expect(viewAt(path.at(-1) ?? 0)).toEqual(seen[path.at(-1) ?? 0]);
      }),
      { numRuns: 25 },
    );
  });
  it('never counts more voters than there are, nor a quorum with fewer than it takes', () => {
    for (let i = 0; i <= replay.lastRow; i += 11)
      for (const { tally } of viewAt(i).rows) {
        if (tally === null) continue;
        expect(tally.count).toBeLessThanOrEqual(tally.total);
        expect(tally.isQuorum).toBe(tally.count >= tally.needed);
        for (const { weight, total } of tally.groups) expect(weight).toBeLessThanOrEqual(total);
      }
  });
});
