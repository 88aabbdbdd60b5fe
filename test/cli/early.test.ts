/** A command says that a long run has failed before it explains why, and does not search a story that does not pass. */
import { expect, it, onTestFinished } from 'vitest';
import { answerOf, builtProgram, folderWith } from './host.ts';

const story = (steps: string): string => `zablab: 3
ensemble: { servers: 4, variants: [half-is-a-quorum] }
bugs: fixed
steps:
  - { at: 0s, start: all }
${steps}`;

const files = {
  'late.yaml': story(`  - { at: 1s, write: { path: /a, value: x, count: 300 } }
  - { at: 10s, partition: [[1, 2], [3, 4]] }
until: 40s`),
  'cases.yaml': `zablab: 3
ensemble: { servers: 3 }
forEach: leader
steps:
  - { at: 0s, start: all }
until: 2s
expect: [{ leader: none }]`,
};

async function answer(...argv: readonly string[]) {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  return await answerOf(await builtProgram(), argv, { directory: folder.path });
}

it.each(['run', 'check', 'diagnose'])(
  '%s names the violation of a long run ahead of its report, once',
  async (command) => {
    const { err } = await answer(command, 'late.yaml');
    expect(err.match(/^late\.yaml: .* is violated$/gm)).toHaveLength(1);
  },
);

it('check --fuzz stops at the first case that fails, and says that it has not searched', async () => {
  const { out, code } = await answer('check', 'cases.yaml', '--fuzz', '50');
  expect(out).toContain('not searched: the story does not pass');
  expect(out).toContain('cases.yaml#1');
  expect(out).not.toMatch(/3 cases/);
  expect(code).toBe(1);
});
