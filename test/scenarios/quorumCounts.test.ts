/** Each count in a sentence agrees with what the server decided, also while the members change. */
import { expect, it } from 'vitest';
import { resolveScenario, runScenario, type Scenario } from '../../api/index.ts';
import { bugStories } from '../../scenarios/story/builtIn/stories.ts';
import { narrateAll } from '../../scenarios/run/narration/narrate.ts';
import { tell } from '../../scenarios/run/narration/tell.ts';
import { drawCase } from '../../search/fuzz/fuzzCase.ts';
import { Trace } from '../../sim/index.ts';
import { isFull, oneIn } from '../support/amount.ts';

const COUNTS = {
  en: /(?<count>\d+) of (?<total>\d+)[a-z ]*[,;] (?:a quorum|which a bug|(?<needed>\d+) needed)/g,
  'zh-CN': /(?<total>\d+) [台组]中的 (?<count>\d+) [台组]，(?:达到|被缺陷|需 (?<needed>\d+))/g,
};

function isConsistent(id: string, text: string, pattern: RegExp): boolean {
  const counts = [...text.matchAll(pattern)].map(({ groups: { count, total, needed } = {} }) => {
    const least = Math.floor(Number(total) / 2) + 1;
    const isQuorum = Number(count) >= least;
    return {
      isQuorum,
      isRight: Number(count) <= Number(total) && needed === (isQuorum ? undefined : String(least)),
    };
  });
  if (!counts.every(({ isRight }) => isRight)) return false;
  if (counts.length === 0 || id === 'line.ackCounted') return true;
  const hasAll = counts.every(({ isQuorum }) => isQuorum) && !/no quorum by weight|未达到/.test(text);
  return hasAll !== (id === 'line.steppedDown');
}

it('counts servers by the configurations that decided', { timeout: 300_000 }, () => {
  const fixed = bugStories
    .filter(({ group, steps }) => group === 'openBugs' && steps.some((step) => 'reconfig' in step))
    .map((story): Scenario => ({ ...story, bugs: 'fixed', ensemble: { ...story.ensemble, variants: [] } }));
  const drawn = Array.from(
    { length: isFull ? 200 : 4 },
    (_, index) => drawCase({ profile: 'reconfig' }, `counts/${index}`).story,
  );
  const wrong: string[] = [];
  const joint = new Set<string>();
  for (const story of [...fixed, ...oneIn(4, drawn)]) {
    const [scenario, trace] = [resolveScenario(story), new Trace()];
    runScenario(scenario, { trace });
    for (const line of narrateAll(scenario, trace.rows())) {
      if (!('total' in line.params || 'tally' in line.params)) continue;
      for (const language of ['en', 'zh-CN'] as const) {
        const text = tell(line, language);
        if (!isConsistent(line.id, text, COUNTS[language])) wrong.push(text);
        if (text.includes('new voters')) joint.add(line.id);
      }
    }
  }
  expect(wrong).toEqual([]);
  for (const id of ['waiting', 'epochProposed', 'leaderEstablished', 'committed', 'steppedDown'])
    expect(joint).toContain(`line.${id}`);
});
