/**
 * Lists the single faults of a user's story, and plays them. The list follows from the story and the seed, so each thread and each machine can
 * compute it again and play any part of it.
 */
import { propertyRecords } from '../../model/properties/all.ts';
import { hasStopped } from '../../scenarios/run/account/waits.ts';
import { harmNames, propertyOfHarm, ruleAgainst } from '../../scenarios/run/harm/harm.ts';
import { servingServers, writableLeader } from '../../scenarios/run/outages/service.ts';
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import type { AuthoredAction } from '../../scenarios/story/authored/authoredStep.ts';
import { addedVerbs, diskVerbs, drawAddedAt, endingIn } from '../added/faults.ts';
import type { Frame } from '../added/frame.ts';
import { lastingMsOf } from '../added/ownFaults.ts';
import { noteworthyIn } from '../guided/abstractStates.ts';
import { Branch, type Point, startOf } from '../guided/branch.ts';
import { actionIn, stepOf, verbOf } from '../../scenarios/story/parts.ts';
import type { Listed } from '../subject.ts';
import { type Look, lookAt, rolesIn } from './likeness.ts';
import { nextFaults } from './nextFaults.ts';
import { rootsFrom } from './roots.ts';
import {
  hasRecovered,
  isPastHelp,
  keptIn,
  lastingMsFor,
  restUsOf,
  SECOND_US,
  writeAtLeaders,
} from './tries.ts';
import { SERVICE_WATCHES } from '../../scenarios/run/outages/serviceWatches.ts';
import { hasExited, stayingOut } from '../../scenarios/run/outages/staysOut.ts';
import type { ProcessId } from '../../sim/index.ts';

interface Candidate {
  readonly from: Point;
  /** The fault, then what must follow its end. None: the story without a fault. */
  readonly steps: readonly AuthoredAction[];
  /** The same for the same fault within one second, and at the same pace. */
  readonly name: string;
  /** Only one write is added. Some bugs need a server that has logged nothing since it joined. */
  readonly isQuiet?: boolean;
}

export const hasFault = ({ steps }: Candidate): boolean => steps.length > 0;

/** What later tries need to know of a try. Its branch would keep a whole run in memory. */
interface Try {
  hasStopped: boolean;
}

/** Each state at rest, with the try that has reached it first. */
export type Reached = Map<string, Try>;

/** Gets each moment at which a fault could come. */
type Note = (on: Branch, pace: 'busy' | 'calm', besides?: 'newSession' | 'snapshot') => void;

interface Listeners {
  readonly note?: Note;
  /** Gets each new state at rest after a violation that the story does not have without a fault. */
  readonly onUnsound?: (on: Branch) => void;
}

/** In units of the time in which servers come to rest: over before a timeout, just after the shorter one, and after both. */
const RESTS = [0.3, 1.1, 2.3];
/** A step that is due so soon gets a write before it, and a moment for faults. */
const AHEAD_US = 2 * SECOND_US;
/** Servers may vote thousands of times while a fault lasts. With more events, they are in a loop. */
const LOOP_EVENTS = 50_000;
/** Of one kind, at a moment at which the servers are busy. */
const BUSY_FORMS = 3;
/** These take seconds to have an effect, so one message more or less before them hardly matters. */
const GRADUAL = ['clock', 'delay', 'dropPackets', 'flap', 'majoritiesRing'];
/** After a violation of these, a state may look sound and still come to harm. The other properties would only take time. */
const ABOUT_DATA = propertyRecords.flatMap((one) =>
  one.mood !== 'sometimes' && (one.harm === 'lost' || one.harm === 'disagree') ? one.name : [],
);
/** For each form that is wanted. A verb with fewer forms gives the same ones again. */
const DRAWS = 6;

const MAY_CHANGE_SERVICE = new Set(SERVICE_WATCHES);

export class SingleFaults {
  readonly candidates: Candidate[] = [];
  /** Branches in which a wait has reached its time limit, or that have come to the same state as such a branch. */
  readonly stopped = new WeakSet<Branch>();
  /** The longest time without writes that each branch has played. */
  readonly outagesUs = new WeakMap<Branch, number>();
  /** The servers that stay out after the fault of a branch, although they serve at the end of the story. */
  readonly absent = new WeakMap<Branch, readonly ProcessId[]>();
  private serving: readonly ProcessId[] | null = null;
  /** How many properties the story violates without a fault. */
  private ownBreaches = 0;
  private readonly frame: Frame;
  private readonly choices: RandomChoices;
  private readonly restUs: number;
  private readonly roles: ReturnType<typeof rolesIn>;

