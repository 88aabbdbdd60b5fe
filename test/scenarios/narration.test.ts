import { describe, expect, it } from 'vitest';
import {
  type Language,
  type Line,
  narrateAll,
  resolveScenario,
  runScenario,
  type Scenario,
  storyNamed,
  tell,
} from '../../api/index.ts';
import { narrateEnding } from '../../scenarios/run/narration/ending.ts';
import { beginNarration, copyNarration, narrate } from '../../scenarios/run/narration/narrate.ts';
import { stories } from '../../scenarios/story/builtIn/stories.ts';
import { moment } from '../../scenarios/text/format.ts';
import { Trace } from '../../sim/index.ts';
import { everyFault } from './everyFault.ts';
import { oneIn } from '../support/amount.ts';

function narrated(story: Scenario) {
  const scenario = resolveScenario(story);
  const trace = new Trace();
  const result = runScenario(scenario, { trace });
  const lines = [...narrateAll(scenario, trace.rows()), ...narrateEnding(scenario, result)];
  return { scenario, trace, result, lines };
}

const freshFive = storyNamed('fresh-five') as Scenario;

const transcript = (lines: readonly Line[], language: Language): string =>
  lines.map((line) => `${moment(line.atUs).padStart(9)}  ${tell(line, language)}\n`).join('');

/** Changes of state that are decisions: a server that starts or looks again decides nothing. */
const DECISIONS: readonly string[] = ['electedByVotes', 'joinedLeader'];

const keyLines = (lines: readonly Line[]): readonly Line[] => lines.filter(({ weight }) => weight === 'key');

it('a server that is killed before its first vote is not among those that start', () => {
  const steps = [
    { at: '0s', start: 'all' },
    { at: '1ms', kill: 1 },
  ] as const;
  const { lines } = narrated({ zablab: 3, ensemble: { servers: 3, startup: '20ms' }, steps, until: '1s' });
  expect(transcript(keyLines(lines), 'en')).toMatch(/ s {2}2 and 3 start: round 1/);
});

describe('the narration of fresh-five', () => {
  const { lines } = narrated(freshFive);

  it('is 20 to 30 lines', () => {
    expect(keyLines(lines).length).toBeGreaterThanOrEqual(20);
    expect(keyLines(lines).length).toBeLessThanOrEqual(30);
  });

  it('reads like this in English', async () => {
    await expect(transcript(keyLines(lines), 'en')).toMatchFileSnapshot('golden/fresh-five.en.txt');
  });

  it('reads like this in Chinese', async () => {
    await expect(transcript(keyLines(lines), 'zh-CN')).toMatchFileSnapshot('golden/fresh-five.zh-CN.txt');
  });

  it('gives each change of mind with its reason', () => {
    const english = keyLines(lines).map((line) => tell(line, 'en'));
    expect(english).toContain('1 now votes for 2: same epoch 0, same zxid 0.0, larger id 2 > 1');
    expect(english).toContain(
      '4 follows 3 at once, without the 200ms wait: it has heard 1, 2 and 3 name 3 as leader of round 1',
    );
  });
});

