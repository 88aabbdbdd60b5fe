/** Makes the record of a failure that a search has found. */
import { fixesAfter, releaseMeant } from '../../model/index.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { writeSteps } from '../../scenarios/story/syntax/writeStory.ts';
import { isBuiltIn } from '../../search/damage/inquiry.ts';
import { type Failure, isLate, isOwn, LEADERLESS } from '../../scenarios/run/failure.ts';
import { GUARANTEE } from '../../search/programs/builtIn.ts';
import { STUCK } from '../../search/subject.ts';
import { locationOf } from '../live/programs/places.ts';
import { fullName } from '../output/propertyText.ts';
import { inquiryPart } from '../output/report/inquiry.ts';
import type { FailureRecord } from '../output/report/record.ts';
import type { Context } from '../terminal/context.ts';
import type { Block } from '../terminal/table.ts';
import type { Found } from '../../search/driver.ts';
import type { CliMessage } from '../terminal/language/message.ts';
import { oneLine } from '../terminal/oneLine.ts';
import { type Case, withOriginsOf } from '../../search/subjects/cases.ts';

/** A property, an invariant, a guarantee that the history of the clients violates, or an error of a program. */
function kindOf(failure: Failure): Pick<FailureRecord, 'kind' | 'name'> {
  const { property, own, message } = failure;
  if (property === LEADERLESS) return { kind: 'run', name: property };
  if (own !== true || message === null)
    return { kind: isBuiltIn(failure) ? 'property' : 'invariant', name: property };
  return message.startsWith(GUARANTEE)
    ? { kind: 'guarantee', name: message.slice(GUARANTEE.length) }
    : { kind: 'program', name: message };
}

export interface Wording {
  /** What a sentence calls some properties, by their names. */
  readonly titles?: ReadonlyMap<string, string> | undefined;
  /** A report also says how it was made. */
  readonly isDetailed?: boolean | undefined;
  readonly origin?: { readonly cases?: readonly Case[] | undefined } | null | undefined;
}

/** @returns Only what is known without playing the run again. */
function briefFailure(
  { group, drawn, examined }: Found,
  { titles }: Wording,
  context: Context,
): FailureRecord {
  const { property, first, runs, others } = group;
  const { atUs } = first.failure;
  // A reason or a message has times and values, which must be those of the printed story.
  const printed = examined?.exhibit.failure ?? first.failure;
  const { kind, name } = kindOf({ ...first.failure, message: printed.message });
  const message = printed.reason?.[context.language] ?? printed.message;
  const isOfProgram = kind === 'program' || kind === 'guarantee';
  const seed = drawn.branchOf ?? drawn.story.seed ?? '1';
  const said =
    kind === 'invariant' && message !== null
      ? context.text({ id: 'text.aside', params: { text: message } })
      : '';
  const title = isOfProgram ? (message ?? '') : (titles?.get(property) ?? fullName(property, context)) + said;
  const params = { property: title, isOfProgram, runs, first: first.index, seed, others };
  return {
    kind,
    name,
    sentence: context.text({ id: 'fuzz.group', params }),
    ...(drawn.case && { label: drawn.case.label }),
    run: first.index,
    seed,
    runs,
    atUs,
  };
}

/** @returns The record without `saved`, `commands` and `link`: the caller saves the failure. */
export async function failureOf(found: Found, wording: Wording, context: Context): Promise<FailureRecord> {
  const { group, drawn, shrunk, story, examined } = found;
  const brief = {
    ...briefFailure(found, wording, context),
    facts: factsOf(found, wording, context),
    blameNotes: noKnownBugTexts(found, context),
  };
  if (examined === null) return brief;
  const { exhibit, procedure, faults } = examined;
  const { continuations } = shrunk ?? {};
  const bugs = (examined.mistake?.known ?? examined.knownBug)?.names;
  const hasOpenClaims = !isOwn(exhibit.failure) && (exhibit.parts?.properties?.length ?? 0) > 0;
  const told = {
    ...exhibit,
    story: withOriginsOf(exhibit.story, wording.origin?.cases?.[drawn.case?.index ?? 0], drawn.kept),
    isWhole: shrunk !== null,
    kept: drawn.kept,
    continuations,
    sought: group.first.harm,
  };
  const remedy =
    examined.remedy ??
    ((procedure ?? faults[0]) && (await import('./storyRemedy.ts')).remedyFor(exhibit.story));
  const part =
    group.property === STUCK ? null : inquiryPart({ ...examined, ...(remedy && { remedy }) }, told, context);
  return {
    ...brief,
    facts: factsOf(found, wording, context, part?.inquiry.story ? 'whole' : 'steps'),
    atUs: exhibit.failure.atUs,
    claims: exhibit.claims ?? (hasOpenClaims ? 'unknown' : undefined),
    ...(bugs && { toAccept: { bugs, before: drawn.story.ensemble.fixes ?? [] } }),
    steps: shrunk === null ? [] : writeSteps(story),
    ...part,
  };
}

