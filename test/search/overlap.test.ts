/** A search for split brain says when two leaders overlapped, and what the clients of a variation saw. */
import { expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { mergeOverlaps, overlapsOf, type RunOverlaps } from '../../search/overlap/tally.ts';
import { withOverlaps } from '../../search/overlap/withOverlaps.ts';
import { storySubject } from '../../search/subjects/stories.ts';

/** 3 leads, and is cut off at 20 s. The others notice at once, since they are restarted. */
const CUT = '{ at: 20s, partition: [[1, 2], [3]] }, { at: 20s, restart: [1, 2] }';

function searchOf(steps: string, ensemble = 'servers: 3', seed = '1') {
  const story = readStory(
    `{ zablab: 3, seed: "${seed}", ensemble: { ${ensemble} }, steps: [{ at: 0s, start: all }, ${steps}], until: 35s }`,
  ).scenario;
  const plain = storySubject(story);
  return { story, plain, subject: withOverlaps(plain), drawn: { story, kept: story.steps.length } };
}

it('finds stale reads, two holders and an unanswered write at a leader that is cut off for long', async () => {
  const { story, plain, subject, drawn } = searchOf(CUT);
  const { overlap, digest, events, failure } = await subject.play(drawn);
  const [rivals] = runScenario(resolveScenario(story)).rivalLeaders;
  expect(overlap?.longestUs.serving).toBe(Number(rivals?.untilUs) - Number(rivals?.fromUs));
  expect(overlap?.longestUs.leading).toBeGreaterThan(Number(overlap?.longestUs.established));
  expect(overlap).toMatchObject({
    splitBrain: 'none',
    variation: { seen: ['staleRead', 'staleAfterSync', 'twoHolders', 'unansweredWrite'] },
  });
  expect(await plain.play(drawn)).toMatchObject({ digest, events, failure });
});

it('sees two holders in 3.4, where a write at the old leader holds up the pings of all its clients', async () => {
  const firewall = [1, 2].map((id) => `{ at: 20s, cut: [${id}, 3], port: quorum }`).join();
  const { subject, drawn } = searchOf(
    `${firewall}, { at: 20s, restart: [1, 2] }`,
    'servers: 3, release: 3.4.12',
  );
  expect((await subject.play(drawn)).overlap?.variation?.seen).toEqual([
    'staleRead',
    'staleAfterSync',
    'twoHolders',
    'unansweredWrite',
  ]);
});

it('counts a pause of the leader in a guided run, and tries what clients see', async () => {
  const { story } = searchOf(
    '{ at: 10s, pause: leader, for: 15s }',
    'servers: 3, tickTime: 1000, forceSync: false',
  );
  const subject = withOverlaps(storySubject(story, { find: 'split-brain', verbs: ['reset'] }));
  // Each sixteenth guided run is repeated with clients, if its overlap leaves time for them.
  const outcomes = [];
  for (const run of [32, 48, 64, 80]) outcomes.push(await subject.play(subject.draw(`1/${run}`)));
  const { guided, overlap } = outcomes.find((outcome) => outcome.overlap?.variation) ?? {};
  expect(guided?.runs).toBe(1);
  expect(overlap?.tickTime).toBe(1_000);
  expect(overlap?.longestUs.established).toBeGreaterThan(9_000_000);
  expect(overlap?.variation?.tried).toContain('staleRead');
});

it('keeps the steps of a branch that come after its overlap', async () => {
  const { subject, drawn } = searchOf('{ at: 10s, pause: 3, for: 12s }, { at: 34s, restart: 1 }');
  expect((await subject.play({ ...drawn, branchOf: '1/0' })).overlap?.variation?.tried).toContain(
    'staleRead',
  );
});

it('does not count a read as tried while it waits at a paused leader', async () => {
  const { subject, drawn } = searchOf('{ at: 30s, pause: 3 }, { at: 30s, restart: [1, 2] }');
  expect((await subject.play(drawn)).overlap?.variation?.tried).toEqual(['twoHolders']);
});

it('sees no second holder if the old leader steps down before a session can end', async () => {
  const { subject, drawn } = searchOf(CUT, 'servers: 3, syncLimit: 2');
  const variation = (await subject.play(drawn)).overlap?.variation;
  expect(variation?.tried).toContain('twoHolders');
  expect(variation?.seen).toEqual(['staleRead', 'staleAfterSync', 'unansweredWrite']);
});

it('tells a paused leader from one that serves; its holder is disconnected, and no holder', async () => {
  const { subject, drawn } = searchOf('{ at: 20s, pause: 3, for: 10s }, { at: 20s, restart: [1, 2] }');
  const { overlap } = await subject.play(drawn);
  expect(overlap?.longestUs.established).toBeGreaterThan(9_000_000);
  expect(overlap?.longestUs.serving ?? 0).toBeLessThan(2_000_000);
  expect(overlap?.variation?.tried).toContain('twoHolders');
  expect(overlap?.variation?.seen).not.toContain('twoHolders');
});

it('changes the members only of an ensemble that allows it', async () => {
  const seenIn = async (ensemble: string) => {
    const { subject, drawn } = searchOf(CUT, ensemble, '1/20');
    return (await subject.play(drawn)).overlap?.variation?.seen;
  };
  expect(await seenIn('servers: 3, reconfigEnabled: true')).toContain('oldMembers');
  expect(await seenIn('servers: 3')).not.toContain('oldMembers');
});

it('plays no variation of a run with one leader at a time', async () => {
  const { subject, drawn } = searchOf('{ at: 20s, restart: 3 }');
  expect((await subject.play(drawn)).overlap).toEqual({ splitBrain: 'none', longestUs: {} });
});

it('fails with the story of the variation if only that violates a property', async () => {
  const { plain, subject, drawn } = searchOf(CUT, 'servers: 3, variants: [ZOOKEEPER-1412]');
  expect((await plain.play(drawn)).failure).toBeNull();
  const { failure, failed = drawn, overlap } = await subject.play(drawn);
  expect([failure?.property, overlap?.splitBrain]).toEqual(['answers are current', 'none']);
  expect((await subject.exhibit(failed, 'answers are current'))?.failure).toEqual(failure);
});

it('sums up runs in any order: the longest overlap, and the first run of each sighting', () => {
  const runOf = (index: number, leading: number): RunOverlaps => ({
    index,
    splitBrain: index === 9 ? 'unknown' : 'none',
    longestUs: { leading },
    tickTime: 100 * index,
    variation: { events: 1, tried: ['staleRead'], seen: index > 2 ? ['staleRead'] : [] },
  });
  const runs = [runOf(2, 5), runOf(4, 7), runOf(9, 7)];
  const tally = overlapsOf(10, runs);
  expect(mergeOverlaps(overlapsOf(6, runs.slice(1).toReversed()), overlapsOf(4, runs.slice(0, 1)))).toEqual(
    tally,
  );
  expect(tally).toMatchObject({
    withoutSplitBrain: 9,
    overlaps: {
      leading: { runs: 3, run: 4, longestUs: 7, tickTime: 400 },
      established: { runs: 0, run: null, tickTime: null },
    },
    clients: { staleRead: { runs: 2, tried: 3, run: 4 }, twoHolders: { runs: 0, tried: 0 } },
  });
});
