/** What happened to each step of a story: faults, triggers and requests. */
import { disturbanceIn, type LaterFault } from '../../../model/client/faults/clientFault.ts';
import { pathsOf } from '../../../model/client/faults/requestPattern.ts';
import { takesZxid } from '../../../model/client/outcomes/replies.ts';
import { type Fault, type FaultOf, hindranceOf, isEnd, type Target } from '../../../sim/faults/fault.ts';
import { idleFaultsOf } from '../../../sim/faults/touches.ts';
import type { AuthoredStep } from '../../story/authored/authoredStep.ts';
import { isRequest, isService } from '../../story/resolve/clients.ts';
import type { Expectation, ResolvedScenario, RunDescription } from '../../story/resolve/resolved.ts';
import { LOST } from '../../story/words/replies.ts';
import type { Miss } from '../../text/account.ts';
import type { ZabRun } from '../runWith.ts';
import { type Account, type Entry, type Remark, together } from './account.ts';
import { type Effect, effectsOf, keys, repliesTo, requestIn } from './effects.ts';
import { affectsNoServer, isUnread } from './unaffected.ts';
import { calledOff } from './waits.ts';
import { asWritten, originOf, writtenPath } from '../../story/origin.ts';
import { groupBy } from '../../../sim/data/groupBy.ts';
import { numbersOf } from '../../story/resolve/verbsOfFaults.ts';

/** A line that a live ensemble was given, with the faults that it caused at once. */
export interface GivenVerb {
  readonly text: string;
  readonly faults: readonly Fault[];
}

/**
 * A step that names several servers, or is repeated, has happened if any of that has.
 *
 * @param kept - In a search: how many of the first steps are the user's. The others count together, as the added faults.
 * @param verbs - They are judged as steps are.
 */
export function stepEntries(
  { run: description, asked }: ResolvedScenario,
  run: ZabRun,
  kept?: number,
  verbs: readonly GivenVerb[] = [],
): readonly Entry[] {
  if (asked === undefined || kept === 0) return [];
  const planned = plannedOf(asked);
  const reader = new StepReader(description, run, kept === undefined ? 'own' : 'added');
  const steps = asked.steps.flatMap((step, index) => ('expect' in step ? [] : [{ step, index }]));
  const off = calledOff(description, run);
  const numbers = numbersOf(asked.steps);
  const stepsOfUser = steps.slice(0, kept);
  function missOf({ step, index }: (typeof steps)[number]): Miss | null {
    const indices = planned.get(index) ?? [];
    if ('waitFor' in step)
      return indices.some((one) => run.timesTaken(one) > 0) ? null : reader.missOf(indices);
    const miss = step.error !== undefined && reader.hasReply(indices) ? null : reader.missOf(indices);
    // A user who adds a request to a built-in story asks what becomes of it, and an error or no reply is an answer.
    const isAnswer = ['unanswered', 'refused'].includes(miss?.why ?? '');
    return isAnswer && index >= (asked?.background ?? Infinity) ? null : miss;
  }
  const own = [...groupBy(stepsOfUser, ({ index }) => numbers[index])].flatMap(([number, parts]): Account => {
    const [{ step: first, index }] = parts;
    const isCalledOff = parts.some((one) => planned.get(one.index)?.some((place) => off.has(place)));
    // A wait is judged as an expectation, which also answers for the steps that it has called off.
    if ('waitFor' in asWritten(first) || isCalledOff) return [];
    const path = writtenPath(asked, ['steps', index]);
    const about = { name: String(number), ...(kept === undefined && { path }) };
    const missed = parts.flatMap((one) => {
      const miss = missOf(one);
      return miss === null ? [] : { step: one.step, miss };
    });
    // Most of the links between two sites carry nothing. Their steps are optional, unless none has an effect.
    const shown = missed.find(({ step }) => step.optional !== true) ?? missed[parts.length - 1];
    if (shown === undefined) return [{ kind: 'step', ...about, outcome: 'seen' }];
    const isBegun = shown.miss.why === 'late' && missed.length < parts.length;
    const remark = missedStep(shown.step, isBegun ? { why: 'unfinished' } : shown.miss);
    return [{ ...remark, ...about, ...(index < (asked.background ?? 0) && { isOptional: true }) }];
  });
  const added = steps.slice(stepsOfUser.length).filter(({ step }) => !isRequest(step) && !isService(step));
  const isAnySeen = added.some(({ index }) => reader.missOf(planned.get(index) ?? []) === null);
  return [
    ...own,
    ...[...new Set(asked.leftOut?.map(asWritten))].map((step, index) => ({
      ...missedStep(step, { why: 'late' }),
      name: `left out ${index + 1}`,
    })),
    ...(added.length === 0 ? [] : [isAnySeen ? ADDED_SEEN : ADDED_MISSED]),
    ...together(
      verbs.flatMap(({ text, faults }) => {
        const miss = reader.missOfVerb(faults);
        return miss === null ? [] : [missedVerb(text, miss)];
      }),
    ).slice(0, VERBS_NAMED_MAX),
  ];
}

