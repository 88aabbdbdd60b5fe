/** Words of lessons: English. What a lesson says is in its own file. */
export const lessonsInEnglish = {
  title: 'Lessons',
  intro: 'Each lesson plays a run of the simulator and asks you what will happen next.',
  minutes: (p: { minutes: number }) => `${p.minutes} min`,
  done: '✓ done',
  step: (p: { step: number; steps: number }) => `${p.step} of ${p.steps}`,
  leave: 'Leave',
  goOn: 'Continue',
  skip: 'Skip',
  back: 'Back to the lesson',
  right: '✓ Right.',
  wrong: '✗ Not quite.',
  nextLesson: (p: { title: string }) => `Next: ${p.title}`,
  explore: 'Explore on your own',
  again: 'Start again',
};
