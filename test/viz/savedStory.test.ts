/** A run that is saved as a story has the digest and the verdict that the page shows, for `zablab run` and for the page. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario, ScenarioError, writeCapsule } from '../../api/index.ts';
import { bugStories, stories } from '../../scenarios/story/builtIn/stories.ts';
import { storyToLink } from '../../scenarios/story/link/storyLink.ts';
import { unlessThrown } from '../../sim/data/thrown.ts';
import { exhibitOf } from '../../viz/bugs/museum/exhibitOf.ts';
import type { OpenedRun, RunRequest, RunSummary } from '../../viz/trace/protocol.ts';
import { troubleOf } from '../../viz/trace/trouble.ts';
import { traceFile } from '../../viz/worker/exports.ts';
import { openFiles } from '../../viz/worker/openFiles.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { savedStory } from '../../viz/worker/savedStory.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { capsuleNamed } from '../search/capsules/capsules.ts';
import { isFull, oneIn } from '../support/amount.ts';
import { given } from '../support/given.ts';

const unchanged = { seed: null, settings: {}, interventions: [] };
const ofStory = (name: string): RunRequest => ({ ...unchanged, source: { kind: 'story', name } });

async function ofFile(text: string | Blob): Promise<RunRequest> {
  const { source } = (await openFiles([new File([text], 'saved')])) as OpenedRun;
  return { ...unchanged, source };
}

/** A story may expect a violation, and that of a bug expects its damage. */
function showsFailure(summary: RunSummary, breaks: readonly string[]): boolean {
  const { breach, properties, showsBug } = summary;
  const violated = properties
    .filter(({ mood, held }) => mood !== 'sometimes' && !held)
    .map(({ name }) => name);
  const isUnmet = showsBug === undefined && (troubleOf(summary)?.unmet ?? null) !== null;
  return isUnmet || breach?.isExpected === false || violated.some((name) => !breaks.includes(name));
}

function expectSavedAsShown(request: RunRequest, { summary, scenario } = runStory(request)): string {
  const saved = savedStory(request, summary);
  const { digest, verdict, account } = runScenario(resolveScenario(readStory(saved.text).scenario));
  expect(digest).toBe(summary.digest);
  // Only a longer run shows that a wait will not end. The page says so when it saves the story.
  const otherwise = account.some(({ name }) => name === 'overdue') ? 'noVerdict' : 'passed';
  expect(verdict, saved.verdict?.because?.en).toBe(
    showsFailure(summary, scenario.run.breaks) ? 'failed' : otherwise,
  );
  expect(saved).toMatchObject({ verdict: { is: verdict }, isSameRun: true });
  return saved.text;
}

const server = fc.integer({ min: 1, max: 3 });
const action = fc.oneof(
  fc
    .tuple(fc.constantFrom('kill', 'start', 'restart', 'pause', 'resume'), server)
    .map((words) => words.join(' ')),
  server.map((id) => `write ${id} /colour=red`),
  server.map((id) => `partition ${id}`),
  fc.constantFrom('heal', 'kill all'),
);
const changes = fc.record({
  seed: fc.constantFrom(null, null, '7'),
  settings: fc.constantFrom<Record<string, string>>({}, {}, { tickTime: '1000' }),
  interventions: fc.array(
    fc.tuple(fc.integer({ min: 1, max: 12 }), action).map(([seconds, text]) => `${seconds}s ${text}`),
    { maxLength: 3 },
  ),
});

it('whatever the story, and whatever the reader has done to it', async () => {
  const name = fc.constantFrom(...[...stories, ...bugStories].map((story) => given(story.name)));
  await fc.assert(
    fc.property(name, changes, (chosen, changed) => {
      const request = { ...ofStory(chosen), ...changed };
      // An action may name a server that the story does not have.
      const executed = unlessThrown(ScenarioError, () => runStory(request));
      fc.pre(executed !== null);
      expectSavedAsShown(request, executed);
    }),
    { numRuns: isFull ? 100 : 6 },
  );
});

it.each(oneIn(40, bugStories).map(({ name }) => given(name)))('%s with its fix', (name) => {
  const settings = exhibitOf(ofStory(name))?.fix.settings ?? {};
  expectSavedAsShown({ ...ofStory(name), settings });
});

it.each(oneIn(9, ['same-myid', 'zookeeper-1136', 'zookeeper-1144', 'zookeeper-4728', 'scale-down-and-up']))(
  '%s, which expects to stay without a leader, still does with another seed',
  (name) => {
    expect(expectSavedAsShown({ ...ofStory(name), seed: '7' })).toMatch(/(leader|established): none/);
  },
);

describe('a story in which the reader has killed the leader', () => {
  const request = { ...ofStory('fresh-five'), interventions: ['8s kill 3'] };

  it('passes in the terminal, and has nothing that was said of the story as it was written', async () => {
    const text = expectSavedAsShown(request);
    expect(text).not.toMatch(/^(?:expect|breaks|asks|answer|title):/m);
    const folder = folderWith({ 'saved.yaml': text });
    const { code, out } = await zablab(['run', 'saved.yaml', '--json'], { directory: folder.path });
    folder.remove();
    expect([code, JSON.parse(out)]).toMatchObject([0, { digest: runStory(request).summary.digest }]);
  });

  it('is judged by the expectations that its user adds', () => {
    const text = `${expectSavedAsShown(request)}expect: [{ leader: 3 }]\n`;
    expect(runScenario(resolveScenario(readStory(text).scenario)).verdict).toBe('failed');
  });

  it('opens as the same run that passes, as a story and as a trace, and can be changed and saved again', async () => {
    const executed = runStory(request);
    const { digest } = executed.summary;
    for (const file of [expectSavedAsShown(request), traceFile(request, executed).file])
      expect(runStory(await ofFile(file)).summary).toMatchObject({ digest, verdict: { is: 'passed' } });
    expectSavedAsShown({ ...(await ofFile(expectSavedAsShown(request))), interventions: ['9s kill 4,5'] });
  });
});

it('a capsule is saved as far as the page plays it', async () => {
  const capsule = writeCapsule(capsuleNamed('half-is-a-quorum'));
  expectSavedAsShown(await ofFile(capsule));
});

it('without its bug, a step of a failure may have no effect, and nothing objects to that', () => {
  const { scenario } = readStory(`zablab: 3
ensemble: { servers: 4, variants: [half-is-a-quorum] }
steps:
  - { at: 0s, partition: [[1, 2], [3, 4]] }
  - { at: 0s, start: all }
  - { at: 2s, write: { through: 1, path: /x, value: "1" } }
until: 5s
`);
  const source = { kind: 'file', link: storyToLink(scenario) } as const;
  const restored = { ...unchanged, source, settings: { variants: '' } };
  expect(runStory(restored).summary.verdict).toEqual({ is: 'passed', because: null });
  expect(expectSavedAsShown(restored)).toContain('optional: true');
  const asWritten = { ...scenario, ensemble: { servers: 4 } };
  const { summary } = runStory({ ...unchanged, source: { ...source, link: storyToLink(asWritten) } });
  expect(summary.verdict?.is).toBe('noVerdict');
});

it('a failing story of the user is saved as it is', async () => {
  const request = await ofFile(readFileSync('docs/examples/roll-loses-write.yaml', 'utf8'));
  expect(expectSavedAsShown(request)).not.toContain('digestSalt');
});
