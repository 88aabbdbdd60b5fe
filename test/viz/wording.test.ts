/** Sentences of the page that depend on a number, or on what has come before. */
import { expect, it } from 'vitest';
import { say } from '../../scenarios/text/message.ts';
import { loadSpeech } from '../../viz/words/speech.ts';

it('one server that is left out of the comparison is in the singular', async () => {
  const { notShown } = (await loadSpeech('en', true)).words.rooms.settings;
  expect([1, 2].map((count) => notShown({ count }))).toEqual([
    '1 more server has a worse vote',
    '2 more servers have worse votes',
  ]);
});

it('servers that settle apart from others are a partition, also where no fault has come before', () => {
  const text = say({ id: 'line.settled', params: { processes: [1, 3], apart: [2] } }, 'en');
  expect(text).toMatch(/^The network is partitioned for good: 1 and 3 \| 2;/);
});
