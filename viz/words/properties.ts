/** Words about properties and about what broke: English. */
import { grouped } from '../../scenarios/text/format.ts';

export const propertiesInEnglish = {
  now: 'Now',
  wholeRun: 'Whole run',
  standings: {
    holds: 'holds',
    broken: 'violated',
    notExercised: 'nothing to check',
    pending: 'not due yet',
    reached: 'reached',
    notReached: 'not reached',
  },
  heldIn: (p: { cases: number }) => `held in ${grouped(p.cases)} ${p.cases === 1 ? 'check' : 'checks'}`,
  groups: {
    broken: 'Violated',
    always: 'Safety properties',
    eventually: 'Liveness properties',
    reached: 'Coverage goals',
  },
  moods: {
    always: 'must hold at every moment',
    eventually: 'must become true by a deadline',
    sometimes: 'states that some runs should reach; missing one is not a violation',
  },
  summary: (p: {
    held: number;
    undecided: number;
    notExercised: number;
    broken: number;
    reached: number;
    places: number;
  }) =>
    `Properties in this run: ${p.held} held, ${p.undecided === 0 ? '' : `${p.undecided} undecided, `}${p.notExercised} had nothing to check, ${p.broken} violated. ${p.reached} of ${p.places} coverage goals reached.`,
  jumpToBreach: 'Go to the violation',
  jumpTo: (p: { time: string }) => `Go to ${p.time}`,
  withValues: (p: { sentence: string; values: string }) => `${p.sentence.replace(/\.$/, '')} (${p.values}).`,
  property: 'Property',

  // The card about what broke, and where a failure comes from.
  holds: (p: { property: string }) => `Not violated here: ${p.property}`,
  notChecked: (p: { property: string }) =>
    `Not checked here, because only your own test can check it: ${p.property}`,
  brokeAt: (p: { time: string }) => `The property was violated at ${p.time} in the original run`,
  recorded: (p: { zablab: string }) => `Found by zablab ${p.zablab}. This is the original run.`,
  byMeaning: (p: { zablab: string; percent: number | null }) =>
    `Found by zablab ${p.zablab}. This version runs the story differently${p.percent === null ? '' : `, so the random decisions of the original run were replayed; ${p.percent} % of them still apply`}. This run cannot be changed.`,
  changedRun: (p: { zablab: string }) => `Found by zablab ${p.zablab}, then changed: this is another run.`,
  cutShort: (p: { time: string }) => `Shown up to ${p.time}.`,
};
