/** Each command that the program suggests is typed, and must not be refused. */
import { expect, it } from 'vitest';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { interventionVerbs } from '../../../scenarios/story/intervention/verbs.ts';
import { adviceFor, commandsPrintedBy, expectToWork, mistakes } from '../../cli/advice.ts';
import { oneIn } from '../../support/amount.ts';
import { zablab } from '../../cli/terminal.ts';

it.each(Object.entries(mistakes))('%s: each refusal ends in a command that works', async (_kind, all) => {
  const lines = oneIn(14, all);
  const advice: string[] = [];
  for (const line of lines) advice.push(...[(await adviceFor(line)) ?? []].flat());
  expect(advice.length).toBeGreaterThan(lines.length / 4);
  // A list of all that can be typed is the last resort.
  expect(advice.filter((command) => command.endsWith('--help')).length).toBeLessThanOrEqual(
    Math.ceil(advice.length / 10),
  );
});

it.each(interventionVerbs.map(({ verb }) => verb))('help %s has an example that passes', async (verb) => {
  const commands = await commandsPrintedBy(['help', verb]);
  expect(commands.at(-1)).toContain(`"10s ${verb}`);
  for (const command of commands) await expectToWork(command);
});

it.each(['--help', 'run --help', 'list --help', 'run', 'run split-brain', 'run zookeeper-1208'])(
  'the commands that "%s" prints work',
  async (line) => {
    for (const command of await commandsPrintedBy(line.split(' '))) await expectToWork(command);
    expect((await zablab(line.split(' '))).code).toBe(0);
  },
);

it('a story that teaches is found by its title, in each language, on one screen', async () => {
  for (const { name, title } of oneIn(6, stories))
    for (const words of [title.en, title['zh-CN']]) {
      const { out } = await zablab(['list', words]);
      expect(out, words).toMatch(new RegExp(`^  ${name} `, 'm'));
      expect(out.trimEnd().split('\n').length, words).toBeLessThanOrEqual(40);
    }
});