/** @returns For each step of a story, by its index, those of the plan into which it was unfolded. */
export function plannedOf({
  origins,
}: NonNullable<ResolvedScenario['asked']>): ReadonlyMap<number, number[]> {
  const planned = new Map<number, number[]>();
  for (const [index, path] of origins.entries())
    if (path?.[0] === 'steps') planned.set(Number(path[1]), [...(planned.get(Number(path[1])) ?? []), index]);
  return planned;
}

/** More would not change the verdict. */
export const VERBS_NAMED_MAX = 20;
export const VERB_CHARACTERS_MAX = 100;

export function missedVerb(text: string, miss: Miss): Remark {
  const verb = text.slice(0, VERB_CHARACTERS_MAX);
  return {
    kind: 'step',
    name: `verb ${verb}`,
    outcome: 'missed',
    text: { id: 'live.verb', params: { verb, ...miss } },
  };
}

/** A test sends these to clean up, whether or not there is something to end. */
const ENDS: readonly Fault['kind'][] = ['start', 'resume', 'heal', 'release'];

/** With `apart`, those of the other servers come later. A command or a fault of a disk may be the end of one. */
const withoutEnds = (action: readonly LaterFault[]): readonly Fault[] =>
  action.flatMap(({ fault, afterUs }) => (afterUs === 0 || hindranceOf(fault) === 'process' ? [fault] : []));

export const ADDED_SEEN: Entry = { kind: 'run', name: 'added faults', outcome: 'seen' };
export const ADDED_MISSED: Remark = {
  ...ADDED_SEEN,
  outcome: 'missed',
  text: { id: 'account.noAddedFault', params: {} },
};

export const missedStep = (step: AuthoredStep, miss: Miss): Omit<Remark, 'name'> => ({
  kind: 'step',
  outcome: 'missed',
  text: { id: 'account.step', params: { step: inOneLine(step), ...miss } },
  ...(step.optional === true && { isOptional: true }),
});

const TEXT_MAX = 40;

