/** Runs a program of the user in this thread: with seeded globals and virtual timers, and with a check that it uses nothing else. */
import { inspect, types } from 'node:util';
import type { NewsListener } from '../../../scenarios/client/program/programClient.ts';
import { messageOf } from '../../../scenarios/client/program/programErrors.ts';
import {
  type Main,
  type Played,
  type ProgramEnd,
  ProgramRun,
} from '../../../scenarios/client/program/programRun.ts';
import { type Language, moment, type Scenario, ScenarioError, tellError } from '../../../scenarios/index.ts';
import { BEGINS_MS } from '../../../scenarios/live/host.ts';
import { LOOP, type Purpose } from '../../../scenarios/search/programs/programSubject.ts';
import { type RecordedRun, RunRecorder, storyOfRun } from '../../../scenarios/search/programs/runRecorder.ts';
import { STUCK } from '../../../scenarios/search/subject.ts';
import { hasExpectations, unmetIn } from '../../../scenarios/search/subjects/expectations.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { InputError } from '../../terminal/errors.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { OutsideWaits } from './outsideWaits.ts';
import { placedIn, type PlaceIn } from './places.ts';
import { idle } from './playProgram.ts';
import type { OwnEnd, ProgramResult } from './programResult.ts';
import { type ProgramScope, scopes } from './programScope.ts';
import { randomOf, replaceGlobals } from './seededGlobals.ts';

export interface OwnProgram {
  /** Its file, for messages. */
  readonly shown: string;
  readonly placeIn: PlaceIn;
  /** Called in each run. @throws InputError if it is not a program. */
  readonly load: () => Promise<{ readonly main: Main; readonly untilUs: number | null }>;
  /** Called when control passes to the program, with the virtual time, and with null when it has come back. */
  readonly onTurn?: (atUs: number | null) => void;
}

/** Plain data. */
export interface PlayRequest {
  readonly story: Scenario;
  readonly purpose: Purpose;
  /** Replaces the limit of the program. */
  readonly untilUs?: number | null;
  readonly keepsHistory?: boolean;
}

/** @throws InputError if the program cannot be loaded, or waits for a file or the network. */
export async function playOwn(
  program: OwnProgram,
  request: PlayRequest,
  onNews?: NewsListener,
): Promise<ProgramResult> {
  const { story, purpose, keepsHistory = false } = request;
  const isJudged = hasExpectations(story);
  const recorder = purpose === 'exhibit' || isJudged ? new RunRecorder() : null;
  const { end, history, ...played } = await play(program, request, { recorder, onNews });
  if (end.type === 'outside') {
    if (end.place !== null)
      throw new InputError({ id: 'program.outside', params: { place: placedIn(program.shown, end.place) } });
    // Noted in a run of its own, because it is slow.
    const { end: noted } = await play(program, request, { recorder: null, notesPromises: true });
    const place = placedIn(program.shown, noted.type === 'outside' ? noted.lastAwait : null);
    throw new InputError({ id: 'program.outsideAwait', params: { place } });
  }
  const recorded = recorder?.run ?? null;
  const unmet =
    isJudged && end.type === 'finished' && recorded !== null ? unmetIn(judgedStory(story, recorded)) : null;
  const own: OwnEnd =
    unmet === null ? endOf(end, program) : { type: 'failed', why: unmet, isMistake: false, place: null };
  return {
    ...played,
    end: own,
    requests: history.length,
    message: messageIn(own, played.atUs, history.length),
    recorded: purpose === 'exhibit' ? recorded : null,
    history: keepsHistory ? history.text() : null,
  };
}

/** The story continues without the program until its own end. A recorded story has expectations only as steps. */
function judgedStory(own: Scenario, recorded: RecordedRun): Scenario {
  const { expect = [], ...story } = storyOfRun(recorded);
  const endUs = resolveScenario(own).run.untilUs;
  const last = expect.map((one) => ({ at: `${endUs}us`, expect: one }));
  return { ...story, steps: [...story.steps, ...last], until: `${Math.max(endUs, recorded.end.t)}us` };
}

interface Playing {
  readonly recorder: RunRecorder | null;
  readonly onNews?: NewsListener | undefined;
  readonly notesPromises?: boolean;
}

/** The frames of zablab and of packages come before those of the program. */
const FRAMES_MAX = 30;

