/**
 * A single fault that violates a safety property is often the first half of a harm: some server now lacks what it has vouched for. So such
 * a run is continued with each fault that makes the ensemble depend on the files of some servers: at rest, and at each moment of a write.
 */
import { RandomChoices } from '../../scenarios/run/randomChoices.ts';
import { answersIn } from '../../scenarios/run/harm/lostWrite.ts';
import { endingIn } from '../added/faults.ts';
import type { Frame } from '../added/frame.ts';
import { noteworthyIn } from '../guided/abstractStates.ts';
import { Branch, type Point } from '../guided/branch.ts';
import { type Look, lookAt } from './likeness.ts';
import { type NextFault, nextFaults } from './nextFaults.ts';
import { hasRecovered, lastingMsFor, restUsOf, SECOND_US, writeAtLeaders } from './tries.ts';

interface Moment {
  readonly point: Point;
  readonly look: Look;
  readonly isInWrite: boolean;
}

/** The order in which the disks get a write is random, and each order gives other moments. */
const WRITES = 4;
const WRITE_US = SECOND_US / 2;
/** For each server. With more, the servers are in a loop. */
const STRETCH_EVENTS = 600;

const goesOn = { isEnd: () => false, noteworthy: () => null };

export class OneMoreFault {
  private readonly frame: Frame;
  private readonly choices: RandomChoices;
  private readonly restUs: number;
  /** The moments that have got their faults. Ids are part of the key, since they decide elections. */
  private readonly seen = new Set<string>();

  constructor(frame: Frame, seed: string) {
    this.frame = frame;
    this.choices = new RandomChoices(seed, 'one more fault');
    this.restUs = restUsOf(frame);
  }

  /** @param unsound - After a violation. */
  *after(unsound: Point): Generator<{ readonly from: Point; readonly branch: Branch }> {
    for (const moment of this.newMoments(unsound))
      for (const fault of this.faultsAt(moment))
        yield { from: moment.point, branch: this.play(moment.point, fault) };
  }

  private newMoments(unsound: Point): readonly Moment[] {
    const moments: Moment[] = [];
    const note = (branch: Branch, isInWrite: boolean): void => {
      const look = lookAt(branch, String);
      const stepsDone = this.frame.stepsMs.filter((ms) => ms * 1_000 <= branch.run.world.nowUs).length;
      const key = [isInWrite, stepsDone, ...look.marks].join(';');
      if (!this.seen.has(key)) moments.push({ point: branch.point(), look, isInWrite });
      this.seen.add(key);
    };
    const branch = new Branch(unsound, {
      ...goesOn,
      noteworthy: (seen, on) => {
        if (noteworthyIn(seen, this.frame.ids)?.kind === 'logSynced') note(on, true);
        return null;
      },
    });
    note(branch, false);
    if (moments.length === 0) return moments;
    const session = { client: branch.root.clients[0] ?? 1, session: 'kept' } as const;
    for (let left = WRITES; left > 0 && writeAtLeaders(branch, 1, session); left--) {
      const answers = answersIn(branch.run).length;
      this.playFor(branch, WRITE_US);
      note(branch, false);
      if (answersIn(branch.run).length === answers) break;
    }
    return moments;
  }

  /** Only a power failure can take back what a disk has just been given. */
  private faultsAt({ look, isInWrite }: Moment): readonly NextFault[] {
    const verbs = isInWrite
      ? ['powerOff']
      : ['restart', 'powerOff', ...(look.disagreement > 0 ? ['partition'] : [])];
    const all = nextFaults(this.frame, look, { earlier: [], isRace: isInWrite }, this.choices);
    return all.filter(({ verb }) => verbs.includes(verb)).toSorted((a, b) => a.rank - b.rank);
  }

  private play(from: Point, { action, rests }: NextFault): Branch {
    const branch = new Branch(from, goesOn);
    const atMs = Math.ceil((from.run.world.nowUs + 1) / 1_000);
    branch.act(() => (action ? endingIn(this.frame, action, atMs, lastingMsFor(rests, this.restUs)) : []));
    if (branch.depth === from.depth) return branch;
    for (let left = this.restUs; left > 0 && !hasRecovered(branch); left -= SECOND_US)
      this.playFor(branch, SECOND_US);
    // Two servers are compared once they have applied the same transaction.
    if (writeAtLeaders(branch, 1)) this.playFor(branch, 2 * SECOND_US);
    return branch;
  }

  private playFor(branch: Branch, us: number): void {
    branch.playUntil(branch.run.world.nowUs + us, STRETCH_EVENTS * this.frame.ids.length);
  }
}
