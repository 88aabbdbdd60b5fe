/** Words about exercises: English. The tasks are in `exercises.ts`. */
export interface Changes {
  readonly changes: number;
  readonly changesMax: number;
}

export const exercisesInEnglish = {
  title: 'Exercises',
  intro: 'The page marks your solution, and its link is what you hand in.',
  marks: {
    unchanged: () => 'Select a server to inject a fault, or change the start times under "What if?".',
    tooMany: (p: Changes) => `${p.changes} changes; at most ${p.changesMax} are allowed. Undo some.`,
    notYet: (p: Changes) => `Not solved yet, with ${p.changes} of ${p.changesMax} changes.`,
    solved: (p: Changes) => `Solved, with ${p.changes} of ${p.changesMax} changes.`,
  },
  handIn: 'Link to hand in',
};
