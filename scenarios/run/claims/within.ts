/** The claim `within`: when its waits begin and end. */
import type { Pending, Requests } from '../../../model/client/outcomes/requests.ts';
import type { ZabProcess } from '../../../model/index.ts';
import { HELD, type Property, property } from '../../../sim/index.ts';
import { isLastTick } from '../../../sim/tick.ts';
import { moment } from '../../text/format.ts';
import { say } from '../../text/message.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import { wrongArgument } from '../../text/mistakes/wrongArgument.ts';
import { inEachLanguage } from '../../text/translated.ts';
import { longer, warning } from '../account/account.ts';
import { outageText } from '../outages/outageText.ts';
import { DOUBT, NOTES, type Violation } from '../ownFinding.ts';
import { withGuardedNumbers } from '../unknownFields.ts';
import { type Calls, type Ghost, type Moment, rowsOf } from './calls.ts';
import type { Claim, ClaimEvent } from './forms.ts';
import { eventsNamed, type Occurrence, OF_REQUESTS, unsentRequest } from './requestEvents.ts';
import { beginsFault, Stopwatch } from './stopwatch.ts';
import { WATCHING } from './watch.ts';

interface Debt {
  /** When it became due, what the stopwatch showed then, and when the claim could first see it. */
  readonly sinceUs: number;
  readonly readUs: number;
  readonly seenUs: number;
  readonly rows: readonly number[];
  readonly key: unknown;
  /** Its request, while that is under way. No reply to another one ends the wait. */
  readonly pending: Pending | undefined;
  /** The client, while it has not sent the request. */
  readonly unsentBy?: number | undefined;
}

interface Timed extends Ghost {
  readonly stopwatch: Stopwatch;
  /** The oldest first. */
  debts: readonly Debt[];
  /** The last row in which a server has changed its state. */
  lastRow: number;
  /** The last answer of its function; null before the first. */
  isTrue: boolean | null;
  wasEverTrue?: true;
}

