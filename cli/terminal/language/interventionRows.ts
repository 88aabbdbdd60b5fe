/** What `--do` takes, in no language: each verb and what goes with it. */
import { formsIn } from '../../../scenarios/story/intervention/frontEnds.ts';
import { targetWords } from '../../../scenarios/story/intervention/targets.ts';

export const interventionRows: readonly (readonly [string, string])[] = [
  ...formsIn('do').map(
    ({ name, usage, syntax }) =>
      [name, `${usage}${syntax === 'zkCli' ? ' (zkCli)' : ''}`.slice(name.length + 1)] as const,
  ),
  ['SERVERS', ['3', '1,2', 'all', ...targetWords].join(' | ')],
];
