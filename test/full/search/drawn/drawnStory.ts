/** Stories that searches have once drawn. They are stored because each new kind of fault changes the runs of all seeds. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readStory, type Scenario } from '../../../../api/index.ts';

export const drawnStory = (name: string): Scenario =>
  readStory(readFileSync(join(import.meta.dirname, `${name}.yaml`), 'utf8')).scenario;