  /** Plays the story without faults, and takes the moments from these runs. */
  constructor(frame: Frame, seed: string) {
    this.frame = frame;
    this.choices = new RandomChoices(seed, 'single faults');
    this.restUs = restUsOf(frame);
    this.roles = rolesIn(frame);
    const known = new Set<string>();
    const note: Note = (on, pace, besides) => {
      const { look, key } = this.stateOf(on);
      // A fault at rest may be new at the next step, or just noticed, or long known.
      const ahead = pace === 'calm' ? [AHEAD_US, this.restUs] : [];
      const moment = [
        pace,
        key,
        besides,
        ...ahead.map((us) => on.run.isStepDue(on.run.world.nowUs + us)),
      ].join();
      if (!known.has(moment)) this.list(on.point(), look, pace);
      known.add(moment);
    };
    const ofHarms = harmNames.flatMap((harm) => [propertyOfHarm(harm), ruleAgainst[harm]]);
    const [only, kept] = [[...ofHarms, ...ABOUT_DATA], frame.story.steps.length];
    const beginning = { kept, expected: frame.expected, clients: 3, watchesHarms: true, limits: frame, only };
    const start = (): Point =>
      startOf({ ...frame.story, seed: String(this.choices.below(1_000_000)) }, beginning);
    for (const root of rootsFrom(start, frame)) {
      const plain = { ...root, steps: [], name: '' };
      const { run } = this.play(plain, new Map(), { note });
      const serving = servingServers(run.world.states());
      this.ownBreaches = Math.max(this.ownBreaches, run.breachCount);
      this.serving = serving.filter((id) => this.serving?.includes(id) ?? true);
      this.candidates.push(plain);
    }
    // Neighbours often lead to the same state, from which only one of them is continued.
    const isLate = ({ steps: [first] }: Candidate): number =>
      Number(diskVerbs.some((verb) => verb in (first ?? {})));
    this.candidates.sort(
      (a, b) => isLate(a) - isLate(b) || Number(a.name > b.name) - Number(a.name < b.name),
    );
  }

  play(candidate: Candidate, reached: Reached, listeners: Listeners): Branch {
    const [{ from, steps }, { note }] = [candidate, listeners];
    let [sinceUs, outageUs] = [null as number | null, 0];
    const branch = new Branch(from, {
      isEnd: isPastHelp,
      noteworthy: (seen, on) => {
        const { world } = on.run;
        const isRecent = sinceUs !== null || world.nowUs < on.overUs + this.restUs;
        if (isRecent && seen.some(({ kind }) => MAY_CHANGE_SERVICE.has(kind))) {
          outageUs = Math.max(outageUs, world.nowUs - (sinceUs ?? world.nowUs));
          sinceUs = writableLeader(world.states()) === null ? (sinceUs ?? world.nowUs) : null;
        }
        // Each step of the story is seen as a fault.
        if (note && (noteworthyIn(seen, this.frame.ids) || seen.some(({ kind }) => kind === 'fault')))
          note(on, 'busy', seen.some(({ kind }) => kind === 'snapshotTaken') ? 'snapshot' : undefined);
        return null;
      },
    });
    if (hasFault(candidate)) {
      branch.act(() => steps);
      writeAtLeaders(branch, 1, keptIn(from));
    }
    const own: Try = { hasStopped: false };
    const alike = this.follow(branch, candidate, { reached, own }, listeners);
    if (alike === null) branch.play({ quietUs: 0, awaitsOwed: true });
    own.hasStopped = hasStopped(branch.run) || alike?.hasStopped === true;
    if (own.hasStopped) this.stopped.add(branch);
    if (alike === null && !branch.isOver && !branch.isCutShort && hasFault(candidate)) {
      // A procedure that has stopped leaves servers out that the rest of it would bring in.
      const isCounted = (id: ProcessId): boolean => !hasStopped(branch.run) || hasExited(id, branch.run);
      this.absent.set(branch, stayingOut(branch.run, (this.serving ?? []).filter(isCounted)));
    }
    // A fault that delays the first election, or makes an outage longer, has not begun that outage.
    if (writableLeader(from.run.world.states()) !== null) this.outagesUs.set(branch, outageUs);
    return branch;
  }

  /** Plays to the end of the story, with a write in each new state. @returns The try that has done the rest already, if any. */
  private follow(
    branch: Branch,
    candidate: Candidate,
    { reached, own }: { readonly reached: Reached; readonly own: Try },
    { note, onUnsound }: Listeners,
  ): Try | null {
    const { run, overUs } = branch;
    let firstLeader: number | null = null;
    for (let isLast = false; !isLast;) {
      // The run says when the steps come: a fault delays those that wait for a condition.
      isLast = !run.isStepDue(Infinity) && run.world.nowUs >= overUs;
      branch.isCutShort = !this.rest(branch) && !branch.isOver;
      if (branch.isCutShort || branch.isOver) break;
      const isInForce = run.world.nowUs < overUs;
      const { key: looks, look } = this.stateOf(branch);
      // A leader that is paused with an open proposal looks like any other, but may commit it when it resumes.
      const open = look.all.map(({ logged, applied }) => logged > applied);
      const key = isInForce ? [looks, candidate.name, ...open].join() : looks;
      const first = reached.get(key);
      const isSound =
        run.breachCount <= this.ownBreaches && (isInForce || writableLeader(run.world.states()) !== null);
      if (isSound && hasFault(candidate) && first !== undefined && first !== own) return first;
      reached.set(key, own);
      if (run.breachCount > this.ownBreaches && first === undefined) onUnsound?.(branch);
      if (candidate.isQuiet ? branch.depth === 0 : first !== own) this.write(branch, candidate);
      if (note === undefined) continue;
      const leader = writableLeader(run.world.states());
      firstLeader ??= leader;
      // The session of the single write is at the first leader. A later leader that is cut off would propose no write.
      if (candidate.isQuiet || (leader !== null && leader !== firstLeader))
        note(branch, 'calm', candidate.isQuiet ? undefined : 'newSession');
    }
    return null;
  }

