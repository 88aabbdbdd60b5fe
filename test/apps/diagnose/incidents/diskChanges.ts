/** Random damage to a recorded server: what disks, crashes and operators do to its files. */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import * as fc from 'fast-check';
import { flipped, int, log, record, records, snapshot, zxid } from './madeDisks.ts';

/** The folders `version-2` of a server. They may be the same. */
export interface Databases {
  readonly data: string;
  readonly log: string;
}

export function databasesOf(server: string): Databases {
  const [data, logs] = [join(server, 'data/version-2'), join(server, 'datalog/version-2')];
  mkdirSync(data, { recursive: true });
  return { data, log: existsSync(logs) ? logs : data };
}

interface Change {
  readonly kind: keyof typeof changes;
  readonly of: 'log' | 'snapshot';
  /** Which file, from the newest; where in it; and how. */
  readonly file: number;
  readonly place: number;
  readonly how: number;
}

interface Target extends Change, Databases {
  readonly path: string;
  readonly bytes: Buffer;
  /** Before the zeros of a log, and more often near both ends. */
  readonly at: number;
  /** Of the name of the file. */
  readonly named: number;
}

const pick = <Value>(values: readonly Value[], number: number): Value =>
  values[number % values.length] as Value;
const overwritten = ({ bytes, at }: Target, part: Buffer): Buffer =>
  Buffer.concat([bytes.subarray(0, at), part, bytes.subarray(at + part.length)]);
const suffixed = ({ path, how }: Target): string =>
  path + pick(['.bak', '.tmp', '.gz', '.snappy', '.1.old', '_old', '~', '.', '0'], how);
const later = ({ named, how }: Target): number =>
  pick([named + 1, named + 20, named + 200, zxid(2, 0), zxid(2, 1), zxid(3, 5)], how);
const writeLater = (target: Target, content: (at: number) => Buffer): void =>
  writeFileSync(
    join(target.of === 'log' ? target.log : target.data, `${target.of}.${later(target).toString(16)}`),
    content(later(target)),
  );

const EPOCH_TEXTS = [
  '',
  '0',
  '1',
  '2',
  '3',
  '7\n\nx',
  '2\r\n',
  ' 2',
  '2 ',
  '\n2',
  '+2',
  '-1',
  '02',
  '0x2',
  '\0\0',
  '9'.repeat(20),
];
const LENGTHS = [-1, -2, 0, 1, 31, 2_097_150, 2_097_151, 2 ** 31 - 1];

const changes = {
  flip: (t: Target) => writeFileSync(t.path, flipped(t.bytes, t.at, 1 << (t.how % 8))),
  cut: (t: Target) => writeFileSync(t.path, t.bytes.subarray(0, t.at)),
  empty: (t: Target) => writeFileSync(t.path, ''),
  zeros: (t: Target) =>
    writeFileSync(t.path, overwritten(t, Buffer.alloc(pick([4, 16, 512, 20_000], t.how)))),
  length: (t: Target) => writeFileSync(t.path, overwritten(t, int(pick(LENGTHS, t.how)))),
  append: (t: Target) =>
    writeFileSync(t.path, Buffer.concat([t.bytes, t.bytes.subarray(t.at, t.at + t.how)])),
  remove: (t: Target) => rmSync(t.path),
  rename: (t: Target) => renameSync(t.path, suffixed(t)),
  copy: (t: Target) => writeFileSync(suffixed(t), t.how % 2 === 0 ? t.bytes : flipped(t.bytes, t.at)),
  move: (t: Target) => renameSync(t.path, join(t.of === 'log' ? t.data : t.log, basename(t.path))),
  folder: (t: Target) => {
    rmSync(t.path);
    mkdirSync(t.path);
  },
  laterEmpty: (t: Target) =>
    writeLater(t, () => (t.of === 'log' ? log([]) : snapshot()).subarray(0, t.place % 24)),
  later: (t: Target) =>
    writeLater(t, (at) => (t.of === 'log' ? log(records(at, 3, 1 + (t.place % 2))) : snapshot())),
  laterUnreadable: (t: Target) =>
    writeLater(t, (at) =>
      t.of === 'log'
        ? log([record(at, pick([{ type: 13 }, { bytes: 2_097_066 }, { bytes: 2_097_067 }], t.place))])
        : snapshot(
            pick<Record<string, number>>([{ '/a/b': 1 }, { '/a': 2_097_150 }, { '/a': 2_097_151 }], t.place),
          ),
    ),
};

const EPOCH_FILES = [
  'currentEpoch',
  'acceptedEpoch',
  'currentEpoch.tmp',
  'acceptedEpoch.tmp',
  'updatingEpoch',
];

interface EpochChange {
  readonly name: string;
  readonly text: string | null;
}

export type Damage = readonly (Change | EpochChange)[];

const number = fc.noBias(fc.nat(1_000_000));
const change: fc.Arbitrary<Change> = fc.record({
  kind: fc.noBias(
    fc.constantFrom(...(Object.keys(changes) as Change['kind'][]), 'flip', 'flip', 'flip', 'cut'),
  ),
  of: fc.constantFrom('log', 'snapshot'),
  file: fc.constantFrom(0, 0, 0, 1, 2, 3),
  place: number,
  how: number,
});
const epochChange: fc.Arbitrary<EpochChange> = fc.record({
  name: fc.constantFrom(...EPOCH_FILES),
  text: fc.noBias(fc.constantFrom(null, ...EPOCH_TEXTS)),
});
/** A crash while the epoch was stored. */
const interrupted = fc.constantFrom(...EPOCH_TEXTS).map(
  (text): Damage => [
    { name: 'currentEpoch', text: '0' },
    { name: 'currentEpoch.tmp', text },
  ],
);

export const damage: fc.Arbitrary<Damage> = fc.oneof(
  {
    weight: 15,
    arbitrary: fc.array(fc.oneof({ weight: 5, arbitrary: change }, { weight: 1, arbitrary: epochChange }), {
      minLength: 1,
      maxLength: 3,
    }),
  },
  { weight: 1, arbitrary: interrupted },
);

export function applyDamage(all: Damage, databases: Databases): void {
  for (const one of all) {
    if ('kind' in one) applyChange(one, databases);
    else if (one.text === null) rmSync(join(databases.data, one.name), { force: true });
    else writeFileSync(join(databases.data, one.name), one.text);
  }
}

function applyChange(one: Change, databases: Databases): void {
  const folder = one.of === 'log' ? databases.log : databases.data;
  const names = readdirSync(folder)
    .filter((name) => name.startsWith(one.of) && statSync(join(folder, name)).isFile())
    .sort()
    .reverse();
  if (names.length === 0) return;
  const name = pick(names, one.file);
  const path = join(folder, name);
  const bytes = readFileSync(path);
  const used = bytes.findLastIndex((byte) => byte !== 0) + 1;
  const [part, step] = [one.place % 4, one.place >> 2];
  const at = part === 0 ? step % 48 : part === 1 ? Math.max(0, used - (step % 64)) : step % (used + 1);
  const named = Number.parseInt(name.split('.')[1] ?? '', 16);
  try {
    changes[one.kind]({ ...one, ...databases, path, bytes, at, named });
  } catch (error) {
    // An earlier change has made a folder of that name.
    if ((error as NodeJS.ErrnoException).code !== 'EISDIR') throw error;
  }
}
