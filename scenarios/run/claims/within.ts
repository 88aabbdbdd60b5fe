/** The claim `within`. Its time runs while ZooKeeper has all that it needs to make progress. */
import type { Requests } from '../../../model/client/outcomes/requests.ts';
import type { ZabProcess } from '../../../model/index.ts';
import { hindranceOf, isEnd } from '../../../sim/faults/fault.ts';
import { type Fault, HELD, type Property, property, type SeenObservation } from '../../../sim/index.ts';
import { moment } from '../../text/format.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { type Conditions, conditionsProperty } from '../account/conditions.ts';
import { hasUnhinderedQuorum } from '../account/leaderless.ts';
import { DOUBT, type Violation } from '../ownFinding.ts';
import { type Calls, type Ghost, rowsOf } from './calls.ts';
import type { Claim } from './forms.ts';
import { RARE, WATCHING } from './watch.ts';

interface Debt {
  /** When it became due, and the row of that. */
  readonly sinceUs: number;
  readonly rows: readonly number[];
  /** Since when its time counts; null while a fault excuses it. */
  readonly fromUs: number | null;
}

interface Timed extends Ghost {
  readonly conditions: Conditions;
  debt: Debt | null;
  /** Until when messages and disk operations are under way that a fault has slowed. */
  slowedUntilUs: number;
  /** The last row in which a server has changed its state. */
  lastRow: number;
  /** The last answer of its function; null before the first. */
  isTrue: boolean | null;
}

const OF_CONDITIONS = new Set(conditionsProperty.watches);

function beginsFault({ kind, data }: SeenObservation): boolean {
  if (kind !== 'fault') return kind === 'linkCut';
  return hindranceOf(data as Fault) !== 'nothing' && !isEnd(data as Fault);
}

export function withinProperty(name: string, claim: Claim, calls: Calls): Property<ZabProcess> {
  const { event: next, bound } = claim;
  const { us = 0, after = null } = bound ?? {};
  const { servers } = calls.setting.who;

  return property<Timed, ZabProcess, Requests>({
    ...WATCHING,
    name,
    mood: 'eventually',
    init: () => ({
      ...calls.init({ idle: 'neverDue', events: after === null ? [] : [after] }),
      conditions: conditionsProperty.init() as Conditions,
      debt: null,
      slowedUntilUs: 0,
      lastRow: -1,
      isTrue: null,
    }),
    copy: (ghost) => ({ ...calls.copy(ghost), conditions: { ...ghost.conditions } }),
    deadlineUs: ({ debt }) => (debt?.fromUs ?? Number.POSITIVE_INFINITY) + us,
    observe(ghost, seen, states, known) {
      const { atUs, kind } = seen;
      const { slowing } = ghost.conditions;
      if (OF_CONDITIONS.has(kind)) conditionsProperty.observe(ghost.conditions, seen, states, null);
      if (ghost.conditions.slowing.length < slowing.length) ghost.slowedUntilUs = states.underWayUntilUs();
      if (kind === 'stateChanged') ghost.lastRow = seen.row;
      const isNew = calls.momentsAt(ghost, seen, states, known).length > 0;
      const wasTrue = ghost.isTrue;
      if (next === null && isNew) ghost.isTrue = ask(ghost, atUs, calls);
      const isDue = after === null ? wasTrue === true && ghost.isTrue === false : calls.isEvent(seen, after);
      const isPaid = next === null ? ghost.isTrue === true : ghost.debt !== null && calls.isEvent(seen, next);
      const hasCounted = isPaid && (ghost.debt === null ? isDue : (ghost.debt.fromUs ?? Infinity) <= atUs);
      if (isPaid && ghost.debt !== null) [ghost.debt, ghost[DOUBT]] = [null, { idle: 'excused' }];
      const begins = isDue && ghost.debt === null && ghost.isTrue !== true;
      if (begins || (ghost.debt !== null && (RARE.has(kind) || OF_CONDITIONS.has(kind)))) {
        const debt = ghost.debt ?? { sinceUs: atUs, rows: rowsOf(seen), fromUs: null };
        const counts = hasUnhinderedQuorum(ghost.conditions, servers, states);
        ghost.debt = {
          ...debt,
          fromUs: counts
            ? Math.max(ghost.slowedUntilUs, beginsFault(seen) ? atUs : (debt.fromUs ?? atUs))
            : null,
        };
        ghost[DOUBT] = {
          idle: counts ? 'owed' : 'excused',
          isOpen: true,
          dueUs: (ghost.debt.fromUs ?? Infinity) + us,
        };
      }
      return hasCounted ? HELD : null;
    },
    overdue: (ghost) => overdue(ghost, claim, calls),
  });
}

function overdue(ghost: Timed, { event: next, bound }: Claim, calls: Calls): Violation {
  const { us = 0, text = '' } = bound ?? {};
  const { sinceUs = 0, fromUs = 0, rows = [] } = ghost.debt ?? {};
  const atUs = (fromUs ?? 0) + us;
  const times = {
    within: text,
    since: moment(sinceUs),
    ...(fromUs !== sinceUs && { countedFrom: moment(fromUs ?? 0) }),
  };
  if (next === null) ask(ghost, atUs, calls);
  else calls.looks.clear();
  const values = { ...times, ...(next !== null && { waitsFor: next }) };
  return calls.violation(ghost, { state: ghost.watch.state, atUs }, [...rows, ghost.lastRow], false, values);
}

function ask(ghost: Timed, atUs: number, calls: Calls): boolean {
  const { state } = ghost.watch;
  const answer = calls.ask(ghost, { state, atUs });
  if (typeof answer === 'string')
    throw new ScenarioError([], { id: 'option.claimThrows', params: { form: 'within', message: answer } });
  calls.setting.paths.note(calls.looks.questions, state.servers);
  return answer;
}
