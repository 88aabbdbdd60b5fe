/** The driver looks at each thread of a server through a file in /proc. Node stands in for Java here. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { Installation } from '../../../../../cli/real/installation.ts';
import { Jvm } from '../../../../../cli/real/jvm.ts';
import { folderWith } from '../../../../cli/terminal.ts';

const THREADS = 40;
const SERVER = `
  import { once } from 'node:events';
  import { writeFileSync } from 'node:fs';
  import { Worker } from 'node:worker_threads';
  for (let started = 0; started < ${THREADS}; started++)
    await once(new Worker('setTimeout(() => {}, 30)', { eval: true }), 'exit');
  writeFileSync('done', '');
  setInterval(() => {}, 1000);
`;

const openFiles = () => readdirSync('/proc/self/fd').length;

it('the driver keeps no file open for a thread that has ended', async () => {
  const folder = folderWith({ 'server.mjs': SERVER });
  const { path } = folder;
  const installation = {
    java: process.execPath,
    options: ['server.mjs'],
    ownOptions: [],
    classPath: '',
    folder: path,
  };
  const jvm = new Jvm(
    installation as unknown as Installation,
    path,
    {},
    [],
    () => {},
    new AbortController().signal,
  );
  onTestFinished(async () => {
    jvm.kill();
    await jvm.ended;
    folder.remove();
  });
  const before = openFiles();
  while (jvm.isRunning && !(jvm.isAsleep() && existsSync(join(path, 'done')))) await setTimeout(2);
  expect(jvm.isRunning).toBe(true);
  expect(openFiles() - before).toBeLessThan(THREADS / 2);
});
