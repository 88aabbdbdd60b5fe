/** What the clients of the built-in stories see is what ZooKeeper promises. */
import { describe, expect, it } from 'vitest';
import { beginRun, resolveScenario } from '../../../api/index.ts';
import { checkHistory } from '../../../clients/history/checkHistory.ts';
import { readHistory } from '../../../clients/history/readHistory.ts';
import { HistoryRecorder } from '../../../clients/history/recordHistory.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { Trace } from '../../../sim/index.ts';

const withClients = stories
  .filter(({ group }) => group === 'sessions' || group === 'writes')
  .map((story) => resolveScenario(story))
  // A story that breaks properties has a bug switched on.
  .filter(({ run }) => run.breaks.length === 0);

function historyOf(scenario: (typeof withClients)[number]): string {
  const run = beginRun(scenario, { isUnchecked: true });
  run.world.trace = new Trace(0);
  run.advance(scenario.run.untilUs);
  const recorder = new HistoryRecorder(scenario);
  for (const row of run.world.trace.rows()) recorder.add(row);
  return recorder.finish();
}

describe('the history of a built-in story', () => {
  it.each(withClients.map((scenario) => [scenario.name, scenario] as const))('%s', (_, scenario) => {
    const text = historyOf(scenario);
    const { isOk, findings } = checkHistory(readHistory(text));
    expect(isOk, `${text}${JSON.stringify(findings.filter(({ verdict }) => verdict === 'broken'))}`).toBe(
      true,
    );
  });

  it('shows the old read that the story is about', () => {
    const stale = withClients.find(({ name }) => name === 'stale-read');
    if (stale === undefined) throw new Error('the story is missing');
    const history = readHistory(historyOf(stale));
    expect(checkHistory(history).isOk).toBe(true);
    expect(checkHistory(history, { readsAreLinearizable: true }).isOk).toBe(false);
  });
});
