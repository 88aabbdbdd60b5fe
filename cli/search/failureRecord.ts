/** Makes the record of a failure that a search has found: `examine` plays its short story, and `failureOf` describes it. */
import { fixesAfter, releaseMeant } from '../../model/index.ts';
import {
  beginRun,
  type Failure,
  resolveScenario,
  type Scenario,
  type Shrunk,
  writeSteps,
} from '../../api/index.ts';
import { inquire, type Inquiry, isBuiltIn } from '../../search/damage/inquiry.ts';
import { isLate, LEADERLESS } from '../../scenarios/run/failure.ts';
import type { HarmName } from '../../scenarios/run/harm/harm.ts';
import { GUARANTEE } from '../../search/programs/builtIn.ts';
import { type Drawn, type Exhibit, STUCK, type Subject } from '../../search/subject.ts';
import { locationOf } from '../live/programs/places.ts';
import { fullName } from '../output/propertyText.ts';
import { inquiryPart } from '../output/report/inquiry.ts';
import type { FailureRecord, InquiryRecord } from '../output/report/record.ts';
import { recordMessage } from '../output/report/texts.ts';
import type { Context } from '../terminal/context.ts';
import type { Block } from '../terminal/table.ts';
import type { FailureGroup } from './summary.ts';
import { withShownNames } from '../../scenarios/story/words/shownNames.ts';

export interface Examined extends Inquiry, Pick<InquiryRecord, 'remedy'> {
  readonly group: FailureGroup;
  /** The first run that failed. */
  readonly drawn: Drawn;
  /** Null if it was not shrunk. */
  readonly shrunk: Shrunk | null;
  /** The shortest story found. */
  readonly story: Scenario;
  /** That story as one that needs no program. */
  readonly exhibit: Exhibit;
  /** The harm that the search was for. */
  readonly sought?: HarmName | undefined;
  /** The wall clock has ended the shrinking, so the result depends on the machine. */
  readonly isOutOfTime?: boolean;
}

/** @returns Null if the run does not fail again, as when code of the user keeps variables between runs. */
export async function examine(
  subject: Subject,
  found: Pick<Examined, 'group' | 'drawn' | 'shrunk' | 'sought'>,
): Promise<Examined | null> {
  const { group, drawn, sought } = found;
  const { property } = group;
  const short = found.shrunk && (await subject.exhibit({ ...drawn, story: found.shrunk.story }, property));
  const exhibit = short ?? (await subject.exhibit(drawn, property));
  if (exhibit === null) return null;
  const shrunk = short && found.shrunk;
  const { failure, parts } = exhibit;
  const resolved = resolveScenario(exhibit.story);
  const inquiry = inquire(resolved, failure, {
    begin: parts && (() => beginRun(resolved, parts)),
    harm: sought,
    depth: shrunk === null ? 'causes' : 'all',
    isBrief: true,
  });
  const isOfStory = inquiry.procedure !== null || inquiry.faults.length > 0;
  const remedy = isOfStory ? (await import('./storyRemedy.ts')).remedyFor(exhibit.story) : null;
  return {
    group,
    drawn,
    shrunk,
    story: shrunk?.story ?? drawn.story,
    exhibit,
    sought,
    ...inquiry,
    ...(remedy && { remedy }),
  };
}

/** A property, an invariant, a guarantee that the history of the clients violates, or an error of a program. */
export function kindOf(failure: Failure): Pick<FailureRecord, 'kind' | 'name'> {
  const { property, own, message } = failure;
  if (property === LEADERLESS) return { kind: 'run', name: property };
  if (own !== true || message === null)
    return { kind: isBuiltIn(failure) ? 'property' : 'invariant', name: property };
  return message.startsWith(GUARANTEE)
    ? { kind: 'guarantee', name: message.slice(GUARANTEE.length) }
    : { kind: 'program', name: message };
}

/** Why a failure was not shrunk. */
export type Unshrunk = 'interrupted' | 'late' | 'fault';

