/** A module of the user, a client program or an invariant, as the rest of zablab uses it. All its code runs in supervised threads. */
import { createHash } from 'node:crypto';
import type { Failure } from '../../../scenarios/run/failure.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { splitStory } from '../../../clients/program/clientPauses.ts';
import { failureEntry } from '../../../scenarios/run/account/accountOf.ts';
import { seedOfAllKinds } from '../../../search/programs/drawFaults.ts';
import { programSubject } from '../../../search/programs/programSubject.ts';
import { type Exhibit, numberIn, type Outcome, STUCK, type Subject } from '../../../search/subject.ts';
import { idleSteps } from '../../../search/subjects/idleSteps.ts';
import { type Added, InvariantSubject } from '../../../search/subjects/invariants.ts';
import { type Changes, searchedStory } from '../../files/changes.ts';
import { type Place, useFile } from '../../files/files.ts';
import { type Bundle, bundleOf, type Program } from '../../live/programs/bundle.ts';
import { type PlayRequest, withPlace } from '../../live/programs/playOwn.ts';
import { endEntry, isBusy, type ProgramResult } from '../../live/programs/programResult.ts';
import { programStory, untilOf } from '../../live/programs/programStory.ts';
import { InputError } from '../../terminal/errors.ts';
import type { Description, InvariantRun, Printed } from './codeTask.ts';
import { Stuck, Supervisor } from './supervisor.ts';
import type { ShrinkOptions, Shrunk } from '../../../search/shrink/shrink.ts';
import { shrinkInThread } from '../shrinking.ts';
import { overCases } from '../../../search/subjects/cases.ts';
import { asking } from '../../../search/subjects/asking.ts';
import { type FaultLimits, isLimited } from '../../../search/faultLimits.ts';
import { tellingLimits } from '../faultOptions.ts';

export type PlayOwn = (request: PlayRequest) => Promise<ProgramResult>;

/**
 * Every other run has faults of all kinds; the others have those that are aimed at writes.
 *
 * @param within - A story of the user. Its faults replace those that are aimed at writes.
 */
export function ownProgramSubject(
  play: PlayOwn,
  changes: Changes,
  within?: Scenario,
  limits: FaultLimits = {},
): Subject {
  const untilUs = untilOf(changes.until);
  const subject = programSubject({
    limits,
    draw(seed) {
      const own = numberIn(seed) % 2 === 0 ? seedOfAllKinds(seed) : seed;
      const story = programStory({ ...changes, seed: own }, within, limits);
      return { story, kept: within?.steps.filter((step) => !('expect' in step)).length ?? 1 };
    },
    play: ({ story, kept, ignoresViolations = false }, purpose) =>
      play({ story, kept, purpose, untilUs, ignoresViolations }),
  });
  if (within === undefined) return tellingLimits(subject, limits);
  const withProgram = async () => {
    const story = programStory(changes, within);
    const { end, account } = await play({ story, purpose: 'judge', untilUs });
    return end.type === 'finished' ? idleSteps(story, account) : [];
  };
  return tellingLimits({ ...subject, idleSteps: withProgram }, limits);
}

export class OwnCode {
  readonly bundle: Bundle;
  private readonly supervisor: Supervisor;
  private readonly place: Place | undefined;
  /** A run that was stuck is not waited for again. By its story; under '', the module itself is stuck. */
  private readonly stuck = new Map<string, Stuck>();
  /** Nor is one that made requests until its time was over. */
  private busy: { readonly story: string; readonly result: ProgramResult } | null = null;

  private constructor(bundle: Bundle, place?: Place) {
    this.place = place;
    this.bundle = bundle;
    this.supervisor = new Supervisor(bundle);
  }

  /** Compiles the module, and runs none of it. @throws InputError about a mistake in its files. */
  static async open(program: Program, place?: Place): Promise<OwnCode> {
    const bundle = await bundleOf(program);
    if (place !== undefined) for (const file of bundle.files) useFile(file, null, place);
    return new OwnCode(bundle, place);
  }

  /** Loads the module. One that never finishes loading is a program, whose runs fail. @throws InputError about it. */
  async describe(): Promise<Description> {
    const about = await this.unlessStuck('', () => this.supervisor.ask<Description>({ type: 'describe' }));
    if (about instanceof Stuck) return { kind: 'program', seeds: ['1'], hasParameter: true };
    if (about.kind === 'invariant' && this.place !== undefined)
      for (const file of about.files) useFile(file, null, this.place);
    return about;
  }

  /** @returns The hash of all that decides its runs: its files, and the story of an invariant. @throws InputError about it. */
  async hash(): Promise<string> {
    const { code, hash } = this.bundle;
    // Loading takes a thread, and a module without these words is no invariant.
    const about = /always|claim|zablab\//.test(code) ? await this.describe() : null;
    if (about?.kind !== 'invariant') return hash;
    const stories = about.cases.map(({ story }) => JSON.stringify(story)).join();
    return createHash('sha256').update(hash).update(stories).digest('hex').slice(0, 16);
  }

