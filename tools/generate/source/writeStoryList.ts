/** Writes the lists of stories that `storyList.ts` makes; a test says when that is due. */
import { writeFileSync } from 'node:fs';
import { folder, storyList } from './storyList.ts';

for (const [name, text] of Object.entries(storyList)) writeFileSync(new URL(name, folder), text);