/** @returns Only what is known without playing the run again. */
export function briefFailure(
  { group, drawn }: Pick<Examined, 'group' | 'drawn'>,
  context: Context,
): FailureRecord {
  const { property, first, runs, others } = group;
  const { kind, name } = kindOf(first.failure);
  const { message, atUs } = first.failure;
  const isOfProgram = kind === 'program' || kind === 'guarantee';
  const seed = drawn.branchOf ?? drawn.story.seed ?? '1';
  const said =
    kind === 'invariant' && message !== null
      ? context.text({ id: 'text.aside', params: { text: message } })
      : '';
  const title = isOfProgram ? (message ?? '') : fullName(property, context) + said;
  const params = { property: title, isOfProgram, runs, first: first.index, seed, others };
  return {
    kind,
    name,
    sentence: context.text({ id: 'fuzz.group', params }),
    run: first.index,
    seed,
    runs,
    atUs,
  };
}

/** @returns The record without `saved`, `commands` and `link`: the caller saves the failure. */
export function failureOf(examined: Examined, context: Context, why: Unshrunk = 'late'): FailureRecord {
  const { group, drawn, shrunk, story, exhibit, sought } = examined;
  const isStuck = group.property === STUCK;
  const { continuations } = shrunk ?? {};
  const told = { ...exhibit, isWhole: shrunk !== null, kept: drawn.kept, continuations, sought };
  return {
    ...briefFailure(examined, context),
    atUs: exhibit.failure.atUs,
    facts: factsOf(examined, isStuck ? 'stuck' : isLate(exhibit.failure) ? 'long' : why, context),
    steps: shrunk === null ? [] : writeSteps(withShownNames(story)),
    ...(!isStuck && inquiryPart(examined, told, context)),
  };
}

/** @returns What the record of a program has besides: the place of its error, and how many of the faults it needs. */
export function programPart(
  shown: string,
  { drawn, shrunk, story, exhibit }: Examined,
  context: Context,
): Pick<FailureRecord, 'file' | 'position' | 'condition'> {
  const faultsOf = ({ steps }: Scenario): number =>
    steps.filter((step) => !('expect' in step)).slice(drawn.kept).length;
  const params = {
    needed: faultsOf(story),
    all: faultsOf(drawn.story),
    isShrunk: shrunk !== null,
    isInStory: drawn.kept > 1,
  };
  return {
    ...placeIn(shown, exhibit.place ?? null),
    condition: context.text({ id: 'program.needs', params }),
  };
}

/** @param place - As the result of a program has it. */
export function placeIn(shown: string, place: string | null): Pick<FailureRecord, 'file' | 'position'> {
  if (place === null) return {};
  const { file, ...position } = locationOf(shown, place);
  return { file, position };
}

function factsOf(
  { drawn, shrunk, story, exhibit, knownBug, mistake, procedure, faults, isOutOfTime = false }: Examined,
  why: Unshrunk | 'stuck' | 'long',
  context: Context,
): readonly Block[] {
  const label = (id: 'fuzz.program' | 'fuzz.shrunk'): string => context.text({ id, params: {} });
  const before = drawn.story.steps.length;
  const shrunkText = context.text(
    shrunk === null
      ? { id: 'fuzz.notShrunk', params: { why } }
      : {
          id: 'fuzz.shrunkTo',
          params: {
            before,
            after: shrunk.steps,
            events: shrunk.eventsAfter,
            isDone: shrunk.isDone,
            isOutOfTime,
          },
        },
  );
  // A release may have bugs that later ones have repaired.
  const release = releaseMeant(story.ensemble.release);
  const isUnknown =
    (mistake ?? knownBug ?? procedure ?? faults[0] ?? null) === null &&
    shrunk !== null &&
    isBuiltIn(exhibit.failure) &&
    fixesAfter(release).length > 0;
  return [
    [
      context.text(recordMessage('record.cause')),
      isUnknown ? [context.text({ id: 'fuzz.noKnownBug', params: { release } })] : [],
    ],
    [label('fuzz.program'), drawn.program === undefined ? [] : [drawn.program]],
    [label('fuzz.shrunk'), [shrunkText]],
  ];
}
