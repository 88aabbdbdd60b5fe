/** Words about exercises: English. The tasks are in `scenarios/story/exercises.ts`. */
export const exercisesInEnglish = {
  title: 'Exercises',
  intro:
    'Change a run to solve a task. The page checks your solution, and gives you a link or a file to hand in.',
  met: 'met:',
  notMet: 'not met:',
  solved: 'Solved.',
  notYet: 'Not solved yet.',
  handIn: 'Link to hand in',
  handInFile: 'Save a file to hand in',
  onlyHere: 'This link opens only on this computer. For other computers, save the file below.',
  homework: {
    title: (p: { homework: string; student: string }) =>
      `Homework ${p.homework}${p.student === '' ? '' : `: ${p.student}`}`,
    student: 'Your name, as in the class list',
    draw: 'Show my election',
    rename: 'Correct my name',
    task: 'After a power failure, five servers have these values on their disks. You can answer once, and play the election afterwards.',
    whoLeads: 'Which server will lead?',
    whichRung: 'What decides between that server and the next best?',
    answer: 'Answer',
  },
  changes: (p: { changes: number; changesMax: number }) =>
    `The story of the exercise, with at most ${p.changesMax} ${p.changesMax === 1 ? 'change' : 'changes'}: ${p.changes} so far`,
};
