/** The rule of each search (`search/subjects/asking.ts`), for the servers of a command. The command's own result is judged in any case. */
import { knownBugEntry } from '../../../scenarios/run/account/knownBugRuns.ts';
import { isOwn } from '../../../scenarios/run/failure.ts';
import { playStory } from '../../../scenarios/run/play.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { harmOfBug } from '../../../search/guided/harmAfter.ts';
import { storyOfRun } from '../../../search/programs/runRecorder.ts';
import { causeWith } from '../../../search/subjects/causeOfFailure.ts';
import type { Part } from './commandRun.ts';

/** A command cannot be repeated exactly, so the recording of its requests is played with the fixes. */
export function withoutKnownBug(part: Part): Part {
  const { failure, account, recorded } = part;
  if (failure === null || isOwn(failure)) return part;
  const story = storyOfRun(recorded);
  const cause = causeWith({ story, symptoms: [failure.property], keepsSeed: true }, (fixed) =>
    playStory(resolveScenario(fixed)),
  );
  if (cause.kind !== 'known') return part;
  const violated = account.filter(({ kind, outcome }) => kind === 'property' && outcome === 'bad');
  const properties = violated.map(({ name }) => name).sort();
  const { bug } = cause;
  const entry = knownBugEntry({ bug, harm: harmOfBug(story, failure, bug), properties, run: null });
  return { ...part, failure: null, account: [...account.filter((one) => !violated.includes(one)), entry] };
}
