/** Whether a fault must hit a moment. It takes two to twelve replays, where a window takes some fifty. */
import { counterOf, type Zxid, zxidAsPair } from '../../model/index.ts';
import { UNWATCHED } from '../../scenarios/run/checkingOnly.ts';
import type { Answer } from '../../scenarios/run/experiment.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { AuthoredWhen } from '../../scenarios/story/authored/authoredStep.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { readOccurrence } from '../../scenarios/story/syntax/occurrence.ts';
import { EVENTS_MAX } from '../damage/mistake.ts';
import { observeRun } from '../shrink/observedRun.ts';
import type { Drawn } from '../subject.ts';
import { movableFaults, type Window } from './windows.ts';

export interface Timing extends Pick<Window, 'step' | 'atUs' | 'event'> {
  /** Neither this much earlier nor this much later does the fault do the harm. `any`: it does, seconds away. */
  readonly withinUs: number | 'any' | 'unknown';
  /** The event that the fault follows at once, if any. */
  readonly when: AuthoredWhen | null;
  /** That event is about the only `reconfig` of the story. */
  readonly isOfReconfig: boolean;
}

/** No multiples of a tick, after which the same race may come again. */
const [NEAR_US, FAR_US] = [1_700_000, 4_300_000];
const DISTANCES_US = [...[1, 2, 4, 10, 20, 40, 100, 200, 400, 1_000].map((ms) => ms * 1_000), NEAR_US];
const SIGNS = [1, -1];

export function* timingsOf(drawn: Drawn, harm: HarmName): Generator<Timing> {
  // A fault at another time often leaves the servers in a loop, which is not worth waiting for.
  const budgetOf = () => ({ events: EVENTS_MAX, ofOneReplay: EVENTS_MAX / 10 });
  for (const { step, atUs, event, answerAt } of movableFaults(drawn, harm, budgetOf)) {
    const known = new Map<number, Answer>();
    const withinUs = distanceOf((byUs) => {
      const answer = known.get(byUs) ?? (atUs + byUs < 0 ? 'gone' : answerAt(atUs + byUs));
      known.set(byUs, answer);
      return answer;
    });
    const when = event?.atUs === atUs ? readOccurrence(event.text) : null;
    const isOfReconfig = when !== null && isReconfig(drawn.story, when, atUs);
    yield { step, atUs, event, withinUs, when, isOfReconfig };
  }
}

function distanceOf(movedBy: (us: number) => Answer): Timing['withinUs'] {
  let left = DISTANCES_US;
  for (const sign of SIGNS) {
    if (movedBy(sign * NEAR_US) !== 'remains') continue;
    if (movedBy(sign * FAR_US) === 'remains') return 'any';
    left = [FAR_US];
  }
  while (left.length > 1) {
    const half = Math.ceil(left.length / 2);
    const harms = SIGNS.some((sign) => movedBy(sign * (left[half - 1] ?? 0)) === 'remains');
    left = harms ? left.slice(half) : left.slice(0, half);
  }
  const [us = 0] = left;
  return SIGNS.every((sign) => movedBy(sign * us) === 'gone') ? us : 'unknown';
}

function isReconfig(story: Scenario, { zxid, version = zxid }: AuthoredWhen, atUs: number): boolean {
  if (version === undefined || story.steps.filter((step) => 'reconfig' in step).length !== 1) return false;
  return observeRun(story, '', atUs + 1, UNWATCHED).seen.some(({ kind, data }) => {
    const written = kind === 'configurationWritten' ? (data as { version: Zxid }).version : 0;
    return counterOf(written) > 0 && zxidAsPair(written) === version;
  });
}
