/** The documented JSON fields of the commands that are too slow for `test/public`. */
import { copyFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { unpacked } from '../apps/diagnose/incidents/corpus.ts';
import { folderWith } from '../cli/host.ts';
import { documented, inputs, missingFields } from '../public/documented.ts';
import { client } from '../search/execHost.ts';

const folder = folderWith(inputs);
afterAll(() => folder.remove());
copyFileSync('docs/examples/failure.zsim', join(folder.path, 'failure.zsim'));
renameSync(unpacked('incidents/leader-killed'), join(folder.path, 'logs'));
renameSync(unpacked('disks/diverged'), join(folder.path, 'disks'));
rmSync(join(folder.path, 'disks/start0'), { recursive: true });

it.each(Object.entries(documented.slowJson))('the JSON of %s has its fields', async (line, fields) => {
  const words = line.split(' ').map((word) => (word === 'CLIENT' ? client('plain') : word));
  expect(await missingFields(words, fields, folder.path)).toEqual([]);
});
