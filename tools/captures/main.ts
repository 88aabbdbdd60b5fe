/** The entry of `npm run captures`. */
import { processIo } from '../../cli/terminal/io.ts';
import { compareCaptures } from './command.ts';

// npm starts a script in the root of the repository, but paths are relative to where it was typed.
const directory = process.env['INIT_CWD'] ?? process.cwd();
process.exitCode = compareCaptures(process.argv.slice(2), { ...processIo(), directory });
