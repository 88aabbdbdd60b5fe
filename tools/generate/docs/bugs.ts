/** `docs/bugs.md`: the bugs that a story can switch on. */
import { variants } from '../../../model/index.ts';
import { table } from './markdown.ts';

export const bugsPage = `# Bugs to switch on

A variant is the model with one rule broken on purpose. \`ensemble: { variants: [half-is-a-quorum] }\`
switches one on in a story, \`zablab fuzz --bug half-is-a-quorum\` searches for a run that shows it.
Those with a JIRA id were bugs of ZooKeeper; the others are invented, to show what a rule is for.

${table(
  ['name', 'title', 'what a server does differently'],
  variants.map(({ name, title, sentence }) => [name, title, sentence]),
)}
`;