/** Nearly as a story file has it. */
export function inOneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inOneLine).join(', ')}]`;
  if (typeof value !== 'object' || value === null) {
    const text = String(value);
    return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;
  }
  // `--do` gives each step its place within an instant.
  const fields = Object.entries(originOf(value)?.part ?? value).filter(([key]) => key !== 'behind');
  return `{ ${fields.map(([key, one]) => `${key}: ${inOneLine(one)}`).join(', ')} }`;
}

/** Is asked about the steps in their order: where two ask for the same, the second needs it to have happened twice. */
class StepReader {
  private readonly plan: ResolvedScenario['run']['steps'];
  private readonly servers: RunDescription['ensemble']['servers'];
  private readonly run: ZabRun;
  private readonly effectOf: ((key: string) => Effect) | undefined;
  private readonly mayBeLost: boolean;
  private readonly idle = new Map<Fault, number>();
  private readonly untouched = new Map<Fault, number>();
  private readonly untilUs: number;
  private readonly used = new Map<string, number>();
  private expectations: readonly Expectation[] | undefined;

  /** @param faults - `added`: a search has added some. What they stop shows nothing, since it may be refused in all other runs. */
  constructor({ steps, ensemble, untilUs }: RunDescription, run: ZabRun, faults: 'own' | 'added') {
    this.untilUs = untilUs;
    this.mayBeLost = faults === 'own';
    this.plan = steps;
    this.servers = ensemble.servers;
    this.run = run;
    this.effectOf = effectsOf(run);
    for (let one = idleFaultsOf(run.world); one !== null; one = one.before) {
      const counts = one.isUntouched === true ? this.untouched : this.idle;
      counts.set(one.fault, (counts.get(one.fault) ?? 0) + 1);
    }
  }

  /** @param indices - Of the steps of the plan that it was unfolded into. @returns Null if it has happened. */
  missOf(indices: readonly number[]): Miss | null {
    const taken = indices.flatMap((index) => {
      const { action } = this.plan[index] ?? {};
      const times = this.run.timesTaken(index);
      return action?.do === 'fault' && times > 0 ? [{ fault: action.fault, times }] : [];
    });
    const [first] = indices;
    if (taken.length === 0)
      return { why: first !== undefined && this.waitsForEvent(first) ? 'noEvent' : 'late' };
    // The end that `for` adds is no effect of its own.
    const begun = taken.filter(({ fault }) => !isEnd(fault));
    const applied = (begun.length > 0 ? begun : taken).filter(
      ({ fault, times }) => times > (this.idle.get(fault) ?? 0),
    );
    const touching = applied.filter(
      ({ fault, times }) => times > (this.idle.get(fault) ?? 0) + (this.untouched.get(fault) ?? 0),
    );
    const faults = (touching.length > 0 ? touching : applied).map(({ fault }) => fault);
    const miss = this.missOfApplied(faults);
    if (miss !== null || faults.some(({ kind }) => kind === 'command')) return miss;
    if (indices.every((index) => this.isAtEnd(index))) return { why: 'lastInstant' };
    return touching.length > 0 ? null : untouchedMiss(faults);
  }

  hasReply(indices: readonly number[]): boolean {
    return indices.some((index) => {
      const { action } = this.plan[index] ?? {};
      const replies = action?.do === 'fault' ? repliesTo(action.fault, this.run) : [];
      return replies.length > 0;
    });
  }

  /** Nothing can follow from such a fault, unless it violates a property at once. */
  private isAtEnd(index: number): boolean {
    const moment = this.plan[index]?.moment;
    const isLast = moment?.kind === 'at' && moment.us >= this.untilUs;
    return this.run.timesTaken(index) === 0 || (isLast && this.run.breachCount === 0);
  }

  /** A live ensemble reports by itself the triggers that still wait. */
  missOfVerb(faults: readonly Fault[]): Miss | null {
    const [first] = faults;
    const what = first && disturbanceIn(first)?.fault;
    const action = what?.kind === 'arm' ? what.trigger.action : [];
    const meant = what?.kind === 'arm' && typeof action !== 'string' ? withoutEnds(action) : faults;
    if (meant.every(({ kind }) => ENDS.includes(kind))) return null;
    const miss = this.missOfCaused(faults);
    return miss?.why === 'unfired' ? null : miss;
  }

  /** Of the faults of a verb or a trigger. Their requests may still be under way. */
  private missOfCaused(all: readonly Fault[]): Miss | null {
    const faults = all.filter(({ kind }) => !ENDS.includes(kind));
    if (faults.length === 0) return null;
    const applied = faults.filter((fault) => !this.idle.has(fault));
    const asks = applied.some(
      (fault) => fault.kind === 'command' && requestIn(fault.command as object) !== null,
    );
    if (asks) return null;
    // In real time, it is chance whether a packet or a timer meets a short fault.
    const isUnused = (fault: Fault): boolean =>
      this.untouched.has(fault) && ['disk', 'hang'].includes(fault.kind);
    return this.missOfApplied(applied) ?? (applied.every(isUnused) ? untouchedMiss(applied) : null);
  }

  private missOfApplied(all: readonly Fault[]): Miss | null {
    const applied = all.filter((fault) => !affectsNoServer(fault, this.servers, this.run));
    const last = applied.at(-1);
    if (last === undefined) return { why: 'idle' };
    if (last.kind === 'disk')
      return applied.every((fault) => isUnread(fault, this.run)) ? { why: 'unread' } : null;
    // All of them mean the same client, or arm the same trigger.
    return this.missedEffect(last);
  }

  private waitsForEvent(index: number): boolean {
    const kind = this.plan[index]?.moment.kind;
    if (kind === 'then') return this.run.timesTaken(index - 1) === 0 && this.waitsForEvent(index - 1);
    return kind === 'when';
  }

  private missedEffect(fault: Fault): Miss | null {
    if (this.effectOf === undefined) return null;
    if (fault.kind === 'hold') return this.take(keys.hold(fault.name)) ? null : { why: 'noMessage' };
    if ((fault.kind === 'kill' || fault.kind === 'pause') && this.isClient(fault.process))
      return this.effectOf(keys.client(Number(fault.process))).times > 0 ? null : { why: 'noClient' };
    if (fault.kind !== 'command') return null;
    const command = fault.command as { readonly do?: string; readonly session?: string };
    if (command.do === 'expire')
      return this.take(keys.hit('expire', command.session ?? '')) ? null : { why: 'noClient' };
    const disturbance = disturbanceIn(fault);
    if (disturbance === null) return this.missedRequest(fault, this.effectOf);
    const { client, fault: what } = disturbance;
    if (what.kind === 'arm') {
      const { text, action } = what.trigger;
      if (!this.take(keys.trigger(text, typeof action === 'string' ? action : 'trigger')))
        return { why: 'unfired' };
      if (typeof action === 'string' || action.length === 0) return null;
      if (action.every((later) => this.idle.has(later.fault))) return { why: 'idle' };
      return this.missOfCaused(withoutEnds(action));
    }
    if (what.kind === 'move') {
      if (this.take(keys.move(client, what.servers))) return null;
      return { why: this.effectOf(keys.client(client)).times > 0 ? 'notMoved' : 'noClient' };
    }
    // `any` has fired a trigger, so it is there.
    if (what.kind === 'rejoin' || client === 'any') return null;
    const isHit =
      what.kind === 'disconnect' || what.kind === 'expire'
        ? this.take(keys.hit(what.kind, client))
        : this.effectOf(keys.client(client)).times > 0;
    return isHit ? null : { why: 'noClient' };
  }

  /** A write has happened once a leader has proposed it: its loss may be the point of the story. */
  private missedRequest(fault: FaultOf<'command'>, effectOf: (key: string) => Effect): Miss | null {
    const command = fault.command as { readonly do?: string };
    const process = Number(fault.process);
    if (command.do === 'open') return effectOf(keys.client(process)).times > 0 ? null : { why: 'unanswered' };
    const request = requestIn(command);
    // It closes a session.
    if (request === null && command.do === 'ask')
      return effectOf(keys.client(process)).times > 0 ? null : { why: 'noClient' };
    if (request === null) return null;
    const key = keys.reply(process, request);
    const { error } = effectOf(key);
    // Of several steps that ask for the same change, each has its own reply.
    const own =
      error !== null && command.do === 'ask' && takesZxid(request) ? repliesTo(fault, this.run) : [];
    const refusal = own.includes('OK') ? undefined : own.find((word) => word !== LOST);
    if (refusal !== undefined) return { why: 'refused', error: refusal };
    const isProposed = error === null && takesZxid(request) && this.take(keys.proposal(request));
    if (this.take(key) || isProposed) return null;
    // A story that has shown its violation often needs only the session of a write.
    if (
      this.mayBeLost &&
      error === null &&
      (this.take(keys.loss(process, request)) || this.run.breachCount > 0)
    )
      return null;
    this.expectations ??= this.run.judgements.flatMap(({ expectation, doubt }) =>
      doubt === undefined ? [expectation] : [],
    );
    if (this.expectations.some((one) => expectsFailure(one, pathsOf(request), error))) return null;
    const twin = this.used.has(key) && { hasTwin: true as const };
    return error === null ? { why: 'unanswered', ...twin } : { why: 'refused', error };
  }

  private isClient(process: Target): boolean {
    return typeof process === 'number' && !this.servers.some(({ id }) => id === process);
  }

  private take(key: string): boolean {
    const used = this.used.get(key) ?? 0;
    if ((this.effectOf?.(key).times ?? 0) <= used) return false;
    this.used.set(key, used + 1);
    return true;
  }
}

function untouchedMiss([fault]: readonly Fault[]): Miss {
  if (fault?.kind === 'disk' || fault?.kind === 'hang')
    return { why: fault.kind === 'disk' ? 'noFailure' : 'noWork' };
  return { why: fault !== undefined && 'process' in fault ? 'tooShort' : 'noPacket' };
}

/** Whether the story says that a request gets no reply. */
const expectsFailure = (expectation: Expectation, paths: readonly string[], error: string | null): boolean =>
  error === null &&
  expectation.kind === 'unanswered' &&
  (expectation.paths === 'all' || paths.some((path) => expectation.paths.includes(path)));
