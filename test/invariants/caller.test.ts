/** The file of a test is found in the stack, whatever its path. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import { fileOfCaller } from '../../cli/entries/invariants/caller.ts';

type Caller = (call: () => string) => string;

it.each(['plain/lock.test.js', 'project (2)/lock.test.js', 'a (b)/c (d/lock (1).test.js'])('%s', (name) => {
  const path = resolve('/', name);
  for (const filename of [path, pathToFileURL(path).href])
    for (const code of ['(call) => call()', '(function named(call) { return call(); })'])
      expect((runInThisContext(code, { filename }) as Caller)(fileOfCaller)).toBe(path);
});