/** @returns What the record of a program has besides: the place of its error, and how many of the faults it needs. */
export function programPart(
  shown: string,
  { drawn, shrunk, story, examined }: Found,
  context: Context,
): Pick<FailureRecord, 'file' | 'position' | 'condition' | 'faults'> {
  const faultsOf = ({ steps }: Scenario): number =>
    steps.filter((step) => !('expect' in step)).slice(drawn.kept).length;
  const params = {
    needed: faultsOf(story),
    all: faultsOf(drawn.story),
    isShrunk: shrunk !== null,
    isInStory: drawn.kept > 1,
  };
  const condition = context.text({ id: 'program.needs', params });
  return { ...placeIn(shown, examined?.exhibit.place ?? null), condition, faults: [condition] };
}

/** @param place - As the result of a program has it. */
export function placeIn(shown: string, place: string | null): Pick<FailureRecord, 'file' | 'position'> {
  if (place === null) return {};
  const { file, ...position } = locationOf(shown, place);
  return { file, position };
}

function shrunkMessage({ group, drawn, shrunk, stopped, fault, examined }: Found): CliMessage {
  if (shrunk !== null) {
    const { steps: after, eventsAfter: events, isDone } = shrunk;
    const before = drawn.story.steps.length;
    return {
      id: 'fuzz.shrunkTo',
      params: { before, after, events, isDone, isOutOfTime: stopped === 'late' },
    };
  }
  if (stopped === 'fault')
    return {
      id: 'fuzz.shrinkError',
      params: { error: oneLine(fault instanceof Error ? fault.message : String(fault)) },
    };
  if (examined === null)
    return { id: 'fuzz.notShrunk', params: { why: stopped === 'interrupted' ? stopped : 'notAgain' } };
  const why =
    group.property === STUCK ? 'stuck' : isLate(examined.exhibit.failure) ? 'long' : (stopped ?? 'late');
  return { id: 'fuzz.notShrunk', params: { why } };
}

function noKnownBugTexts({ group, shrunk, story, examined }: Found, context: Context): readonly string[] {
  const { mistake, knownBug, procedure, faults = [] } = examined ?? {};
  // A release may have bugs that later ones have repaired.
  const release = releaseMeant(story.ensemble.release);
  const isUnknown =
    (mistake ?? knownBug ?? procedure ?? faults[0] ?? null) === null &&
    shrunk !== null &&
    examined !== null &&
    examined.budgetRanOut !== true &&
    isBuiltIn(group.first.failure) &&
    fixesAfter(release).length > 0;
  return isUnknown ? [context.text({ id: 'fuzz.noKnownBug', params: { release } })] : [];
}

/** @param printed - How much of its story the report has. */
function factsOf(
  found: Found,
  { isDetailed }: Wording,
  context: Context,
  printed: 'whole' | 'steps' = 'whole',
): readonly Block[] {
  const { drawn, shrunk } = found;
  const { program: name } = drawn;
  const isWhole = printed === 'whole';
  const label = (id: 'fuzz.program' | 'fuzz.shrunk'): string => context.text({ id, params: {} });
  return [
    [
      label('fuzz.program'),
      name === undefined
        ? []
        : [isWhole ? name : context.text({ id: 'fuzz.programApart', params: { name } })],
    ],
    // A reader must know if the story may have steps that do not matter.
    [label('fuzz.shrunk'), isDetailed || !shrunk?.isDone ? [context.text(shrunkMessage(found))] : []],
  ];
}