  private write(branch: Branch, candidate: Candidate): void {
    const isFirst = branch.depth === 0;
    if (!writeAtLeaders(branch, 1, hasFault(candidate) ? {} : keptIn(branch))) return;
    // A `write` gives its znode neither a time nor an owner.
    const create = { path: '/owned', by: branch.root.clients[1] ?? 1, ephemeral: true };
    if (isFirst && !candidate.isQuiet) branch.act(() => [{ create }]);
    this.playTo(branch, branch.run.world.nowUs + SECOND_US / 2);
  }

  varied(): Omit<Listed, 'runs' | 'plannedRuns' | 'defaultRuns'> {
    const all = this.candidates.filter(hasFault);
    const faults = all.map(({ steps: [first] }) => stepOf({ at: '0s' }, { ...first }));
    return {
      faults: all.length,
      kinds: [...new Set(faults.map(verbOf))],
      servers: this.frame.ids,
      moments: new Set(all.map(({ from }) => from)).size,
      lengthsMs: [...new Set(faults.map(lastingMsOf))].filter((ms) => ms > 0).sort((a, b) => a - b),
    };
  }

  /** Plays until the servers are at rest, or until shortly before the next step. @returns False after a harm or in a loop. */
  private rest(branch: Branch): boolean {
    const { run } = branch;
    const fromUs = Math.floor(run.world.nowUs / SECOND_US) * SECOND_US;
    for (let us = 2 * AHEAD_US; this.playTo(branch, fromUs + us); us += SECOND_US)
      if (us >= this.restUs || run.isStepDue(fromUs + us + AHEAD_US) || hasRecovered(branch)) return true;
    return false;
  }

  private playTo(branch: Branch, untilUs: number): boolean {
    const { world } = branch.run;
    branch.playUntil(untilUs, LOOP_EVENTS + 10 * this.frame.events - world.eventCount);
    return !branch.isOver && world.nowUs >= untilUs;
  }

  private stateOf(branch: Branch): { readonly look: Look; readonly key: string } {
    const look = lookAt(branch, (id) => String(this.roles.get(id)));
    const { stepsLeft, breachCount } = branch.run;
    const left = stepsLeft.filter(({ moment }) => moment.kind !== 'every').length;
    return { look, key: [left, breachCount, ...look.marks.toSorted()].join(';') };
  }

  /** While servers are busy, there are many moments. So each kind gets one length, and the forms and lengths take turns. */
  private list(from: Point, look: Look, pace: 'busy' | 'calm'): void {
    const { frame, choices, restUs } = this;
    const atMs = Math.ceil((from.run.world.nowUs + 1) / 1_000);
    const likely = nextFaults(frame, look, { earlier: [], isRace: pace === 'busy' }, choices);
    const fixed = likely.map(({ action, rests }) =>
      action === undefined ? [] : endingIn(frame, action, atMs, lastingMsFor(rests, restUs)),
    );
    const isDrawn = (verb: string): boolean =>
      pace === 'calm' || !likely.some((one) => one.verb === verb && one.action !== undefined);
    const drawn = (frame.verbs ?? addedVerbs).filter(isDrawn).flatMap((verb) =>
      (pace === 'calm' ? RESTS : [choices.pick(RESTS)]).flatMap((rests) => {
        const given = { atMs, aim: null, number: 0, lastingMs: lastingMsFor(rests, restUs) };
        const ofVerb = { ...frame, verbs: [verb] };
        const wanted = pace === 'calm' ? frame.ids.length : GRADUAL.includes(verb) ? 1 : BUSY_FORMS;
        const forms = Array.from({ length: DRAWS * wanted }, () =>
          drawAddedAt(ofVerb, given, choices).map((step, index) =>
            index === 0 ? stepOf({}, actionIn(step)) : step,
          ),
        );
        return [...distinct(forms).values()].slice(0, wanted);
      }),
    );
    const second = String(Math.floor(atMs / 1_000)).padStart(9);
    for (const [text, steps] of distinct([...fixed, ...drawn]))
      this.candidates.push({ from, steps, name: second + text + pace });
  }
}

const distinct = (faults: readonly (readonly AuthoredAction[])[]) =>
  new Map(faults.filter(({ length }) => length > 0).map((steps) => [JSON.stringify(steps), steps]));
