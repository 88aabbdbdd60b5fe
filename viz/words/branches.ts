/** Words about branches of a run: English. */
import type { Drift } from '../trace/trail.ts';

export const branchesInEnglish = {
  title: 'Branches',
  main: 'main',
  branch: 'Branch',
  shownBranch: 'Shown branch',
  rename: 'Rename',
  newName: 'Name of this branch',
  remove: 'Delete branch',
  undoKey: 'Undo (Z)',
  redoKey: 'Redo (Shift Z)',
  changes: (p: { count: number }) => (p.count === 1 ? '1 change' : `${p.count} changes`),
  noChanges: 'No faults were injected: this run is the story as written.',
  goThere: (p: { what: string }) => `Go to: ${p.what}`,
  removeChange: (p: { what: string }) => `Remove: ${p.what}`,
  notReached: 'not reached',
  drift: (p: Drift) => {
    const made = `This link was made with zablab ${p.zablab}.`;
    if (p.divergence === null) return `${made} This version runs the story differently.`;
    const { from, to } = p.divergence;
    if (to === null) return `${made} This version runs the story differently from some event after ${from}.`;
    return `${made} This version runs the story differently from an event between ${from} and ${to}.`;
  },
  keepLooking: 'Keep the link',
  forget: 'Link to this run instead',
  ofBranch: (p: { name: string; done: number }) => (p.done === 0 ? p.name : `${p.name} (${p.done})`),
  changed: (p: { shown: readonly string[]; more: number }) =>
    `Changed: ${p.shown.join('; ')}${p.more === 0 ? '' : `; and ${p.more} more`}.`,
  withoutBugs: 'no injected bug',
  resetChanges: 'Reset',
};