  /** Runs a program once. @throws InputError if it is not a program, or waits for a file or the network. */
  readonly play = async (
    request: PlayRequest,
    onPrint?: (printed: Printed) => void,
  ): Promise<ProgramResult> => {
    const task = { type: 'program', request, prints: onPrint !== undefined } as const;
    if (this.busy !== null && this.busy.story === JSON.stringify(request.story)) return this.busy.result;
    const result = await this.unlessStuck(request.story, () =>
      this.supervisor.ask<ProgramResult>(task, onPrint),
    );
    if (!(result instanceof Stuck)) {
      if (isBusy(result.end, result.requests))
        this.busy = {
          story: JSON.stringify(request.story),
          result: { ...result, events: 0, recorded: withoutInputs(request.story, result.atUs) },
        };
      return result;
    }
    const { place, atUs, crash } = result;
    const why = { en: crash ?? '', 'zh-CN': crash ?? '' };
    const end =
      crash === null
        ? ({ type: 'stuck', place } as const)
        : ({ type: 'failed', why, isMistake: false, place } as const);
    return {
      account: [endEntry({ end, atUs }, STUCK)],
      atUs,
      digest: '',
      events: 0,
      faults: 0,
      requests: 0,
      verdicts: [],
      broken: null,
      history: null,
      end,
      message: failureOf(result).message,
      // What its clients sent is lost with the thread.
      recorded: withoutInputs(request.story, atUs),
    };
  };

  /** @throws InputError if the module exports neither a program nor an invariant. */
  async subject(changes: Changes, asked: Partial<Added> = {}, about?: Description): Promise<Subject> {
    const found = about ?? (await this.describe());
    if (found.kind === 'program')
      return asking(ownProgramSubject(this.play, changes, undefined, asked), { ...asked, about: 'result' });
    if (found.kind === 'other')
      throw new InputError({ id: 'wrong.programExport', params: { path: this.bundle.shown } });
    const accept = [...new Set([...(found.added.accept ?? []), ...(asked.accept ?? [])])];
    const added = { ...found.added, ...asked, accept };
    const one = added.find ? '--find' : isLimited(asked) && (asked.verbs ? '--faults' : '--max-faults');
    if (one && !added.faults)
      throw new InputError({ id: 'wrong.together', params: { one, other: 'faults: false' } });
    const drawing = overCases(
      found,
      (story) => new InvariantSubject(searchedStory(story, changes), [], added),
    );
    const subject: Subject = {
      ...drawing,
      play: (drawn) => this.playInvariant({ drawn, changes, added }),
      shrink: (drawn, property, options) =>
        property === STUCK ? null : this.shrinkInvariant({ drawn, changes, added, property }, options),
      exhibit: (drawn, property) => this.exhibitInvariant({ drawn, changes, added }, property),
    };
    return added.faults ? tellingLimits(subject, added) : subject;
  }

  close(): void {
    this.supervisor.close();
  }

  private async unlessStuck<Value>(story: Scenario | '', work: () => Promise<Value>): Promise<Value | Stuck> {
    const key = (): string => (story === '' ? '' : JSON.stringify(story));
    const known = this.stuck.size === 0 ? undefined : (this.stuck.get('') ?? this.stuck.get(key()));
    try {
      return known ?? (await work());
    } catch (error) {
      if (!(error instanceof Stuck)) throw error;
      this.stuck.set(key(), error);
      return error;
    }
  }

  private async playInvariant({ drawn, ...rest }: InvariantRun): Promise<Outcome> {
    const task = { type: 'invariant', does: 'play', drawn, ...rest } as const;
    const outcome = await this.unlessStuck(drawn.story, () => this.supervisor.ask<Outcome>(task));
    if (!(outcome instanceof Stuck)) return outcome;
    const nothing = { events: 0, digest: '', requests: 0, faults: 0, verdicts: [], convergence: null };
    const failure = failureOf(outcome);
    return { ...nothing, account: [failureEntry(failure)], failure, isCutShort: false };
  }

  private async shrinkInvariant(
    failing: InvariantRun & { readonly property: string },
    options: ShrinkOptions,
  ): Promise<Shrunk | null> {
    try {
      return await shrinkInThread(
        (task) => this.supervisor.ask({ type: 'invariant', does: 'shrink', ...failing, ...task }),
        options,
      );
    } catch (error) {
      if (error instanceof Stuck) return null;
      throw error;
    }
  }

  private async exhibitInvariant(
    { drawn, ...rest }: InvariantRun,
    property: string,
  ): Promise<Exhibit | null> {
    const task = { type: 'invariant', does: 'exhibit', drawn, ...rest, property } as const;
    const found = await this.unlessStuck(drawn.story, () => this.supervisor.ask<Exhibit | null>(task));
    return found instanceof Stuck ? { story: drawn.story, failure: failureOf(found) } : found;
  }
}

const withoutInputs = (story: Scenario, atUs: number): ProgramResult['recorded'] => ({
  story: splitStory(story).ofServers,
  inputs: [],
  end: { t: atUs, events: 0, digest: '' },
});

function failureOf({ place, atUs, crash }: Stuck): Failure {
  const message = crash === null ? withPlace(`${STUCK} that never waits`, place) : `${STUCK}: ${crash}`;
  return { property: STUCK, own: true, event: 0, atUs, message };
}
