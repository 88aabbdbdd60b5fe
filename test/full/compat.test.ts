/** The slow command lines of `test/compat`: searches, programs, invariants and `fuzz --exec`. */
import { describe } from 'vitest';
import { linesOf, testLines } from '../compat/commandLines.ts';
import { commits, copyOfFiles } from '../compat/golden.ts';

describe.each(commits.filter((commit) => linesOf(commit, 'slow').length > 0))('zablab of %s', (commit) => {
  testLines(linesOf(commit, 'slow'), copyOfFiles(commit));
});
