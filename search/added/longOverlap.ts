/** Faults after which two leaders overlap for long: the old one notices late that it is alone, and the others notice early. */
import type { ProcessId } from '../../sim/index.ts';
import type { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredAction, AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { ms } from '../fuzz/disturbances/context.ts';
import { type AddedFault, endingIn, type Timeline } from './faults.ts';
import { verbNames } from '../../scenarios/story/verbs/all.ts';

/** Of the runs; the others get any faults. */
const PERCENT = 50;

/** @returns Null if this run gets other faults, or if the story does not allow these. */
export function drawLongOverlap(
  timeline: Timeline & { readonly leader: ProcessId | undefined },
  choices: RandomChoices,
): readonly AddedFault[] | null {
  if (!choices.chance(PERCENT)) return null;
  const { ids, leader, endMs, timeoutsMs } = timeline;
  const [syncMs = 0] = timeoutsMs;
  const atMs = endMs - 1 - choices.below(Math.ceil(syncMs / 4));
  const lastingMs = Math.ceil((syncMs * choices.between(130, 250)) / 100);
  const laterMs = atMs + 1 + choices.below(Math.ceil(syncMs / choices.pick([50, 50, 2])));
  // Only the run knows who leads, so the story must allow the fault for each server.
  const steps = (fromMs: number, meant: AuthoredAction, ofAny: AuthoredAction): readonly AuthoredStep[] =>
    endingIn(timeline, ofAny, fromMs, lastingMs).map((allowed) => ({ at: ms(fromMs), ...allowed, ...meant }));
  const running = ids.filter((id) => endingIn(timeline, { pause: id }, atMs, lastingMs).length > 0);
  const partition = steps(atMs, { partition: [['leader']] }, { partition: [ids] });
  // Old releases elect seconds later if the election port of a server is silent, and then the overlap is short.
  const firewall = ids.flatMap((id) => {
    if (leader === undefined || id === leader) return [];
    const cut: AuthoredAction = { cut: [leader, id], port: 'quorum' };
    return steps(atMs, cut, cut);
  });
  const pause = steps(atMs, { pause: 'leader' }, { pause: running });
  const allowed = [partition, partition, firewall, firewall, pause].filter(({ length }) => length > 0);
  if (allowed.length === 0 || running.length < 2) return null;
  const alone = choices.pick(allowed);
  // A follower that starts again does not wait for the timeout of its leader.
  const early =
    running.length === ids.length ? steps(laterMs, { restart: 'the rest' }, { restart: running }) : [];
  return [{ steps: [...alone, ...early], atMs, untilMs: atMs + lastingMs + 1 }];
}

/** A fault of a disk makes no two leaders overlap. */
export const overlapVerbs = verbNames.filter((verb) => !verb.endsWith('Disk'));
