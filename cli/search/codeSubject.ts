/** Code of the user as the subject of a search: a client program, or an invariant over a story. */
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ZabProcess } from '../../model/index.ts';
import type { Played, ProgramEnd, ProgramRunOptions } from '../../scenarios/client/program/programRun.ts';
import { applySettings, type EventKind, moment, ownProperty, type Scenario } from '../../scenarios/index.ts';
import { type EnsembleView, ensembleView } from '../../scenarios/run/ensembleView.ts';
import { seedOfAllKinds } from '../../scenarios/search/programs/drawFaults.ts';
import { programSubject } from '../../scenarios/search/programs/programSubject.ts';
import { numberIn, type Subject } from '../../scenarios/search/subject.ts';
import { invariantSubject } from '../../scenarios/search/subjects/stories.ts';
import { castOf } from '../../scenarios/story/resolve/resolve.ts';
import { eventKinds } from '../../scenarios/story/words/events.ts';
import type { Property } from '../../sim/index.ts';
import { type Changes, settingsOf } from '../files/changes.ts';
import { findStory } from '../files/storySource.ts';
import type { Program } from '../live/programs/loadProgram.ts';
import { placeOf } from '../live/programs/programEnd.ts';
import { InputError } from '../terminal/errors.ts';
import { oneLine } from '../terminal/oneLine.ts';
import { programStory } from '../live/programs/programStory.ts';
import { errorText, exportOf, playAgain } from '../live/programs/readProgram.ts';
import { tell } from '../terminal/language/message.ts';

/** A claim about the servers, whatever goes wrong. */
export interface Invariant {
  /** A story: its file, the name of a built-in one, or its content. */
  readonly story: string | URL | Scenario;
  /**
   * What must be true after each event: return false or throw if it is not. Or a property of `ownProperty`, which
   * can remember what has happened.
   */
  readonly always: ((ensemble: EnsembleView) => unknown) | Property<ZabProcess>;
  /** Adds random faults to those of the story; true by default. */
  readonly faults?: boolean;
}

/** @throws InputError if the module exports neither a program nor an invariant. */
export async function codeSubject(code: Program, changes: Changes): Promise<Subject> {
  const exported = await exportOf(code);
  if (!isInvariant(exported))
    return ownProgramSubject((story, options) => playAgain(code, story, options), changes);
  const { always, story: given } = exported as Partial<Invariant>;
  if (given === undefined || !(typeof always === 'function' || Array.isArray(always?.watches)))
    throw new InputError({ id: 'wrong.invariantExport', params: { path: code.shown } });
  const story = applySettings(storyOf(exported, dirname(code.path)), settingsOf(changes));
  const mistake = (error: Error): Error =>
    new InputError({
      id: 'wrong.invariant',
      params: { path: code.shown, place: placeOf(code, error), why: oneLine(error.message) },
    });
  return subjectOfInvariant(story, propertyOf(code.shown, exported, story, mistake), exported);
}

const isInvariant = (value: unknown): value is Invariant =>
  typeof value === 'object' && value !== null && ('story' in value || 'always' in value);

/**
 * Every other run has faults of all kinds; the others have those that are aimed at writes.
 *
 * @param within - A story of the user. Its faults replace those that are aimed at writes.
 */
export function ownProgramSubject(
  play: (story: Scenario, options: ProgramRunOptions) => Promise<Played<ProgramEnd>>,
  changes: Changes,
  within?: Scenario,
): Subject {
  return programSubject({
    draw(seed) {
      const own = numberIn(seed) % 2 === 0 ? seedOfAllKinds(seed) : seed;
      return { story: programStory({ ...changes, seed: own }, within), kept: within?.steps.length ?? 1 };
    },
    play: ({ story }, options) => play(story, options),
    judge({ end, atUs }) {
      if (end.type === 'finished') return null;
      return end.type === 'failed'
        ? errorText(end.error)
        : tell({ id: 'program.endless', params: { at: moment(atUs) } }, 'en');
    },
  });
}

export const subjectOfInvariant = (
  story: Scenario,
  property: Property<ZabProcess>,
  { faults }: Invariant,
): Subject => invariantSubject(story, property, faults === false ? 'delays' : 'faults');

export function storyOf({ story }: Invariant, directory: string): Scenario {
  if (story instanceof URL) return findStory(fileURLToPath(story), { directory }).scenario;
  return typeof story === 'string' ? findStory(story, { directory }).scenario : story;
}

/** Every event may change what an invariant is about. @param mistake - What is thrown for an error in its code. */
export function propertyOf(
  name: string,
  { always: holds }: Invariant,
  story: Scenario,
  mistake = (error: Error): Error => error,
): Property<ZabProcess> {
  if (typeof holds !== 'function') return holds;
  const { servers } = castOf(story);
  return ownProperty({
    name,
    watches: eventKinds as readonly EventKind[],
    init: () => null,
    copy: () => null,
    observe: (_ghost, { row, atUs }, states) => {
      try {
        const result: unknown = holds(ensembleView(states, servers, atUs));
        if (result instanceof Promise)
          throw new TypeError(tell({ id: 'invariant.wrongAsync', params: {} }, 'en'));
        return result === false ? { rows: [row], values: {} } : null;
      } catch (error) {
        // A mistake in the invariant itself must not count as the violation that a canary expects.
        if (error instanceof TypeError || error instanceof ReferenceError) throw mistake(error);
        return { rows: [row], values: { message: error instanceof Error ? error.message : String(error) } };
      }
    },
  });
}