function rulesOf(name: string, claim: Claim, calls: Calls) {
  const { events: next = [], bound: { us = 0, text: limit = '' } = {} } = claim;
  const { after = [], excuse, key } = claim.options ?? {};
  const isStrict = excuse === 'added';
  const isOfReplies = key && next.every((word) => OF_REQUESTS.includes(word) && word !== 'clientAsks');

  function dueUs({ stopwatch }: Timed, debt?: Debt): number {
    if (debt === undefined) return Infinity;
    if (!isStrict) return Math.max(debt.seenUs, stopwatch.fromUs) + us;
    return Math.max(debt.seenUs, stopwatch.fromUs + debt.readUs + us - stopwatch.readAt(0));
  }

  const keyOf = ({ seen, word }: NonNullable<Moment['event']>): unknown =>
    key &&
    calls.setting.calling(() => {
      const event = calls.eventOf(seen, word) as ClaimEvent;
      const value: unknown = withGuardedNumbers(() => key(event));
      if (value === null || typeof value === 'string' || Number.isFinite(value)) return value;
      throw wrongArgument('within', 'key(event)', "'text' | 1 | null", value);
    });

  /** Keeps the longest wait. @returns Whether any of this one has counted. */
  function measure(ghost: Timed, { sinceUs, seenUs, readUs }: Debt, atUs: number): boolean {
    const { stopwatch, [NOTES]: notes } = ghost;
    const countedUs = stopwatch.readAt(atUs) - (isStrict ? readUs : stopwatch.readAt(seenUs));
    const wait = longer(notes.wait, { us: atUs - sinceUs, excusedUs: atUs - sinceUs - countedUs, countedUs });
    const isHidden = !isStrict && atUs - Math.max(sinceUs, stopwatch.addedUs) > us && countedUs < us;
    const hidden = isHidden && warning(name, { id: 'account.ownExcuse', params: { name, limit } });
    ghost[NOTES] = { ...(hidden && { hidden }), ...notes, wait };
    return countedUs > 0 || stopwatch.fromUs <= atUs;
  }

  /** @param ends - The keys of the events that end a wait now. @returns Whether a wait has ended that counted. */
  function pay(ghost: Timed, atUs: number, ends: readonly unknown[], settled: Requests['latest']): boolean {
    let hasCounted = false;
    if (!ghost.isTrue && ends.length + settled.length === 0) return false;
    ghost.debts = ghost.debts.flatMap((debt) => {
      const isSettled = settled.some((one) => 'pending' in one && one.pending === debt.pending);
      const isPaid = ghost.isTrue ?? (ends.includes(debt.key) && (isSettled || !debt.pending));
      if (isPaid && measure(ghost, debt, atUs)) hasCounted = true;
      return isPaid ? [] : isSettled ? { ...debt, pending: undefined } : debt;
    });
    return hasCounted;
  }

  /** @returns Whether the wait is over at once. */
  function owe(ghost: Timed, seen: Occurrence, its?: unknown, sinceUs = seen.atUs): boolean {
    const [pending, readUs] = [isOfReplies ? seen.pending : undefined, ghost.stopwatch.readAt(sinceUs)];
    const unsent = pending && ghost.debts.find(({ unsentBy }) => unsentBy === seen.process);
    if (unsent) {
      const sent =
        its === null ? [] : { ...unsent, key: its, pending, rows: rowsOf(seen), unsentBy: undefined };
      ghost.debts = ghost.debts.flatMap((debt) => (debt === unsent ? sent : debt));
      return false;
    }
    if (its === null || (!pending && ghost.debts.some((one) => one.key === its))) return false;
    const debt = { sinceUs, readUs, seenUs: seen.atUs, rows: rowsOf(seen), key: its, pending };
    if (ghost.isTrue) measure(ghost, debt, seen.atUs);
    else ghost.debts = [...ghost.debts, debt];
    return ghost.isTrue === true;
  }

  /** A wait for a reply includes the time in which its client looks for a server. */
  function oweUnsent(ghost: Timed, seen: Occurrence): void {
    const [asked, { debts }] = [isOfReplies && after.includes('clientAsks') && unsentRequest(seen), ghost];
    if (!asked || debts.some(({ unsentBy }) => unsentBy === seen.process)) return;
    owe(ghost, asked, keyOf({ seen: asked, word: asked.kind }));
    ghost.debts = ghost.debts.map((debt) =>
      debts.includes(debt) ? debt : { ...debt, unsentBy: seen.process },
    );
  }

  /** A wait begins only when the function stops being true. */
  function noteFirstTruth(ghost: Timed, atUs: number): void {
    ghost.wasEverTrue = true;
    if (after.length > 0 || atUs <= us || ghost.stopwatch.addedUs > 0) return;
    const hidden = warning(name, { id: 'account.lateStart', params: { name, atUs } });
    ghost[NOTES] = { ...ghost[NOTES], hidden };
  }

  return { after, next, isStrict, dueUs, keyOf, measure, pay, owe, oweUnsent, noteFirstTruth };
}

