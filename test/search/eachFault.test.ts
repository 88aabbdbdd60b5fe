/** `fuzz --max-faults 1 --runs all` and `check --fuzz all`. */
import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../cli/terminal.ts';

const storyOf = (ensemble: string, ...steps: readonly string[]): string =>
  `zablab: 3\nensemble: { tickTime: 200, ${ensemble} }\nsteps: [{ at: 0s, start: all }, ${steps.join(', ')}]\n`;

const folder = folderWith({
  'two.yaml': storyOf('servers: 2', '{ at: 1s, write: { path: /a, value: 1 } }'),
  'early.yaml': storyOf(
    'servers: 3, variants: [deliver-at-proposal]',
    '{ at: 1s, write: { path: /a, value: 1 } }',
  ),
  'waits.yaml': storyOf(
    'servers: 3',
    '{ then: 0s, waitFor: all, atMost: 5s }',
    '{ then: 60s, restart: 1 }',
    '{ then: 0s, waitFor: all, atMost: 2s }',
    '{ then: 0s, restart: 2 }',
  ),
});
afterAll(() => folder.remove());

const EACH = '--max-faults 1 --runs all';
const typed = (line: string) => zablab(line.split(' '), { directory: folder.path, columns: 200 });

interface Document {
  readonly found: boolean;
  readonly levels: readonly { readonly stopped: number }[];
  readonly singleFaults: { readonly faults: number; readonly tried: number; readonly harm: string | null };
}

async function searched(line: string) {
  const { code, out } = await typed(`fuzz ${line} ${EACH} --workers 1 --json`);
  return { code, ...(JSON.parse(out) as Document) };
}

it('ends by itself after each fault, and says what was varied', async () => {
  const { code, found, singleFaults } = await searched('two.yaml --faults reset');
  expect({ code, found }).toEqual({ code: 0, found: false });
  expect(singleFaults).toMatchObject({ tried: singleFaults.faults, kinds: ['reset'], servers: [1, 2] });
  const { out } = await typed('check two.yaml --no-built-in --fuzz all --faults reset --workers 1');
  expect(out).toContain(
    `tried: each of ${singleFaults.faults} single faults, and no combination; only reset`,
  );
});

it('looks for each harm, unless --find names one', async () => {
  const any = await searched('early.yaml --faults pause');
  expect(any).toMatchObject({
    code: 1,
    found: true,
    singleFaults: { harm: expect.stringMatching(/write|data/) as string },
  });
  const one = await searched('early.yaml --faults pause --find outage');
  // No known bug explains the violations of this procedure, so they fail the search without an outage, too.
  expect(one).toMatchObject({ code: 1, found: false, singleFaults: { harm: null } });
});

it('follows a procedure that waits, and counts where it stops', async () => {
  const { code, levels } = await searched('waits.yaml --faults pause');
  expect(code).toBe(0);
  expect(levels[0]?.stopped).toBeGreaterThan(0);
});

it('has no verdict without any fault', async () => {
  expect(await searched('two.yaml --faults loseReply')).toMatchObject({
    code: 3,
    singleFaults: { faults: 0 },
  });
});

it.each([
  ['fuzz two.yaml --runs all', 'give --max-faults 1'],
  ['fuzz two.yaml --runs all --max-faults 2', 'give --max-faults 1'],
  [`fuzz ${EACH}`, 'needs a story'],
  [`fuzz two.yaml ${EACH} --for 1s`, 'cannot be combined'],
  [`fuzz two.yaml ${EACH} --full`, 'cannot be combined'],
  [`fuzz two.yaml ${EACH} --faults reset --only 999`, '--only: expected an integer from 0 to'],
  ['fuzz two.yaml --runs 5 --only 2', 'cannot be combined'],
  ['check --fuzz all', 'give a story'],
  ['check two.yaml --fuzz all --max-faults 2', 'give --max-faults 1'],
])('refuses %s', async (line, reason) => {
  const { code, err } = await typed(line);
  expect(err).toContain(reason);
  expect(code).toBe(2);
});

it('names the worst faults short of a harm, and each command plays what its line says', async () => {
  const { out } = await typed(`fuzz waits.yaml ${EACH} --faults restart --workers 1 --json`);
  const { worst } = (
    JSON.parse(out) as { singleFaults: { worst: Record<'kind' | 'text' | 'command', string>[] } }
  ).singleFaults;
  expect(worst.map(({ kind }) => kind)).toEqual(['absence', 'stop', 'outage']);
  expect(worst[0]?.text).toMatch(/never serves? again after .*ZOOKEEPER-1653/);
  const played = [];
  for (const { command } of worst.slice(0, 2)) played.push((await typed(command.replace('zablab ', ''))).out);
  expect(played).toEqual([
    expect.stringContaining('refuses to start'),
    expect.stringMatching(/procedure stops/),
  ]);
  expect(played[0]).not.toContain('all servers serve again');
});
