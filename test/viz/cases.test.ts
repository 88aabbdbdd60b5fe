/** A story with `forEach` in the page: it says its cases, and its link is enough to choose another. */
import { expect, it } from 'vitest';
import { casesOf, readStory, resolveScenario, runScenario, ScenarioError } from '../../api/index.ts';
import { packed, unpacked } from '../../scenarios/story/link/packed.ts';
import { casesFromLink, storyFromLink } from '../../scenarios/story/link/storyLink.ts';
import type { OpenedRun } from '../../viz/trace/protocol.ts';
import { answerers } from '../../viz/worker/queries.ts';
import { runStory } from '../../viz/worker/runStory.ts';
import { given } from '../support/given.ts';

const TEXT = `zablab: 3
ensemble:
  zooCfg: |
    tickTime=2000
    initLimit=10
    syncLimit=5
    dataDir=/data
    ssl.keyStore.password=hunter2
    server.1=a:2888:3888
    server.2=b:2888:3888
    server.3=c:2888:3888
forEach: leader
steps:
  - { at: 0s, start: all }
  - { at: 1s, kill: 2 }
expect: [{ leader: 3 }]
until: 2s
`;

const linkOf = (opened: unknown): string => ((opened as OpenedRun).source as { link: string }).link;
const opened = async (text = TEXT) =>
  linkOf(await answerers.opened({ files: [new File([text], 'mine.yaml')] }, null));
const summaryOf = (link: string) =>
  runStory({ source: { kind: 'file', link }, seed: null, settings: {}, interventions: [] }).summary;

it('opens at the case that fails, and lists all with their verdicts', async () => {
  const { cases, verdict } = summaryOf(await opened());
  expect([cases?.shown, verdict?.is]).toEqual(['1', 'failed']);
  expect(cases?.all.map((listed) => `${listed.name} ${listed.verdict}`)).toEqual([
    '1 failed',
    '2 passed',
    '3 passed',
  ]);
});

it('each case is the run of the terminal, also for a page that has only the link', async () => {
  // Another text of the same link, which the worker has not seen.
  const link = `${await opened()} `;
  for (const { name, story } of casesOf(readStory(TEXT).scenario)) {
    const { digest, verdict } = runScenario(resolveScenario(story));
    const chosen = linkOf(await answerers.opened({ link, name }, null));
    expect(summaryOf(`${chosen} `)).toMatchObject({
      name: 'mine',
      digest,
      verdict: { is: verdict },
      cases: { shown: name },
    });
  }
  await expect(answerers.opened({ link, name: '4' }, null)).rejects.toThrow(ScenarioError);
});

it('its link has a plain story for the commands, and no password', async () => {
  const link = await opened();
  expect(storyFromLink(link).ensemble.firstLeader).toBe(1);
  expect(JSON.stringify(unpacked(link))).not.toContain('hunter2');
});

it('a story without cases has none, and damaged cases are refused', async () => {
  expect(summaryOf(await opened(TEXT.replace('forEach: leader\n', ''))).cases).toBeUndefined();
  const link = await opened();
  const cases = { ...given(casesFromLink(link)), all: [{ name: 1 }] };
  expect(() => summaryOf(packed({ ...storyFromLink(link), cases }))).toThrow(ScenarioError);
});
