/** Writes the page as one file that shows a run: it opens from a disk, without Node and without a network. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withAddress } from '../../../scenarios/story/link/pageFile.ts';
import { InputError } from '../../terminal/errors.ts';
import { type Place, writeOutput } from '../../files/files.ts';
import { pageLink, type PageParameters } from '../../files/link.ts';
import { viewMessage } from './texts.ts';

/** The page in one file, as `viz/oneFile.config.ts` builds it. */
const ONE_FILE = 'zablab.html';

/**
 * @param folder - The folder that contains the built page.
 * @returns The size of the file in bytes.
 * @throws InputError if the page has not been built, or the file cannot be written.
 */
export function exportPage(folder: string, file: string, place: Place, shown: PageParameters): number {
  const built = join(folder, ONE_FILE);
  if (!existsSync(built)) throw new InputError(viewMessage('wrong.noPage', { folder }));
  const page = Buffer.from(withAddress(readFileSync(built, 'utf8'), pageLink('', shown)));
  writeOutput(file, '--export', page, place);
  return page.length;
}
