/** The recorded data directories against real starts from them, and the same directories with damage. */
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { lengthOf } from '../../../../apps/diagnose/disks/histories.ts';
import { SnapshotReader } from '../../../../apps/diagnose/disks/snapshot.ts';
import { startRulesOf } from '../../../../apps/diagnose/disks/startRules.ts';
import { TransactionLogReader } from '../../../../apps/diagnose/disks/transactionLog.ts';
import { zablab } from '../../../cli/terminal.ts';
import { corpus, namesIn, textOf, unpacked } from './corpus.ts';

const root = unpacked('disks');
afterAll(() => rmSync(root, { recursive: true }));

interface Document {
  readonly text: string;
  readonly servers: readonly { wouldStart: boolean; damage: readonly { text: string }[] }[];
  readonly starts: readonly { first: number[]; leader: number | null }[];
}

const diagnosed = (name: string, ...more: string[]) =>
  zablab(['diagnose', 'zk1', 'zk2', 'zk3', ...more], { directory: join(root, name) });
const documentOf = async (name: string) => JSON.parse((await diagnosed(name, '--json')).out) as Document;

it.each(namesIn('disks'))('%s has the real zxids, epochs, leaders and losses', async (name) => {
  const truth = JSON.parse(textOf(`disks/${name}/truth.json`)) as {
    servers: { id: number; acceptedEpoch: number; currentEpoch: number; lastZxid: string }[];
    starts: { started: number[]; leader: number; epoch: number; answeredButLost: string[] }[];
  };
  const { servers, starts } = await documentOf(name);
  expect(servers).toMatchObject(
    truth.servers.map(({ id, acceptedEpoch, currentEpoch, lastZxid }) => ({
      id,
      acceptedEpoch,
      currentEpoch,
      lastZxid,
      wouldStart: true,
    })),
  );
  expect(JSON.stringify(servers)).not.toContain('older than its name');
  for (const { started: first, leader, epoch, answeredButLost } of truth.starts)
    expect(starts).toContainEqual(
      expect.objectContaining({ first, leader, epoch, mayBeAnswered: answeredButLost.length }),
    );
});

it('names the safe order, and no znode', async () => {
  const { out } = await diagnosed('empty-and-lagging', 'zoo.cfg');
  expect(out).toMatch(/^Start 3 first, or 5 transactions are lost\n/);
  expect(out).not.toContain('/order');
  expect((await diagnosed('diverged')).out).toContain('3 and 2 diverge at 0x100000004');
});

it('a dataLogDir or a copy is no server, and without logs no order is called safe', async () => {
  const directory = join(root, 'apart');
  cpSync(join(root, 'empty-and-lagging'), directory, { recursive: true });
  const logs = ['zk1', 'zk2', 'zk3'].flatMap((name) =>
    readdirSync(join(directory, name), { recursive: true, encoding: 'utf8' })
      .filter((path) => /log\.\w+$/.test(path))
      .map((path) => {
        mkdirSync(join(directory, name, 'txn/version-2'), { recursive: true });
        renameSync(
          join(directory, name, path),
          join(directory, name, 'txn/version-2', path.replace(/.*[\\/]/, '')),
        );
        return `${name}/txn`;
      }),
  );
  const data = ['diagnose', 'zk1/data', 'zk2/data', 'zk3/data'];
  expect((await zablab([...data, ...new Set(logs)], { directory })).out).toMatch(
    /^Start 3 first, or 5 .*\n3 /,
  );
  expect((await zablab(data, { directory })).out).toMatch(/^No start order can be recommended/);
  expect((await zablab([...data, 'zk1/txn'], { directory })).out).toMatch(
    /^No start order can be recommended: there is no transaction log of (?:2 and )?3/,
  );
  cpSync(join(directory, 'zk3/data/version-2'), join(directory, 'zk3/old/version-2'), { recursive: true });
  expect((await diagnosed('apart')).err).toContain('zk3: there are several databases here');
});

it('an older snapshot under the name of the newest is not safe', async () => {
  cpSync(join(root, 'lagging-snappy'), join(root, 'renamed'), { recursive: true });
  const folder = join(root, 'renamed/zk2/data/version-2');
  const snapshots = readdirSync(folder).filter((name) => name.startsWith('snapshot.'));
  const [older = '', newest = ''] = snapshots.sort().slice(-2);
  cpSync(join(folder, older), join(folder, newest));
  expect((await documentOf('renamed')).text).toContain('Do not start 2 yet');
});

