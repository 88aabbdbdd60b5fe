/** Captions and headlines count servers as the run does, also with bugs and with differing members. */
import { expect, it } from 'vitest';
import { storyToLink } from '../../../scenarios/story/link/storyLink.ts';
import { captionOf } from '../../../viz/picture/caption/captionOf.ts';
import { motionsIn } from '../../../viz/state/motionsShown.ts';
import { verdictAnnouncement } from '../../../viz/tables/why/announcements.ts';
import { rowAt } from '../../../viz/trace/rows.ts';
import { SERVER_MARK } from '../../../viz/words/serverNames.ts';
import { runStory } from '../../../viz/worker/runStory.ts';
import { layersOf, replayOfLongRun, speeches } from '../../viz/motionFaults.ts';
import { readStory } from '../../../scenarios/run/written/readStory.ts';

const { en } = speeches;

/** Each step, with its headline. */
function allSteps(ensemble: string, steps: string): string {
  const { scenario } = readStory(
    `zablab: 3\nensemble: ${ensemble}\nsteps: [{ at: 0s, start: all }, ${steps}]\nuntil: 20s`,
  );
  const source = { kind: 'file', link: storyToLink(scenario) } as const;
  const replay = replayOfLongRun(runStory({ source, seed: null, settings: {}, interventions: [] }));
  const layers = layersOf(replay);
  const texts = motionsIn(replay, layers, null, []).flatMap((motion) => {
    const [{ action, outcome }, i] = [captionOf(motion, replay.summary, en, layers), motion.to];
    const shown = { replay, i, row: rowAt(replay.store, i), state: replay.store.stateAfter(i) };
    return [...action, ...outcome, verdictAnnouncement(shown, en)];
  });
  return texts.join('\n').replaceAll(SERVER_MARK, '').replaceAll('\u00a0', ' ');
}

it.each([
  [
    '{ servers: 5, observers: [4, 5], variants: [observers-count] }',
    '{ at: 3s, partition: [[1, 2], [3, 4, 5]] }',
    '3 also acts as leader, but cannot commit',
    'Split brain',
  ],
  [
    '{ servers: 3, reconfigEnabled: true }',
    '{ at: 3s, reconfig: { remove: [3] } }',
    'leads without an election',
    'Elected by none',
  ],
  [
    '{ servers: 5, variants: [half-is-a-quorum] }',
    '{ at: 9s, kill: 1 }',
    'Elected by 2 and 5 in round 1 (3 of 5 make a quorum)',
    '2 of 5 make a quorum',
  ],
  [
    '{ servers: 2, variants: [commit-out-of-order] }\ndisk: { sync: 10ms }',
    '{ at: 1s, create: { path: /x } }, { at: 2s, set: { path: /x, data: b } }, { at: 2.005s, set: { path: /x, data: c } }',
    'it counts',
    'c": acknowledged by',
  ],
  [
    '{ servers: 3, spare: [4] }',
    '{ at: 0s, kill: [2, 3] }, { at: 4s, start: 4 }',
    '1 of the 2 votes',
    'of the 3 votes',
  ],
  [
    '{ servers: [{ id: 1, members: [1, 2, 3] }, { id: 2, members: [1, 2, 3] }, 3, 4, 5] }',
    '{ at: 0s, partition: [[1, 2], [3, 4, 5]] }, { at: 9s, write: { path: /x, value: b, through: 4 } }',
    '(3 of 5)',
    'only 1 of 3',
  ],
  [
    '{ servers: 3 }',
    '{ at: 2s, partition: [[3], [1, 2]] }, { at: 18s, partition: [[3, 1], [2]] }',
    '1 and 3: 2 of 3',
    '1, 2 and 3: 3 of 3',
  ],
])('with %s and %s, the page says "%s", not "%s"', (ensemble, steps, right, wrong) => {
  const text = allSteps(ensemble, steps);
  expect(text).toContain(right);
  expect(text).not.toContain(wrong);
});
