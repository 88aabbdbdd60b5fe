/** The command line, compiled with the tests. */
import { main } from '../../cli/entries/zablab.ts';
import { type Answer, answerOf, type Terminal } from './host.ts';

export { type Answer, binary, folderWith, repository, zablabProcess } from './host.ts';

/** Runs `zablab` with these arguments in this process. */
export const zablab = (argv: readonly string[], terminal: Terminal = {}): Promise<Answer> =>
  answerOf(main, argv, terminal);

/** A small story that ends as expected. */
export const smallStory = `zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all, apart: 100ms }
expect:
  - { leader: any }
until: 5s
`;