async function play(program: OwnProgram, request: PlayRequest, playing: Playing): Promise<Played> {
  const { shown, placeIn, onTurn = () => {} } = program;
  const { recorder, onNews } = playing;
  const seed = request.story.seed ?? '1';
  replaceGlobals();
  // The program decides when the run ends.
  const run = new ProgramRun(
    { ...request.story, until: '1000h' },
    {
      ...(recorder !== null && { recorder }),
      ...(onNews !== undefined && { onNews }),
      isIncomparable: request.purpose === 'shrink',
      where: () => new Error('where'),
    },
  );
  // While the file is loaded, its clock begins at 0.
  let beginsUs = run.host.nowUs;
  const scope: ProgramScope = {
    random: randomOf(seed, 'load'),
    nowMs: () => BEGINS_MS + (run.host.nowUs - beginsUs) / 1_000,
    after: (ms, callback) =>
      run.waits.after(
        ms,
        () =>
          void Promise.resolve()
            .then(() => scopes.run(scope, callback))
            .catch(run.fail),
      ),
    fail: run.fail,
  };
  const turn = async (): Promise<void> => {
    onTurn(run.host.nowUs);
    await idle();
    onTurn(null);
  };
  const outside = new OutsideWaits(scope, placeIn, playing);
  // An error of a task that the program does not await fails the run, too.
  const onRejection = (error: unknown): void => {
    if ((scopes.getStore() ?? scope) === scope) run.fail(error);
  };
  process.on('unhandledRejection', onRejection);
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = FRAMES_MAX;
  try {
    onTurn(run.host.nowUs);
    let wrong: InputError | undefined;
    const loading = scopes.run(scope, program.load).catch((error: unknown) => {
      const path = placedIn(shown, placeOf(error, placeIn));
      const params = { path, why: oneLine(errorText(error, 'en')) };
      wrong = error instanceof InputError ? error : new InputError({ id: 'wrong.programLoad', params });
      return null;
    });
    // A file may read other files before its run. If it only waits for timers, they need virtual time.
    await idle();
    if (outside.first !== null) await loading;
    outside.first = null;
    const main: Main = async (client) => {
      const loaded = await loading;
      if (loaded === null) return;
      [beginsUs, scope.random] = [0, randomOf(seed, 'run')];
      run.untilUs = request.untilUs ?? loaded.untilUs ?? run.untilUs;
      const result: unknown = await scopes.run(scope, loaded.main, client);
      // None of its code has run.
      if (types.isGeneratorObject(result))
        wrong = new InputError({ id: 'wrong.programExport', params: { path: shown } });
    };
    const played = await run.play(main, { idle: turn, outside });
    if (wrong !== undefined) throw wrong;
    return played;
  } finally {
    onTurn(null);
    Error.stackTraceLimit = stackTraceLimit;
    process.off('unhandledRejection', onRejection);
    outside.stop();
  }
}

export const placeOf = (error: unknown, placeIn: PlaceIn): string | null =>
  error instanceof Error && typeof error.stack === 'string' ? placeIn(error.stack) : null;

const errorText = (error: unknown, language: Language): string =>
  error instanceof ScenarioError
    ? tellError(error, language)
    : error instanceof Error
      ? `${error.name}: ${messageOf(error, language)}`
      : typeof error === 'string'
        ? error
        : inspect(error);

/** Such an error is never the violation that a canary expects. */
export const isMistake = (error: unknown): error is Error =>
  error instanceof TypeError || error instanceof ReferenceError || error instanceof SyntaxError;

function endOf(end: ProgramEnd, { placeIn }: OwnProgram): OwnEnd {
  if (end.type === 'finished') return { type: 'finished', place: null };
  if (end.type !== 'failed') return { type: end.type, place: placeOf(end.origin, placeIn) };
  const { error } = end;
  const why = { en: errorText(error, 'en'), 'zh-CN': errorText(error, 'zh-CN') };
  return { type: 'failed', why, isMistake: isMistake(error), place: placeOf(error, placeIn) };
}

/** A program that has made this many requests when its time is over does not wait for anything. */
const BUSY_REQUESTS = 20_000;

/** What a search calls the failure. */
function messageIn(end: OwnEnd, atUs: number, requests: number): string | null {
  if (end.type === 'finished') return null;
  if (end.type === 'failed') return end.why.en;
  if (end.type === 'endless' && requests > BUSY_REQUESTS)
    return withPlace(`${STUCK} of requests until ${moment(atUs)}`, end.place);
  return end.type === 'endless' ? `is still waiting at ${moment(atUs)}` : withPlace(LOOP, end.place);
}

export const withPlace = (text: string, place: string | null): string =>
  place === null ? text : `${text}, line ${place}`;
