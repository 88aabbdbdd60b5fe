/** For `.ci`: prints the files of `npm test` that open sockets, or those that have more cases in CI. It fails if there is none. */
import { readdirSync } from 'node:fs';
import { hasMoreCases, opensSockets } from './buildFor.ts';

const files = readdirSync('test', { recursive: true, encoding: 'utf8' })
  .filter((path) => /^(?!full\/).*\.test\.ts$/.test(path))
  .map((path) => `test/${path}`)
  .filter(process.argv[2] === 'opensSockets' ? opensSockets : hasMoreCases);
if (files.length === 0) throw new Error(`found no test for ${process.argv[2]}`);
console.log(files.join('\n'));
