/** Words of the menu Files: English. */
import type { Verdict } from '../../scenarios/run/account/account.ts';
import { grouped } from '../../scenarios/text/format.ts';

export const filesInEnglish = {
  open: 'Open a file',
  chooseFile: 'Story, capsule, recording, trace or logs of servers',
  openHelp: 'You can also drop the file on the page, or paste a story. Nothing is uploaded.',
  opened: (p: { name: string }) => `Opened ${p.name}.`,
  openedOtherRun: (p: { name: string }) =>
    `Opened ${p.name}. Another version of zablab wrote this trace, and this version runs its story differently.`,
  openedInMemory: (p: { name: string }) =>
    `Opened ${p.name}. It is too large for a link, so it is lost when you close the page.`,
  cases: (p: { count: number; failed: number; open: number }) =>
    `This story has ${p.count} cases${p.failed + p.open === 0 ? ', and all pass' : ''}${p.failed === 0 ? '' : `; ${p.failed} ${p.failed === 1 ? 'fails' : 'fail'}`}${p.open === 0 ? '' : `; ${p.open} ${p.open === 1 ? 'has' : 'have'} no verdict`}. Shown:`,
  storyCase: (label: string, verdict: Verdict) =>
    `${label} (${{ passed: 'passes', failed: 'fails', noVerdict: 'no verdict' }[verdict]})`,
  unreadable: (p: { name: string }) => `${p.name} cannot be read.`,
  fromLogs: 'What the logs show',
  clock: (p: { time: string }) => `In the logs it is now ${p.time}.`,
  rolesOnly:
    'The roles that the logs show. Nothing here is simulated: no story was found whose run agrees with these logs.',
  logOf: (p: { name: string }) => `Server ${p.name}`,
  noWrites: 'No writes',
  badLogsLink: 'This link is invalid or incomplete. Open the logs again.',
  keep: 'Save or share this run',
  link: 'Link to this moment',
  noLink: 'This run is too large for a link. Save it as a story.',
  command: 'Command for this run',
  saveFirst: (p: { file: string }) => `First save the story as ${p.file}.`,
  copy: 'Copy',
  copied: 'Copied.',
  selected: 'Selected. Press Ctrl+C to copy.',
  savePicture: 'Save the picture (SVG)',
  savePng: 'Save the picture (PNG)',
  saveSteps: 'Save all steps for slides (ZIP)',
  embed: 'HTML to embed this run',
  savePage: 'Save as one HTML file',
  saveStory: 'Save as a story (YAML)',
  saveTrace: 'Save the trace (NDJSON)',
  working: 'Working …',
  failed: 'Nothing to save.',
  saved: (p: { name: string }) => `Saved as ${p.name}.`,
  passes: 'This story passes.',
  fails: 'This story fails.',
  otherRun: 'Its run differs from the one that is shown, which only the capsule repeats.',
  savedRows: (p: { rows: number }) => `Saved ${grouped(p.rows)} trace entries.`,
  savedFirstRows: (p: { rows: number }) =>
    `Saved the first ${grouped(p.rows)} trace entries. The whole trace is too large for a browser; use the command with --trace.`,
  languageName: 'Language',
  help: 'Help',
  preset: 'Layout',
  presets: { explore: 'Explore', lab: 'Lab', present: 'Present' },
  theme: 'Theme',
  themes: { system: 'System', light: 'Light', dark: 'Dark' },
};
