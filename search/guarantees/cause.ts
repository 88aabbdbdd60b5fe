/** What is behind a broken guarantee: a bug, a key of the user's file, a step of the procedure, or ZooKeeper's design. Each remedy was replayed. */
import { hasBug, LAST_CHECKED, nextFixing } from '../../model/bugs/affected.ts';
import { fileKeyOf, fileValueOf } from '../../model/configuration/zooCfg/index.ts';
import { releaseMeant } from '../../model/index.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import type { AuthoredStep } from '../../scenarios/story/authored/authoredStep.ts';
import { actionIn, verbOf, withSteps } from '../../scenarios/story/parts.ts';
import type { LocalText } from '../../scenarios/text/language.ts';
import { OtherSearches, type Searching } from '../answers/otherSearches.ts';
import type { NeededSetting } from '../damage/neededSettings.ts';
import type { Examined, Found } from '../driver.ts';
import { beginsFault } from '../faultLimits.ts';
import { changesLists } from '../fewest/rounds.ts';
import { harmAfter, withTimeToSpare } from '../fewest/windows.ts';
import { knownUs } from '../shrink/moments.ts';
import { isValid } from '../shrink/removeContradictions.ts';
import { withoutClaims } from '../shrink/shrink.ts';
import { type Case, stepNumbersOf } from '../subjects/cases.ts';
import { type GuaranteeName, isClientGuarantee } from './guarantee.ts';
import type { Cause } from './table.ts';
import { guaranteeWords } from './words.ts';

type ExaminedFailure = Found & { readonly examined: Examined };

export interface Asking extends Pick<Searching, 'plan' | 'options'> {
  /** What the diagnosis of the story has tried with success. */
  readonly remedy?: Required<LocalText> | undefined;
}

const causeWith = (kind: Cause['kind'], text: Cause['text'], rest: Partial<Cause> = {}): Cause => ({
  kind,
  text,
  bugs: [],
  remedy: null,
  isExplained: kind !== 'unknown',
  ...rest,
});

/** @param name - Null: a property is violated, and no harm follows. */
export function causeOf(found: Found, name: GuaranteeName | null, asking: Asking): Cause | null {
  const { examined } = found;
  if (isClientGuarantee(name)) return causeWith('design', guaranteeWords('design', { name }));
  if (examined === null) return null;
  const failure = { ...found, examined };
  const cause =
    bugCause(examined) ?? ownCause(failure, name, asking) ?? causeWith('unknown', guaranteeWords('unknown'));
  if (cause.remedy !== null || name === null) return cause;
  const ofDiagnosis = cause.kind === 'bug' ? undefined : asking.remedy;
  const isOfFiles = cause.kind === 'key' && ofDiagnosis !== undefined;
  return {
    ...cause,
    remedy: (isOfFiles ? null : precautionFor(failure, name, asking, cause)) ?? ofDiagnosis ?? null,
  };
}

const hasUnfixed = (bugs: readonly string[]): boolean =>
  bugs.some((bug) => hasBug(bug, LAST_CHECKED) === true);

function bugCause({ mistake, exhibit }: Examined): Cause | null {
  if (mistake === null) return null;
  if (mistake.known === null)
    return causeWith('bug', guaranteeWords('injected', { bugs: mistake.switchedOn }), { isExplained: false });
  const bugs = mistake.known.names;
  const isOpen = hasUnfixed(bugs);
  const fixedIn = isOpen ? null : nextFixing(bugs, releaseMeant(exhibit.story.ensemble.release));
  return causeWith('bug', guaranteeWords('bug', { bugs, isOpen, fixedIn }), { bugs });
}

function ownCause(failure: ExaminedFailure, harm: HarmName | null, { options }: Asking): Cause | null {
  const { examined, drawn, story } = failure;
  const blames = examined.procedure?.blames;
  if (typeof blames === 'object') return keyCause(blames);
  const steps = story.steps.slice(0, drawn.kept);
  const own: Case = options.cases?.[drawn.case?.index ?? 0] ?? {
    story: options.story ?? withSteps(story, steps),
  };
  const stepCause = (index: number, isExplained = true): Cause | null => {
    const [step, number] = [steps[index], stepNumbersOf(own)[index]];
    if (step === undefined || number === undefined) return null;
    const what = givesFile(step) ? 'newFile' : verbOf(step);
    return causeWith('step', guaranteeWords('step', { number, what }), { isExplained });
  };
  if (examined.faults.length > 0)
    return stepCause(steps.findIndex((step) => examined.faults.includes(verbOf(step))));
  if (blames === 'lists' || blames === 'weights') {
    const isRollout = blames === 'lists' ? changesLists(own.story) : steps.some(givesFile);
    const ofStep = isRollout ? stepCause(steps.findIndex(givesFile)) : null;
    return ofStep ?? causeWith('key', guaranteeWords('differentFiles', { blames }));
  }
  // A step that a loss of data needs may only reveal a mistake of the servers.
  return harm === null || (blames === undefined && harm !== 'outage')
    ? null
    : stepCause(decisiveStep(failure, harm), blames !== undefined);
}

function keyCause(settings: readonly NeededSetting[]): Cause {
  const lineOf = (name: string, value: string): string =>
    name.includes('×')
      ? `${name} = ${value}`
      : `${fileKeyOf(name) ?? name}=${fileValueOf(name, value === 'true' || value)}`;
  const text = guaranteeWords('keys', { lines: settings.map(({ name, value }) => lineOf(name, value)) });
  const value = settings.map(({ name, usual }) => lineOf(name, usual)).join(', ');
  return causeWith('key', text, {
    remedy: guaranteeWords('remedy', { kind: 'setting', value, instead: [] }),
  });
}

const givesFile = (step: AuthoredStep): boolean =>
  knownUs(step) !== 0 && (actionIn(step)['members'] ?? actionIn(step)['zooCfg']) !== undefined;

/** @returns The index of the step with which the beginning of the procedure first does the harm; -1 if the harm needs none. */
function decisiveStep({ story, drawn: { kept } }: ExaminedFailure, harm: HarmName): number {
  const disturbing = story.steps
    .slice(0, kept)
    .flatMap((step, index) => (beginsFault(step) || 'reconfig' in step || givesFile(step) ? index : []));
  const doesHarmBefore = (end: number): boolean => {
    const shorter = withSteps(withoutClaims(story), story.steps.toSpliced(end, kept - end));
    return isValid(shorter) && harmAfter(shorter, withTimeToSpare, harm) === 'remains';
  };
  const needless = disturbing.findIndex(doesHarmBefore);
  return (needless === -1 ? disturbing.at(-1) : disturbing[needless - 1]) ?? -1;
}

function precautionFor(
  failure: ExaminedFailure,
  harm: HarmName,
  { plan, options }: Asking,
  { bugs }: Cause,
): Cause['remedy'] {
  if (failure.shrunk === null) return null;
  const searching = { plan, options, play: () => Promise.resolve(null) };
  const answer = new OtherSearches(failure, harm, searching)
    .briefAnswers()
    .find(({ about }) => about === 'precaution');
  const helping = answer?.about === 'precaution' && answer.change !== null ? answer.tried.at(-1) : undefined;
  // A later release may pass these faults through another fix, and still has the unfixed bug.
  const isInVain = helping?.kind === 'release' && hasUnfixed(bugs);
  return helping === undefined || isInVain ? null : guaranteeWords('remedy', helping);
}
