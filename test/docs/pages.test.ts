import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { eventFields, eventKinds } from '../../scenarios/story/words/events.ts';
import { fieldTexts } from '../../tools/generate/docs/eventTexts.ts';
import { messageFields, messageTypes } from '../../scenarios/story/words/messages.ts';
import { pages } from '../../tools/generate/docs/pages.ts';

it.each(Object.entries(pages))('%s is up to date (`npm run docs` writes it)', (path, text) => {
  expect(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')).toBe(text);
});

it('every field has a text, and every text a field', () => {
  const fields = [
    ...eventKinds.map((kind) => [kind, Object.keys(eventFields(kind))] as const),
    ...messageTypes.map((type) => [type, Object.keys(messageFields(type))] as const),
  ].flatMap(([of, names]) => names.map((name) => [`${of}.${name}`, name] as const));
  expect(fields.filter((keys) => !keys.some((key) => Object.hasOwn(fieldTexts, key)))).toEqual([]);
  const used = new Set(fields.map((keys) => keys.find((key) => Object.hasOwn(fieldTexts, key))));
  expect(Object.keys(fieldTexts).filter((key) => !used.has(key))).toEqual([]);
});
