/** Recorded ensembles with random changes: `diagnose` answers or refuses, and calls nothing safe that it has doubts about. */
import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { releases } from '../../../../model/index.ts';
import { zablab } from '../../../cli/terminal.ts';
import { isFull } from '../../../support/amount.ts';
import { namesIn, unpacked } from './corpus.ts';
import { applyDamage, damage, databasesOf } from './diskChanges.ts';
import { log, records, snapshot } from './madeDisks.ts';

const SERVERS = ['zk1', 'zk2', 'zk3'];
const zxids = fc.constantFrom(
  0,
  1,
  2 ** 32 - 1,
  2 ** 32,
  2 ** 33 - 2,
  2 ** 33,
  2 ** 52,
  2 ** 53,
  2 ** 62,
  -5,
);
const name = fc.oneof(
  fc.constantFrom(
    'data',
    'data/myid',
    'data/version-2',
    'datalog/version-2',
    'old/version-2/currentEpoch',
    'myid',
  ),
  fc
    .constantFrom('currentEpoch', 'acceptedEpoch', 'log.', 'log.zz', 'a\u001b[2J')
    .map((one) => `data/version-2/${one}`),
  fc
    .tuple(fc.constantFrom('log', 'snapshot'), zxids)
    .map(([kind, at]) => `data/version-2/${kind}.${at.toString(16)}`),
);
const content = fc.oneof(
  fc.constantFrom('nothing', 'folder', 'deadLink', 'loop', 'linkUp'),
  fc.constantFrom('0', '2', '254', '1999999', '9223372036854775807').map((text) => Buffer.from(text)),
  fc.constant(snapshot()),
  zxids.map((at) => log(records(at, 3))),
  fc.uint8Array(),
);
const entry = fc.record({ server: fc.constantFrom(...SERVERS), name, content });
const changes = fc.record({
  recorded: fc.constantFrom(...namesIn('disks')),
  release: fc.constantFrom(...releases),
  damaged: fc.array(fc.tuple(fc.constantFrom(...SERVERS), damage), { maxLength: 3 }),
  entries: fc.array(entry, { maxLength: 2 }),
});

function replace(path: string, by: string | Uint8Array): void {
  try {
    rmSync(path, { recursive: true, force: true });
    mkdirSync(dirname(path), { recursive: true });
  } catch {
    return; // The entry before it has replaced its folder.
  }
  if (typeof by !== 'string') writeFileSync(path, by);
  else if (by === 'folder') mkdirSync(path);
  else if (by !== 'nothing')
    symlinkSync(by === 'deadLink' ? 'nowhere' : by === 'loop' ? path : '..', path, 'junction');
}

it('changed directories get an answer, or one line and exit 2', async () => {
  const root = unpacked('disks');
  onTestFinished(() => rmSync(root, { recursive: true }));
  const directory = join(root, 'copy');
  const codes = new Set<number>();
  await fc.assert(
    fc.property(fc.noBias(changes), async ({ recorded, release, damaged, entries }) => {
      rmSync(directory, { recursive: true, force: true });
      for (const server of SERVERS)
        cpSync(join(root, recorded, server), join(directory, server), { recursive: true });
      for (const [server, all] of damaged) applyDamage(all, databasesOf(join(directory, server)));
      for (const one of entries) replace(join(directory, one.server, one.name), one.content);
      const { code, out, err } = await zablab(['diagnose', ...SERVERS, '--release', release, '--strict'], {
        directory,
      });
      codes.add(code);
      expect([0, 1, 2, 3], err).toContain(code);
      // An error in the story that is made from the disks would begin with its key.
      expect(code !== 2 || /^zablab: zk\d.*\n$/.test(err), err).toBe(true);
      expect(out.startsWith('Any start order is safe')).toBe(code === 0);
      expect(code === 0 ? out : '').not.toMatch(/NOT start|not certain|^damage|^not read/m);
      expect(out + err).not.toMatch(/[^\P{Cc}\n]|NaN|undefined/u);
    }),
    { numRuns: isFull ? 1_000 : 12 },
  );
  expect([...codes]).toEqual(expect.arrayContaining([1, 2]));
}, 900_000);
