/** Texts are in plain English: the glossary of CONTRIBUTING.md. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { phrasesIn, writtenFiles } from './wording.ts';

it('no file has a phrase that the glossary replaces', () => {
  const files = writtenFiles(['.']);
  expect(files.length).toBeGreaterThan(1_000);
  expect(files.flatMap((file) => phrasesIn(file, readFileSync(file, 'utf8')))).toEqual([]);
});

it('names the place, the phrase and the words to write instead', () => {
  const at = 'docs/a.md:2';
  expect(phrasesIn('docs/a.md', 'Fine.\nWhoever runs it is told so.')).toEqual([
    `${at}: "told" → prints, reports, says, shows: Whoever runs it is told so.`,
    `${at}: "Whoever" → the user, the client, the server that …: Whoever runs it is told so.`,
  ]);
});

it.each([
  ['It is sent behind the snapshot.', 'It lags behind the leader.'],
  ['Two of four are no quorum.', 'There is no quorum, and 3 is no longer the leader.'],
  ['So many rows are kept.', 'It has so many rows that it is cut.'],
  ['The session goes on.', 'The state goes on the wire.'],
])('reports "%s", but not "%s"', (reported, fine) => {
  expect([reported, fine].map((text) => phrasesIn('a.md', text).length)).toEqual([1, 0]);
});
