/** "The leader", "a follower" and "the rest", wherever servers are named. */
import { describe, expect, it } from 'vitest';
import { readStory, resolveScenario, runScenario } from '../../api/index.ts';
import { correctionAtPrompt } from '../../scenarios/story/intervention/corrections.ts';
import { zablab } from '../cli/terminal.ts';
import { oneIn } from '../support/amount.ts';

/** 5 leads. @returns The narration of all steps. */
async function told(...steps: readonly string[]): Promise<string> {
  const argv = [
    'run',
    '--servers',
    '5',
    '--until',
    '4s',
    '--detail',
    ...steps.flatMap((step) => ['--do', step]),
  ];
  const { code, out, err } = await zablab(argv, { columns: 200 });
  expect(code, out.slice(-600) + err).toBe(0);
  return out;
}

const idsIn = (out: string, pattern: RegExp): readonly string[] =>
  [...out.matchAll(pattern)].map(([, id = '']) => id).toSorted();

describe('in --do', () => {
  it.each(oneIn(5, ['leader', 'the leader | the rest', 'leader|rest', '5', '5|rest'], 1))(
    'partition %s',
    async (sides) => {
      expect(await told(`2s partition ${sides}`)).toContain('partitioned: 5 | 1, 2, 3 and 4');
    },
  );

  it.each(oneIn(2, ['slow the leader 5ms', 'blockPort leader quorum']))(
    '%s is about four links',
    async (step) => {
      const lines = (await told(`2s ${step}`)).match(
        /^ +2\.000 s .*(?:between|from) \d (?:and|to) .*\d.*$/gm,
      );
      expect(new Set(lines).size).toBe(4);
    },
  );

  it('cut leader rest cuts four links', async () => {
    expect(idsIn(await told('2s cut leader rest'), /between 5 and (\d) is cut/g)).toEqual([
      '1',
      '2',
      '3',
      '4',
    ]);
  });

  it('four followers are four servers', async () => {
    const four = 'follower, follower, follower, follower';
    expect(idsIn(await told(`2s pause ${four} for 1ms optional`), /(\d) is paused/g)).toEqual([
      '1',
      '2',
      '3',
      '4',
    ]);
    expect(await told(`2s partition ${four}`)).toMatch(/partitioned: \d, \d, \d and \d \| 5/);
  });

  it('the rest alone are those that the last fault has spared, or else all but the leader', async () => {
    const paused = async (...before: readonly string[]) =>
      idsIn(await told(...before, '3s pause the rest for 1ms optional'), /(\d) resumes/g);
    expect(await paused('2s kill 1,2')).toEqual(['3', '4', '5']);
    expect(await paused('2s partition 1,2,4|3,5')).toEqual(['1', '2', '4']);
    expect(await paused()).toEqual(['1', '2', '3', '4']);
  });

  it('a word means the server that it has stopped, where a stopped one is needed', async () => {
    expect(await told('2s kill leader', '3s loseDisk leader', '3.1s start the leader')).toContain(
      '5 gets a new',
    );
  });

  it('a write through the minority gets no reply, and that is an answer', async () => {
    expect(await told('2s partition leader,follower', '3s write /a=1 through=leader')).not.toContain(
      'optional',
    );
  });

  it('a partition without a leader heals nothing', async () => {
    const steps = ['0s partition 1|2|3', '1s partition leader'].flatMap((step) => ['--do', step]);
    const { out } = await zablab(['run', '--until', '3s', ...steps], { columns: 200 });
    expect(out).toContain('found nothing to act on');
    expect(out).not.toContain('is LEADING');
  });
});

const storyWith = (step: string, expected = '{ leader: any }'): string => `zablab: 3
ensemble: { servers: 3, tickTime: 100 }
steps:
  - { at: 0s, start: all }
  - { at: 2s, ${step} }
expect:
  - ${expected}
until: 5s
`;

const verdictOf = (text: string): string => runScenario(resolveScenario(readStory(text).scenario)).verdict;

describe('in a file', () => {
  it.each(['the leader', '[leader]', '[leader, the rest]', '[[the leader], rest]', '[3]'])(
    'partition: %s',
    (sides) => {
      expect(verdictOf(storyWith(`partition: ${sides}`, '{ state: { 2: LEADING, 3: LOOKING } }'))).toBe(
        'passed',
      );
    },
  );

  it.each([
    ['{ value: { at: the leader, path: /a, is: "1" } }', 'passed'],
    ['{ state: { leader: LEADING, the rest: FOLLOWING } }', 'passed'],
    ['{ mode: { rest: leader } }', 'failed'],
    ['{ value: { at: a follower, path: /a, is: "2" } }', 'failed'],
  ])('the expectation %s has %s', (expected, verdict) => {
    expect(verdictOf(storyWith('write: { path: /a, value: "1", through: follower }', expected))).toBe(
      verdict,
    );
  });

  it('an expectation about the leader does not pass without one', () => {
    expect(verdictOf(storyWith('kill: [leader, follower]', '{ epoch: { leader: 1 } }'))).toBe('noVerdict');
  });

  it('a comma within braces needs quotes', () => {
    expect(() =>
      readStory(storyWith('kill: 1').replace('at: 2s', 'after: appended with zxid 1.1, by 2')),
    ).toThrow('needs quotes: after: "appended with zxid 1.1, by 2"');
  });
});

it.each([
  ['crash the leader', 'kill leader'],
  ['isolate leader', 'partition leader'],
  ['cut 2', null],
  ['stauts', null],
  ['kill 2', null],
])('at a prompt, "%s" is corrected to %s', (typed, meant) => {
  expect(correctionAtPrompt(typed, [1, 2, 3])).toBe(meant);
});
