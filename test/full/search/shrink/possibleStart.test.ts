import { afterAll, expect, it } from 'vitest';
import { folderWith, zablab } from '../../../cli/terminal.ts';
import { drawnStory } from '../drawn/drawnStory.ts';

const folder = folderWith({ 'found.json': JSON.stringify(drawnStory('manyVoters')) });
afterAll(() => folder.remove());

it('the shrinker does not replace a bug by data of an epoch that no quorum has accepted', {
  timeout: 300_000,
}, async () => {
  const { out } = await zablab(['shrink', 'found.json'], { directory: folder.path });
  expect(out).toMatch(/^property +"history consistency"[^]*^cause +bug /m);
});
