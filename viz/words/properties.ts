/** Words about properties and about what broke: English. */
import { grouped } from '../../scenarios/text/format.ts';

export const propertiesInEnglish = {
  now: 'Now',
  wholeRun: 'Whole run',
  standings: {
    holds: 'holds',
    broken: 'violated',
    notExercised: 'not exercised',
    pending: 'not due yet',
    reached: 'reached',
    notReached: 'not reached',
  },
  heldIn: (p: { cases: number }) => `held in ${grouped(p.cases)} ${p.cases === 1 ? 'case' : 'cases'}`,
  groups: {
    broken: 'Violated',
    always: 'Always',
    eventually: 'Eventually',
    reached: 'Situations that a run may reach',
  },
  moods: {
    always: 'true at every moment',
    eventually: 'becomes true in time',
    sometimes: 'may happen; a run that never reaches it has not tested it',
  },
  summary: (p: { held: number; notExercised: number; broken: number; reached: number; places: number }) =>
    `Properties in this run: ${p.held} held, ${p.notExercised} not exercised, ${p.broken} violated. It reaches ${p.reached} of ${p.places} situations.`,
  jumpToBreach: 'Go to the violation',
  jumpTo: (p: { time: string }) => `Go to ${p.time}`,
  withValues: (p: { sentence: string; values: string }) => `${p.sentence.replace(/\.$/, '')} (${p.values}).`,
  property: 'Property',

  // The card about what broke, and where a failure comes from.
  chain: (p: { count: number }) => (p.count === 1 ? 'Cause, in 1 step' : `Cause, in ${p.count} steps`),
  holds: (p: { property: string }) => `Not violated here: ${p.property}`,
  notChecked: (p: { property: string }) => `Only its own test can check this in another run: ${p.property}`,
  brokeAt: (p: { time: string }) => `It was violated at ${p.time} in the recorded run`,
  recorded: (p: { zablab: string }) => `Found by zablab ${p.zablab}. This is the recorded run.`,
  byMeaning: (p: { zablab: string; percent: number }) =>
    `Found by zablab ${p.zablab}. This version runs it differently, so its random decisions were replayed; ${p.percent} % of them still apply. This run cannot be changed.`,
  changedRun: (p: { zablab: string }) => `Found by zablab ${p.zablab}, then changed: this is another run.`,
  cutShort: (p: { time: string }) => `Shown up to ${p.time}.`,
};
