/** Runs a program of the user in this thread: with seeded globals and virtual timers, and with a check that it uses nothing else. */
import { inspect, types } from 'node:util';
import type { NewsListener } from '../../../clients/program/programClient.ts';
import { messageOf, ResultError } from '../../../clients/program/programErrors.ts';
import { type Main, type Played, type ProgramEnd, ProgramRun } from '../../../clients/program/programRun.ts';
import type { Scenario } from '../../../scenarios/story/authored/scenario.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Language } from '../../../scenarios/text/language.ts';
import { ScenarioError } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { tellError } from '../../../scenarios/text/mistakes/tellError.ts';
import { BEGINS_MS } from '../../../clients/host/host.ts';
import { type Account, badIn, together } from '../../../scenarios/run/account/account.ts';
import { remarkText } from '../../../api/message.ts';
import { runScenario } from '../../../scenarios/run/run.ts';
import { failureName, LOOP } from '../../../search/programs/failureName.ts';
import type { Purpose } from '../../../search/programs/programSubject.ts';
import { hasFaults } from '../../../search/programs/drawFaults.ts';
import { type RecordedRun, RunRecorder, storyOfRun } from '../../../search/programs/runRecorder.ts';
import { STUCK } from '../../../search/subject.ts';
import { hasExpectations } from '../../../search/subjects/expectations.ts';
import { resolveScenario } from '../../../scenarios/story/resolve/resolve.ts';
import { isOfJavaScript } from '../../../scenarios/run/violation.ts';
import { inEachLanguage } from '../../../scenarios/text/translated.ts';
import { InputError } from '../../terminal/errors.ts';
import { oneLine } from '../../terminal/oneLine.ts';
import { OutsideWaits } from './outsideWaits.ts';
import { placedIn, type PlaceIn } from './places.ts';
import { idle } from './playProgram.ts';
import { endEntry, isBusy, type OwnEnd, type ProgramResult } from './programResult.ts';
import { type ProgramScope, scopes } from './programScope.ts';
import { randomOf, replaceGlobals } from './seededGlobals.ts';
import { isError } from '../../../sim/data/thrown.ts';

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
  /** The run ends as its program does, whichever property the servers violate. */
  readonly ignoresViolations?: boolean;
  /** How many of the first steps are the user's, not counting expectations. By default all, unless the seed draws faults. */
  readonly kept?: number;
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
  const expectations =
    isJudged && end.type === 'finished' && recorded !== null ? expectationsIn(story, recorded) : [];
  const account = together(played.account, expectations);
  const [bad] = end.type === 'finished' ? badIn(account) : [];
  const own: OwnEnd =
    bad === undefined
      ? endOf(end, program)
      : {
          type: 'failed',
          why: inEachLanguage((language) => remarkText(bad, language)),
          isMistake: false,
          entry: bad,
          place: null,
        };
  const message = messageIn(own, played.atUs, history.length);
  const isUnnamed = message !== null && badIn(account).length === 0;
  return {
    ...played,
    account: isUnnamed
      ? [...account, endEntry({ end: own, atUs: played.atUs }, failureName(message))]
      : account,
    end: own,
    requests: history.length,
    message,
    recorded: purpose === 'exhibit' ? recorded : null,
    history: keepsHistory ? history.text() : null,
  };
}

/** The story continues without the program until its own end. A recorded story has expectations only as steps. */
function expectationsIn(own: Scenario, recorded: RecordedRun): Account {
  const { expect = [], ...story } = storyOfRun(recorded);
  const endUs = resolveScenario(own).run.untilUs;
  const last = expect.map((one) => ({ at: `${endUs}us`, expect: one }));
  const judged = {
    ...story,
    steps: [...story.steps, ...last],
    until: `${Math.max(endUs, recorded.end.t)}us`,
  };
  // Their places are not those of the user's file.
  return runScenario(resolveScenario(judged)).account.flatMap(({ path: _path, ...entry }) =>
    entry.kind === 'expectation' ? [entry] : [],
  );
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
  const { kept = hasFaults(seed) ? 0 : undefined } = request;
  replaceGlobals();
  // The program decides when the run ends.
  const run = new ProgramRun(
    { ...request.story, until: '1000h' },
    {
      ...(recorder !== null && { recorder }),
      ...(onNews !== undefined && { onNews }),
      ...(kept !== undefined && { kept }),
      isIncomparable: request.purpose === 'shrink',
      ignoresViolations: request.ignoresViolations ?? false,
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
            .catch(run.reject),
      ),
    fail: run.fail,
    isOver: () => run.waits.sleepers.isOver,
    note: (what) => run.waits.sleepers.noteIntention(what),
  };
  const turn = async (): Promise<void> => {
    onTurn(run.host.nowUs);
    await idle();
    onTurn(null);
  };
  const outside = new OutsideWaits(scope, placeIn, playing);
  // An error of a task that the program does not await fails the run, too.
  const onRejection = (error: unknown): void => {
    if ((scopes.getStore() ?? scope) === scope) run.reject(error);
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
      if (result === false) throw new ResultError();
      if (isError(result)) throw result;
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
  isError(error) && typeof error.stack === 'string' ? placeIn(error.stack) : null;

const errorText = (error: unknown, language: Language): string =>
  error instanceof ScenarioError
    ? tellError(error, language)
    : isError(error)
      ? `${error.name}: ${messageOf(error, language)}`
      : typeof error === 'string'
        ? error
        : inspect(error);

function endOf(end: ProgramEnd, { placeIn }: OwnProgram): OwnEnd {
  if (end.type === 'finished') return { type: 'finished', place: null };
  if (end.type !== 'failed') return { type: end.type, place: placeOf(end.origin, placeIn) };
  const { error } = end;
  const why = inEachLanguage((language) => errorText(error, language));
  const named = isError(error) && { errorName: String(error.name) };
  return { type: 'failed', why, ...named, isMistake: isOfJavaScript(error), place: placeOf(error, placeIn) };
}

/** What a search calls the failure. */
function messageIn(end: OwnEnd, atUs: number, requests: number): string | null {
  if (end.type === 'finished') return null;
  if (end.type === 'failed') return end.why.en;
  if (isBusy(end, requests)) return withPlace(`${STUCK} of requests until ${moment(atUs)}`, end.place);
  return end.type === 'endless'
    ? `the program is still waiting at ${moment(atUs)}`
    : withPlace(LOOP, end.place);
}

export const withPlace = (text: string, place: string | null): string =>
  place === null ? text : `${text}, line ${place}`;