describe('damage', () => {
  const flipped = (at: number) => (bytes: Buffer) =>
    bytes.map((byte, index) => (index === at ? byte ^ 1 : byte));
  const half = (bytes: Buffer) => bytes.subarray(0, bytes.length / 2);
  let copies = 0;

  async function damaged(
    name: string,
    file: string,
    change: (bytes: Buffer) => Uint8Array | string,
  ): Promise<Document> {
    const copy = `copy${copies++}`;
    cpSync(join(root, name), join(root, copy), { recursive: true });
    writeFileSync(join(root, copy, file), change(readFileSync(join(root, copy, file))));
    return documentOf(copy);
  }

  it.each([
    ['log.100000001', flipped(30), /wrong checksum/],
    ['log.100000001', () => 'text', /does not begin like a transaction log/],
    ['snapshot.0', half, /no sound snapshot/],
    ['currentEpoch', () => '0', /currentEpoch is 0, below the epoch of its last zxid/],
    ['acceptedEpoch', () => '', /acceptedEpoch holds no number/],
  ])('of %s keeps a server from starting (%#)', async (file, change, line) => {
    const { servers, starts } = await damaged('empty-and-lagging', `zk3/data/version-2/${file}`, change);
    expect(servers[2]?.wouldStart).toBe(false);
    expect(servers[2]?.damage.at(-1)?.text).toMatch(line);
    expect(starts.map(({ leader }) => leader)).toEqual([1, null, null]);
  });

  it.each(['rich-gz', 'lagging-snappy'])('of the newest snapshot of %s is survived', async (name) => {
    const newest =
      [...corpus.keys()]
        .filter((path) => path.startsWith(`disks/${name}/zk2/`) && path.includes('snapshot.'))
        .sort()
        .at(-1) ?? '';
    for (const change of [half, flipped(60), flipped(20)]) {
      const { servers } = await damaged(name, newest.slice(`disks/${name}/`.length), change);
      expect(servers[1]).toMatchObject({
        wouldStart: true,
        damage: [{ text: expect.stringMatching(/is skipped/) as unknown }],
      });
    }
  });
});

describe('the readers', () => {
  const log = corpus.get('disks/empty-and-lagging/zk3/data/version-2/log.100000001') as Buffer;
  const snapshot = corpus.get('disks/empty-and-lagging/zk1/data/version-2/snapshot.100000000') as Buffer;
  const rules = startRulesOf('3.8.0');
  const size = fc.integer({ min: 1, max: 700 });

  function inPieces<Result>(
    reader: { read(piece: Uint8Array): unknown; end(): Result },
    bytes: Uint8Array,
    pieceBytes: number,
  ): Result {
    for (let at = 0; at < bytes.length; at += pieceBytes) reader.read(bytes.subarray(at, at + pieceBytes));
    return reader.end();
  }

  it('keep of a log that is cut anywhere the records before the cut', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 16, max: 800 }), size, (end, pieceBytes) => {
        const read = inPieces(new TransactionLogReader(rules), log.subarray(0, end), pieceBytes);
        expect(read).toEqual(inPieces(new TransactionLogReader(rules), log.subarray(0, end), end));
        expect([null, 'torn']).toContain(read.damage?.kind ?? null);
        expect(lengthOf(read.spans)).toBeLessThanOrEqual(7);
      }),
    );
  });

  it('notice any changed byte in a record, or in a snapshot up to its first checksum', async () => {
    // The string after that checksum, the digest and its seal.
    const checked = snapshot.length - 5 - 20 - 13;
    const changed = (bytes: Buffer, at: number, bits: number) =>
      bytes.map((byte, index) => (index === at ? byte ^ bits : byte));
    await fc.assert(
      fc.property(
        fc.integer({ min: 16, max: 580 }),
        fc.integer({ min: 1, max: 255 }),
        size,
        (at, bits, pieceBytes) => {
          expect(
            lengthOf(inPieces(new TransactionLogReader(rules), changed(log, at, bits), pieceBytes).spans),
          ).toBeLessThan(7);
          expect(inPieces(new SnapshotReader(rules), snapshot, pieceBytes)).toBeNull();
          expect(
            inPieces(new SnapshotReader(rules), changed(snapshot, at % checked, bits), pieceBytes),
          ).not.toBeNull();
        },
      ),
    );
  });

  it('name the largest record that is too large, so that one new limit is enough', () => {
    const damageWith = (bytesMax: number) =>
      inPieces(new TransactionLogReader({ ...rules, bytesMax }), log, log.length).damage;
    const { bytes } = damageWith(40) as { bytes: number };
    expect([damageWith(bytes - 1)?.kind, damageWith(bytes)]).toEqual(['tooLarge', null]);
  });

  it('find nothing in random bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300, size: 'max' }), size, (bytes, pieceBytes) => {
        expect(
          inPieces(new TransactionLogReader(rules), Buffer.concat([log.subarray(0, 16), bytes]), pieceBytes)
            .spans,
        ).toEqual([]);
        expect(inPieces(new SnapshotReader(rules), bytes, pieceBytes)).not.toBeNull();
      }),
    );
  });
});
