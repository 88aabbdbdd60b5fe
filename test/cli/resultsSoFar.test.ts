/** What `measure` and `explore` say about work that they have not finished. */
import { expect, it, onTestFinished } from 'vitest';
import { answerOf, builtProgram, folderWith } from './host.ts';

it('an interrupted measure gives the same runs of each row', async () => {
  const program = await builtProgram();
  const interruptedLater: typeof program = (argv, io) => {
    let asked = 0;
    return program(argv, { ...io, isInterrupted: () => ++asked > 5 });
  };
  const words = ['measure', '--runs', '3000', '--set', 'tickTime=500', '--json'];
  const { code, out, err } = await answerOf(interruptedLater, words);
  expect([code, err]).toEqual([130, 'it was interrupted before its end\n']);
  const twoRuns = { outages: Array(4).fill({ timesMs: [expect.any(Number), expect.any(Number)] }) };
  expect(JSON.parse(out)).toMatchObject({ ok: false, interrupted: true, measurements: [twoRuns, twoRuns] });
});

const explore = ['explore', 'one-write', '--bound', 'crashes=1,writes=1'];

it('an interrupted explore does not blame its limit of states', async () => {
  const { code, out } = await answerOf(await builtProgram(), explore, { interrupts: true });
  expect(code).toBe(130);
  expect(out).toContain('(the search was interrupted)');
});

it('a continued explore keeps the depth that it has reached', async () => {
  const folder = folderWith({});
  onTestFinished(() => folder.remove());
  const depthAfter = async (states: number): Promise<number> => {
    const words = [...explore, '--save', 'search', '--states', String(states), '--json'];
    return (
      JSON.parse((await answerOf(await builtProgram(), words, { directory: folder.path })).out) as {
        depth: number;
      }
    ).depth;
  };
  const first = await depthAfter(3_000);
  expect(await depthAfter(3_010)).toBeGreaterThanOrEqual(first);
});
