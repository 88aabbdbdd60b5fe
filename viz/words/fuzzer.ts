/** Words of "Find a failure": English. */
import type { SearchState } from '../trace/searching.ts';

const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

export const fuzzerInEnglish = {
  title: 'Break a rule, and run the fuzzer',
  rule: 'Switch off',
  rules: {
    'half-is-a-quorum': 'A quorum is more than half',
    'vote-ignores-zxid': 'Votes compare the last zxid',
    'vote-by-id': 'Ids only break ties',
    'epoch-is-round': 'Each leader gets a new epoch',
    'ack-before-sync': 'Write to disk before the ACK',
    'deliver-at-proposal': 'Apply only after the commit',
    'no-trunc': 'Remove what the leader lacks',
    '': 'Nothing: keep all rules',
  },
  instead: (mistake: string) => `Instead: ${mistake}`,
  withFixes: "The search runs with zablab's fixes of the other bugs.",
  prediction: 'I predict',
  predictions: {
    '': 'Choose a harm…',
    'split-brain': 'Split brain: two leaders',
    'lost-write': 'An answered write is lost',
    'different-data': 'Servers serve different data',
    outage: 'An outage: nobody leads',
    none: 'No failure',
  },
  find: 'Find a failure',
  stop: 'Stop',
  searching: 'Trying random faults…',
  shrinking: 'A run has failed. Shrinking its story…',
  counts: ({ runs, faults, failed, shrinking }: SearchState) =>
    `${counted(runs, 'run')} with ${counted(faults, 'fault')}; ${failed} failed.${shrinking ? ` Shrinking: ${shrinking.from} → ${counted(shrinking.steps, 'action')} in ${counted(shrinking.attempts, 'attempt')}.` : ''}`,
  stopped: 'Stopped.',
  held: (runs: number) => `All properties held in ${counted(runs, 'run')}. That is evidence, not a proof.`,
  found: 'The fuzzer has found this story.',
  right: 'You predicted this harm.',
  wrong: 'You predicted no failure.',
  other: 'The harm that you predicted is not in this story.',
  restore: 'Restore the rule',
  breakAgain: 'Break it again',
  restored: 'The same story, with the rule restored: no property is violated.',
  stillFails: 'The story also fails with the rule restored, so it has another cause.',
  repeat: 'Link and command',
  link: 'Link to this run',
  command: 'Command for this run',
  digest: (digest: string) => `Both give the digest ${digest}.`,
};