describe('the narration of every story', () => {
  it('has a line for each decision of each server', () => {
    for (const story of oneIn(10, stories)) {
      const { trace, lines } = narrated(story);
      const decisions = [...trace.rows()].filter(
        ({ kind, data }) =>
          kind === 'stateChanged' && DECISIONS.includes((data as { reason: string }).reason),
      );
      const rowsOfLines = lines
        .filter(({ id }) => id === 'line.elected' || id === 'line.joined')
        .map(({ row }) => row);
      expect(rowsOfLines, story.name).toEqual(decisions.map(({ i }) => i));
    }
  });

  it('gives the reason that the trace gives, whatever it is', () => {
    const clock = narrated(storyNamed('recovery-by-clock') as Scenario).lines.map((line) => tell(line, 'en'));
    expect(clock).toContain('1 hears of round 6 from 2: it leaves round 5 and restarts its vote count');
    const epoch = narrated(storyNamed('recovery-by-epoch') as Scenario).lines.map((line) => tell(line, 'en'));
    expect(epoch).toContain('2 now votes for 1: larger epoch 4 > 3');
    const zxid = narrated(storyNamed('recovery-by-zxid') as Scenario).lines.map((line) => tell(line, 'en'));
    expect(zxid.filter((line) => line.includes('larger zxid 3.9 > 3.8'))).not.toEqual([]);
  });

  it('folds repetitions: two servers that ask for 30 seconds are two lines', () => {
    const asking = keyLines(narrated(storyNamed('two-of-five') as Scenario).lines).filter(
      ({ id }) => id === 'line.asksAgain',
    );
    expect(asking.map(({ node }) => node)).toEqual([1, 2]);
  });

  it('forks with its run: a copy taken anywhere continues with the same lines', () => {
    const { scenario, trace, lines } = narrated(everyFault);
    const narration = beginNarration(scenario);
    const rows = [...trace.rows()];
    const half = Math.floor(rows.length / 2);
    for (const row of rows.slice(0, half)) narrate(narration, row);
    const copy = copyNarration(narration);
    const rest = (from: typeof copy): readonly Line[] =>
      rows.slice(half).flatMap((row) => narrate(from, row) ?? []);
    expect(rest(copy)).toEqual(rest(narration));
    expect(rest(copyNarration(beginNarration(scenario))).length).toBeLessThanOrEqual(lines.length);
  });

  it('is plain data that survives a trip to another thread', () => {
    for (const { lines } of [narrated(everyFault), narrated(freshFive)]) {
      expect(JSON.parse(JSON.stringify(lines))).toEqual(lines);
    }
  });

  it('is the same for a run and for its trace written to a file and read again', () => {
    const { scenario, trace, lines } = narrated(everyFault);
    const read = [...trace.rows()].map((row) => JSON.parse(JSON.stringify(row)) as typeof row);
    const again = [...narrateAll(scenario, read)];
    expect(again).toEqual(lines.slice(0, again.length));
  });
});

describe('a link between servers that the story does not name', () => {
  const cutLines = (startAt: string): readonly string[] =>
    keyLines(
      narrated({
        zablab: 3,
        name: 'unnamed-link',
        title: { en: 'A link of the leader', 'zh-CN': '领导者的一条链路' },
        asks: { en: 'Which link is it?', 'zh-CN': '是哪一条？' },
        source: 'invented',
        ensemble: { servers: 3 },
        network: { partitions: 'stall' },
        steps: [
          { at: startAt, start: 'all' },
          { at: '2s', cut: ['leader', 'a follower'] },
          { at: '3s', heal: ['leader', 2] },
        ],
        until: '5s',
      }).lines,
    )
      .filter(({ atUs }) => atUs === 2_000_000)
      .map((line) => tell(line, 'en'));

  it('has their ids', () => {
    expect(cutLines('0s')).toEqual([expect.stringMatching(/^The link between 3 and [12] is cut$/)]);
  });

  it('is not reported as cut where no server leads', () => {
    expect(cutLines('4s')).toEqual([]);
  });
});

describe('a story in which everything happens', () => {
  it('reads like this in English', async () => {
    await expect(transcript(keyLines(narrated(everyFault).lines), 'en')).toMatchFileSnapshot(
      'golden/every-fault.en.txt',
    );
  });

  it('reads like this in Chinese', async () => {
    await expect(transcript(keyLines(narrated(everyFault).lines), 'zh-CN')).toMatchFileSnapshot(
      'golden/every-fault.zh-CN.txt',
    );
  });
});

describe('a quorum', () => {
  const weights = storyNamed('weights') as Scenario;
  const texts = (story: Scenario, language: Language): readonly string[] =>
    narrated(story).lines.map((line) => tell(line, language));

  it('of one group is one by weight', () => {
    const english = texts(weights, 'en');
    expect(english).toContain('3 commits 1.2: 1 and 3 (a quorum by weight) have it on disk');
    expect(english).toContain(
      '3 counts the votes cast for itself: 2 and 3 (a quorum by weight); it waits 200ms for a better vote',
    );
    expect(texts(weights, 'zh-CN')).toContain('服务器 3 提交 1.2：1 和 3（按权重达到法定人数）已落盘');
    expect(english.filter((text) => text.includes('groups'))).toEqual([]);
  });

  it('of several groups counts those that have any weight', () => {
    const ensemble = { servers: 4, groups: [[1], [2, 3], [4]], weights: { 4: 0 } };
    const story: Scenario = {
      ...weights,
      ensemble,
      steps: weights.steps.slice(0, 1),
      expect: [],
      until: '1s',
    };
    const english = texts(story, 'en').join('\n');
    expect(english).toContain('(2 of 2 groups, a quorum)');
    expect(texts(story, 'zh-CN').join('\n')).toContain('（2 组中的 2 组，达到法定人数）');
  });
});
