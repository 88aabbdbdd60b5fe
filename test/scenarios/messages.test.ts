/** The sentences of searches and remedies are in the folders of their parts, and are one catalogue for users. */
import { expect, it } from 'vitest';
import { type Message, remarkText, say } from '../../api/message.ts';
import type { Remark } from '../../scenarios/run/account/account.ts';

it.each<readonly [Message, string]>([
  [{ id: 'fuzz.unexplained', params: {} }, 'unknown reason'],
  [{ id: 'remedy.notNeeded', params: {} }, 'None needed'],
])('an entry of an account takes %j', (text, sentence) => {
  const remark: Remark = { kind: 'finding', name: 'own', outcome: 'bad', text };
  expect([say(text, 'en'), remarkText(remark, 'en')]).toEqual([sentence, sentence]);
});
