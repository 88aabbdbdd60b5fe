/** A claim as a property. It counts a case only if the claim had something to look at. */
import type { Requests } from '../../../model/client/outcomes/requests.ts';
import type { ZabProcess } from '../../../model/index.ts';
import { type Finding, HELD, type Property, property, type SeenObservation } from '../../../sim/index.ts';
import { isLastTick } from '../../../sim/tick.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { ZabStates } from '../serverFacts.ts';
import { Calls, type Ghost, type Moment, rowsOf, type Setting } from './calls.ts';
import type { Claim } from './forms.ts';
import { eventsNamed, OF_REQUESTS } from './requestEvents.ts';
import { pathsComparedBy, requireNoSlip } from './source/requireNoSlip.ts';
import { WATCHING } from './watch.ts';
import { withinProperty } from './within.ts';

/** @returns The paths that the claim names in comparisons. */
function readSource({
  event,
  events = event === null ? [] : [event],
  test,
  options,
}: Claim): ReadonlySet<string> {
  if (options?.key !== undefined) requireNoSlip(options.key, [[...options.after, ...events]]);
  if (test === null) return new Set();
  const parameters = events.length === 0 ? (['view'] as const) : ([events, 'view'] as const);
  requireNoSlip(test, parameters);
  return pathsComparedBy(test, parameters);
}

export function claimProperty(name: string, claim: Claim, setting: Setting): Property<ZabProcess> {
  const { form, event: word, test } = claim;
  const compared = setting.calling(() => readSource(claim));
  const calls = new Calls(test ?? (() => true), setting, form, compared);
  if (form === 'within') return withinProperty(name, claim, calls);
  const { events = word === null ? [] : [word] } = claim;

  function judge(ghost: Ghost, moment: Moment, seen: SeenObservation): Finding | null {
    const answer = calls.ask(ghost, moment);
    // For these, true is the exception. An error that is thrown cannot stand for it.
    if (typeof answer === 'string' && (form === 'sometimes' || form === 'never'))
      throw new ScenarioError([], { id: 'option.claimThrows', params: { form, message: answer } });
    if (answer !== (form === 'always' || form === 'atEnd'))
      return moment.atUs < seen.atUs
        ? { ...calls.violation(ghost, moment, [], answer), atUs: moment.atUs }
        : calls.violation(ghost, moment, rowsOf(seen), answer);
    const idle = calls.idleOf(moment.state, form === 'never' ? 'absence' : 'values');
    if (form === 'sometimes') return null;
    if (word !== null || idle === null) return HELD;
    calls.noteIdle(ghost, idle);
    return null;
  }

  function judgeAll(ghost: Ghost, moments: readonly Moment[], seen: SeenObservation): Finding | null {
    let finding: Finding | null = null;
    for (const moment of moments)
      if (finding === null || finding === HELD) finding = judge(ghost, moment, seen) ?? finding;
    return finding;
  }

  function observe(
    ghost: Ghost,
    seen: SeenObservation,
    states: ZabStates,
    known: Readonly<Requests>,
  ): Finding | null {
    if (word === null && form !== 'atEnd')
      return judgeAll(ghost, calls.momentsAt(ghost, seen, states, known), seen);
    ghost.watch.note(seen, states, known);
    const now = (): Moment => ({ state: ghost.watch.refresh(states, known), atUs: seen.atUs });
    if (!isLastTick(seen)) {
      const moments = eventsNamed(events, seen, ghost, states, known).map((event) => ({ ...now(), event }));
      return judgeAll(ghost, moments, seen);
    }
    const canCome = (one: string): boolean =>
      OF_REQUESTS.includes(one)
        ? Object.keys(ghost.tasks).length > 0
        : known.clients.size > 0 || !['sessionChanged', 'watchFired'].includes(one);
    // That an event has not come is known at the end.
    return form === 'atEnd'
      ? judge(ghost, now(), seen)
      : form === 'never' && events.some(canCome)
        ? HELD
        : null;
  }

  const unseen = word === null ? 'nothing' : form === 'never' ? 'noCause' : 'noEvent';
  return property<Ghost, ZabProcess, Requests>({
    ...WATCHING,
    name,
    mood: form === 'sometimes' ? 'sometimes' : 'always',
    init: () => calls.init({ idle: form === 'sometimes' ? 'notReached' : unseen, events }),
    copy: (ghost) => calls.copy(ghost),
    observe(ghost, seen, states, known) {
      const finding = observe(ghost, seen, states, known);
      if (isLastTick(seen) && (finding === null || finding === HELD)) calls.end(ghost);
      return finding;
    },
  });
}
