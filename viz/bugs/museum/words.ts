/** Words about recorded failures and their bugs: English. */
export const museumInEnglish = {
  title: 'Bugs in action',
  intro:
    'Real bugs of ZooKeeper, and rules that are left out. Each violates a property; "Compare" shows the same run with the fix beside it.',
  beside: 'Compare',
  besideOf: (p: { variant: string }) => `Compare: ${p.variant}, with and without the bug`,
  switchedOn: 'Switched on:',
  switchOff: 'Switch it off and run again',
};
