/** A posed election on the page: the histories of its servers, what becomes of their logs, and the link for students. */
import { expect, it } from 'vitest';
import { replayOfStory } from '../../tools/generate/gallery/replays.ts';
import { isLocal, withLanguageOf } from '../../viz/experiment/files/handedLinks.ts';
import { losersByFate } from '../../viz/experiment/logFates.ts';
import { given } from '../support/given.ts';

it.each([
  ['zxid.1=1.5&zxid.2=2.1&zxid.3=2.3', { receives: [1, 2] }],
  ['zxid.1=1.6&zxid.2=1.4&epoch.2=2&zxid.3=1.2&epoch.3=2', { removes: [1], receives: [3] }],
  ['zxid.1=1.5&zxid.2=2.1&log.3=1.1-1.3,2.1', { removes: [1], keeps: [2] }],
  ['zxid.1=1.2&zxid.2=1.4&start.3=never', { receives: [1] }],
])('with %s, the logs of the losers fare as %j', (settings, fates) => {
  const { summary } = replayOfStory('all-at-once', {
    servers: '3',
    ...Object.fromEntries(new URLSearchParams(settings)),
  });
  const losers = losersByFate(summary.members, given(summary.last.lastElection).leader);
  expect(Object.fromEntries(losers.map(({ fate, servers }) => [fate, servers]))).toEqual(fates);
});

it('a link for students keeps the chosen language, and a local one is known as such', () => {
  const link = 'https://example.org/zab/#homework=1';
  expect(withLanguageOf('https://example.org/zab/#view=election&lang=zh-CN', link)).toBe(
    `${link}&lang=zh-CN`,
  );
  expect(withLanguageOf('https://example.org/zab/#view=election', link)).toBe(link);
  const local = ['http://127.0.0.1:4173/', 'http://localhost/', 'http://[::1]:80/', 'file:///zablab.html'];
  expect([...local, link, 'http://127.example.org/'].filter(isLocal)).toEqual(local);
});