export function withinProperty(name: string, claim: Claim, calls: Calls): Property<ZabProcess> {
  const { after, next, isStrict, dueUs, keyOf, measure, pay, owe, oweUnsent, noteFirstTruth } = rulesOf(
    name,
    claim,
    calls,
  );
  const words = [...new Set([...after, ...next])];
  return property<Timed, ZabProcess, Requests>({
    ...WATCHING,
    name,
    mood: 'eventually',
    init: () => ({
      ...calls.init({ idle: 'neverDue', events: after }),
      stopwatch: new Stopwatch(),
      debts: [],
      lastRow: -1,
      isTrue: null,
    }),
    copy: (ghost) => ({ ...calls.copy(ghost), stopwatch: ghost.stopwatch.copy() }),
    deadlineUs: (ghost) => dueUs(ghost, ghost.debts[0]),
    observe(ghost, seen, states, known) {
      const { stopwatch, watch, isTrue: wasTrue } = ghost;
      const [{ atUs }, [oldest], { writable }] = [seen, ghost.debts, watch.state];
      const isRare = stopwatch.note(seen, states, calls.setting);
      if (seen.kind === 'stateChanged') ghost.lastRow = seen.row;
      if (calls.momentsAt(ghost, seen, states, known).length > 0 && next.length === 0)
        ghost.isTrue = ask(ghost, atUs, calls);
      if (ghost.isTrue && !ghost.wasEverTrue) noteFirstTruth(ghost, atUs);
      const events = eventsNamed(words, seen, ghost, states, known);
      const ends = events.filter(({ word }) => next.includes(word)).map(keyOf);
      if (oldest) measure(ghost, oldest, atUs);
      let hasCounted = oldest && pay(ghost, atUs, ends, known.row === seen.row ? known.latest : []);
      const isFirst = ghost.debts.length === 0;
      oweUnsent(ghost, seen);
      for (const one of events)
        if (after.includes(one.word) && owe(ghost, one.seen, keyOf(one)) && !oldest) hasCounted = true;
      // A fault that causes no outage at all has kept the limit.
      if (after.length === 0 && wasTrue && (!ghost.isTrue || (isStrict && beginsFault(seen)))) {
        // That a write is stuck shows only after some seconds, but the outage began with that write.
        const isOutage = writable && !ghost.isTrue && calls.looks.others.writable === false;
        hasCounted = owe(ghost, seen, undefined, isOutage ? watch.outageAt(atUs)?.fromUs : atUs);
      }
      const last = ghost.debts.at(-1);
      if (isStrict && isRare) stopwatch.excuseAdded(seen, states);
      if (!isStrict && last && isFirst) stopwatch.fromUs = Infinity;
      if (!isStrict && last && (isRare || isFirst)) stopwatch.excuseAll(seen, states);
      const idle = last && stopwatch.fromUs < Infinity ? 'owed' : 'excused';
      if (last ?? oldest) ghost[DOUBT] = { idle, ...(last && { isOpen: true, dueUs: dueUs(ghost, last) }) };
      if (isLastTick(seen)) calls.end(ghost);
      return hasCounted ? HELD : null;
    },
    overdue: (ghost) => overdue(ghost, dueUs(ghost, ghost.debts[0]), claim, calls),
  });
}

function overdue(ghost: Timed, atUs: number, { events = [], bound }: Claim, calls: Calls): Violation {
  const { us = 0, text: limit = '' } = bound ?? {};
  const { sinceUs = 0, rows = [], key } = ghost.debts[0] ?? {};
  if (events.length === 0) ask(ghost, atUs, calls);
  else calls.looks.clear();
  const { fromUs } = ghost.stopwatch;
  const late =
    fromUs === atUs - us ? { countedFrom: moment(fromUs) } : { excused: moment(atUs - us - sinceUs) };
  const times = {
    within: limit,
    since: moment(sinceUs),
    ...(fromUs > sinceUs && atUs - us - sinceUs >= 1_000 && late),
  };
  const values = { ...times, key, waitsFor: events.join() || undefined };
  const [{ state }, outage] = [ghost.watch, ghost.watch.outageAt(atUs)];
  const found = calls.violation(ghost, { state, atUs }, [...rows, ghost.lastRow], false, values);
  const reason = inEachLanguage((language) => {
    const params = { limit, outage: outage ? say(outageText(outage), language) : null };
    return say({ id: 'account.overdue', params }, language);
  });
  return { ...found, own: { ...found.own, reason } };
}

function ask(ghost: Timed, atUs: number, calls: Calls): boolean {
  const { state } = ghost.watch;
  const answer = calls.ask(ghost, { state, atUs });
  if (typeof answer === 'string')
    throw new ScenarioError([], { id: 'option.claimThrows', params: { form: 'within', message: answer } });
  return answer;
}
