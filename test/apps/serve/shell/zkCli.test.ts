/**
 * The same commands, typed into zkCli.sh of ZooKeeper 3.8.0 connected to a real server, and into the shell. `zkCli.output.txt` is what the
 * real one printed after its greeting.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { typed } from './typed.ts';

const linesOf = (name: string): readonly string[] =>
  readFileSync(new URL(name, import.meta.url), 'utf8')
    .trimEnd()
    .split('\n');

/** Dates differ between runs, 3.8.0 prints events without a zxid, and an exception without a path as `null`. */
const comparable = (line: string): string =>
  line
    .replace(/^([cm]time = ).*/, '$1…')
    .replace(/ zxid: -1$/, '')
    .replace('Acl is not valid : /y', 'Acl is not valid : null');

it('prints what zkCli prints', async () => {
  const { text } = await typed(linesOf('zkCli.script.txt'), { servers: '1', release: '3.8.0' });
  expect(text.trimEnd().split('\n').map(comparable)).toEqual(linesOf('zkCli.output.txt').map(comparable));
});
