/** The function `always` of an invariant, as a property. It counts a case only if the function had something to look at. */
import { types } from 'node:util';
import type { ZabProcess } from '../../../model/index.ts';
import { type AnsweredWrite, writesAnsweredIn } from '../../../scenarios/run/answeredWrites.ts';
import {
  type EnsembleView,
  Looks,
  ServerView,
  WatchedEnsemble,
} from '../../../scenarios/run/ensembleView.ts';
import { IDLE, type Violation } from '../../../scenarios/run/ownFinding.ts';
import { requireNoPromise } from '../../../scenarios/run/refusingAsync.ts';
import type { Idle } from '../../../scenarios/text/account.ts';
import { serverAt, type ZabStates } from '../../../scenarios/run/serverFacts.ts';
import {
  isMistakeOfTest,
  messageOf,
  readingsOf,
  violationOf,
  writeText,
} from '../../../scenarios/run/violation.ts';
import { ScenarioError } from '../../../api/index.ts';
import { eventKinds } from '../../../scenarios/story/words/events.ts';
import { described } from '../../../scenarios/text/mistakes/wrongArgument.ts';
import { HELD, type Property, property } from '../../../sim/index.ts';
import { TICK } from '../../../sim/tick.ts';
import type { AbsentPaths } from './absentPaths.ts';
import { cannotFail } from './cannotFail.ts';

export type Always<Memory = Record<string, unknown>> = (ensemble: EnsembleView<Memory>) => unknown;

/** Calls the code of the user. @throws What is thrown for a mistake in that code. */
export type Calling = <Result>(code: () => Result) => Result;

interface Ghost {
  answered: readonly AnsweredWrite[];
  readonly memory: object;
  /** What its last call saw. */
  last: EnsembleView<object> | null;
  /** Why its calls were no cases. */
  [IDLE]: Idle;
}

interface Claim {
  readonly always: Always<object>;
  /** What each run begins with. */
  readonly memory?: object | undefined;
  readonly paths: AbsentPaths;
}

/** @param ids - Of the servers. */
export function alwaysProperty(
  name: string,
  { always, memory = {}, paths }: Claim,
  ids: readonly number[],
  calling: Calling,
): Property<ZabProcess> {
  const holds = judgeOfResults();
  const isEmpty = cannotFail(always);
  return property<Ghost, ZabProcess>({
    name,
    mood: 'always',
    countsCases: true,
    // Every event may change what an invariant is about.
    watches: [...eventKinds, TICK],
    init: () => ({
      answered: [],
      memory: structuredClone(memory),
      last: null,
      [IDLE]: 'nothing',
    }),
    copy: (ghost) => ({ ...ghost, memory: structuredClone(ghost.memory) }),
    observe(ghost, seen, states) {
      const writes = writesAnsweredIn(seen);
      if (writes.length > 0) ghost.answered = [...ghost.answered, ...writes];
      const looks = new Looks();
      const view = new WatchedEnsemble(states, ids, seen.atUs, ghost, looks);
      // One event has several observations.
      if (writes.length === 0 && isSame(view, ghost.last)) return null;
      ghost.last = view;
      let result: unknown;
      const failed = calling((): { readonly message: string | null } | null => {
        try {
          result = always(view);
          return holds(result, looks, view) ? null : { message: null };
        } catch (error) {
          if (isMistakeOfTest(error)) throw error;
          return { message: messageOf(error) };
        }
      });
      const rows = seen.kind === TICK ? [] : [seen.row];
      if (failed !== null) return violation(rows, failed.message, looks, ghost, { states, ids });
      // `() => true` claims nothing about the view: it leaves the run to the built-in properties.
      const isConstant =
        result === true && always.length === 0 && looks.questions.length === 0 && !looks.hasSeenAnswered;
      if (isConstant && ids.some((id) => serverAt(states, id) !== null)) return HELD;
      const idle = idleOf(looks, ghost) ?? (result === undefined && isEmpty ? 'noResult' : null);
      paths.note(looks.questions, view.servers);
      if (idle === null) return HELD;
      if (IDLE_WEIGHTS[idle] > IDLE_WEIGHTS[ghost[IDLE]]) ghost[IDLE] = idle;
      return null;
    },
  });
}

const isSame = ({ atMs, servers }: EnsembleView<object>, last: Ghost['last']): boolean =>
  atMs === last?.atMs && servers.every((server, at) => ServerView.areSame(server, last.servers[at]));

const IDLE_WEIGHTS = { nothing: 0, down: 1, unanswered: 2, noResult: 3 } as const;

/** @returns Why a call is no evidence; null if it is. */
function idleOf({ questions, hasSeenRunning, hasSeenAnswered }: Looks, { answered }: Ghost): Idle | null {
  if (hasSeenAnswered && answered.length === 0) return 'unanswered';
  if (questions.length > 0) return hasSeenRunning ? null : 'down';
  return hasSeenAnswered ? null : 'nothing';
}

function violation(
  rows: readonly number[],
  message: string | null,
  { questions, server, hasSeenAnswered, hasSeenMemory }: Looks,
  { answered, memory }: Ghost,
  { states, ids }: { readonly states: ZabStates; readonly ids: readonly number[] },
): Violation {
  const [last, lastWrite] = [questions.at(-1), answered.at(-1)];
  const values = {
    // With these two, the explanation follows the write.
    ...(last?.ask === 'has'
      ? { server, zxid: last.write.zxid }
      : hasSeenAnswered && {
          'answered.length': answered.length,
          'answered.at(-1)': lastWrite && writeText(lastWrite),
        }),
    ...(hasSeenMemory && { memory }),
  };
  return violationOf({ rows, values }, message, readingsOf(questions, states, ids));
}

/** @returns What says whether a result means that the invariant holds. It refuses results that are true whatever happens. */
function judgeOfResults(): (result: unknown, looks: Looks, view: EnsembleView<object>) => boolean {
  const seen = { nothing: false, server: false };
  return (result, looks, view) => {
    if (typeof result === 'boolean') return result;
    requireNoPromise('always', result);
    // A function of assertions returns nothing. So does `servers.find(…)`, now and then.
    seen.nothing ||= result === undefined;
    seen.server ||= result instanceof ServerView;
    const isMessage = typeof result === 'string' && result !== '' && !isRead(result, looks, view);
    if (!isMessage && !isAlwaysTrue(result) && !(seen.nothing && seen.server))
      return result === undefined || Boolean(result);
    const found = result instanceof Error ? `new Error(${described(result.message)})` : described(result);
    throw new ScenarioError([], { id: 'option.result', params: { key: 'always', found } });
  };
}

/** Not the object that an assertion returns. */
const isData = (value: unknown): boolean =>
  value instanceof ServerView || typeof value === 'string' || typeof value === 'number';

const isPlain = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** `servers.map(…)` and `servers.filter(…)` are true whatever they contain. */
const isAlwaysTrue = (result: unknown): boolean =>
  typeof result === 'function' ||
  types.isGeneratorObject(result) ||
  result instanceof Error ||
  isPlain(result) ||
  (Array.isArray(result) &&
    result.some((one) => one === false || one === null || isData(one) || isPlain(one)));

/** The data of a znode is true if there is any. Any other text is a message, as in `ok || 'it is lost'`. */
const isRead = (text: string, { questions }: Looks, { servers }: EnsembleView<object>): boolean =>
  [...questions].some(
    (one) => one.ask === 'read' && servers.some((server) => server.read(one.path) === text),
  );
