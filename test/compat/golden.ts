/**
 * What the package and the program offered at commit 6ac6e70, as they printed it themselves. Users rely on it: when a test fails, the code is
 * corrected, and not the data.
 *
 * The one exception is a result that was wrong. When its correction changes a digest, an exit code or a leader in `opened.json`,
 * `commands.json` or `program.json`, write the new value there, and name the file and the reason in this list:
 *
 * - (none yet)
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const folder = join(import.meta.dirname, 'golden', '6ac6e70');

export const goldenText = (name: string): string => readFileSync(join(folder, name), 'utf8');
export const goldenJson = (name: string): unknown => JSON.parse(goldenText(name));
/** Stories, capsules, recordings and a trace. */
export const goldenFiles = join(folder, 'files');
