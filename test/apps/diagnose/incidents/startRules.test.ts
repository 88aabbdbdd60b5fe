/** Whether a server would start, release by release, and what the headline and `--strict` make of it. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { zablab } from '../../../cli/terminal.ts';
import { diagnosed, ensemble } from './diagnosedDisks.ts';
import {
  digested,
  type Files,
  flipped,
  int,
  log,
  record,
  records,
  sealed,
  snapshot,
  zxid,
} from './madeDisks.ts';
import { isFull, oneIn, slowCase } from '../../../support/amount.ts';

const next = (...all: readonly Buffer[]): Files => ({ 'log.10000000b': log(all) });
const eleventh = (options: Parameters<typeof record>[1]): Files => next(record(zxid(1, 11), options));
const ten = log(records(zxid(1, 1), 10));
const sixthAt = 16 + 5 * record(zxid(1, 1)).length;
const withBytes = (at: number, bytes: Buffer): Files => ({
  'log.100000001': Buffer.concat([ten.subarray(0, at), bytes, ten.subarray(at + bytes.length)]),
});
const newEpoch: Files = { 'snapshot.200000003': snapshot(), acceptedEpoch: '2' };
const gap: Files = { 'log.10000000f': log(records(zxid(1, 15), 6)) };
const withDigest = digested(0);
const withLastZxid = sealed(withDigest, Buffer.alloc(8));
const noFiles: Files = { 'snapshot.0': null, 'log.100000001': null };

/** The last zxid with which it starts, in the first of these releases and so on; null: it does not start. */
const cases: readonly (readonly [string, Files, Readonly<Record<string, number | null>>])[] = [
  ['a transaction of 3 MB', eleventh({ bytes: 3e6 }), { '3.4.14': null, '3.9.5': null }],
  ['a transaction of 1.5 MB', eleventh({ bytes: 1.5e6 }), { '3.5.6': null, '3.5.7': 0x1_0000_000b }],
  ['a container', eleventh({ type: 19 }), { '3.4.14': null, '3.5.9': 0x1_0000_000b }],
  ['a length of 4 MB', withBytes(sixthAt + 8, int(1 << 22)), { '3.8.0': null }],
  ['a length of zero', withBytes(sixthAt + 8, int(0)), { '3.8.0': 0x1_0000_0005 }],
  [
    'a damaged log.X.bak',
    { 'log.10000000b.bak': flipped(log(records(zxid(1, 11), 2)), 60) },
    { '3.5.9': 0x1_0000_000a, '3.6.4': null },
  ],
  [
    'a sound log.X.bak',
    { 'log.10000000b.bak': log(records(zxid(1, 11), 10)) },
    { '3.5.9': 0x1_0000_000a, '3.8.0': 0x1_0000_0014 },
  ],
  [
    'currentEpoch.tmp',
    { ...newEpoch, 'currentEpoch.tmp': '2' },
    { '3.5.9': null, '~3.5.10': 0x2_0000_0003, '~3.7.0': null, '3.8.0': 0x2_0000_0003 },
  ],
  ['an empty currentEpoch.tmp', { ...newEpoch, 'currentEpoch.tmp': '' }, { '3.8.0': null }],
  [
    'updatingEpoch',
    { ...newEpoch, updatingEpoch: '' },
    { '3.4.5': null, '3.4.14': 0x2_0000_0003, '3.5.9': null },
  ],
  ['an empty last log', { 'log.10000000b': '' }, { '3.8.5': null, '~3.9.2': null, '3.9.3': 0x1_0000_000a }],
  ['an empty log before the last', { 'log.10000000b': '', 'log.10000000c': log([]) }, { '3.9.5': null }],
  ['a gap', gap, { '3.9.3': 0x1_0000_0014, '3.9.4': null }],
  ['a gap before the snapshot', { ...gap, 'snapshot.100000010': snapshot() }, { '3.9.5': 0x1_0000_0014 }],
  ['a gap after the snapshot', { ...gap, 'snapshot.10000000a': snapshot() }, { '3.9.5': 0x1_0000_0014 }],
  ['a damaged only snapshot', { 'snapshot.0': flipped(snapshot(), 60) }, { '3.4.14': null, '3.9.5': null }],
  [
    'a cut only snapshot',
    { 'snapshot.0': snapshot().subarray(0, 60) },
    { '3.4.14': 0x1_0000_000a, '3.5.9': null },
  ],
  [
    'a cut only snapshot.X.gz',
    { ...noFiles, 'snapshot.100000005.gz': gzipSync(snapshot()).subarray(0, 30) },
    { '3.5.9': 0, '3.8.0': null },
  ],
  [
    'a packed snapshot',
    { 'snapshot.0': null, 'snapshot.0.gz': gzipSync(snapshot()) },
    { '3.5.9': null, '3.6.4': 0x1_0000_000a },
  ],
  [
    'text after a snapshot.X.gz',
    { 'snapshot.0': null, 'snapshot.0.gz': Buffer.concat([gzipSync(withDigest), Buffer.from('\x1f text')]) },
    { '3.8.0': 0x1_0000_000a },
  ],
  ['a znode of 3 MB', { 'snapshot.0': snapshot({ '/a': 3e6 }) }, { '3.9.5': null }],
  ['a znode without its parent', { 'snapshot.0': snapshot({ '/a': 0, '/ab/c': 0 }) }, { '3.9.5': null }],
  [
    'a damaged digest',
    { 'snapshot.0': flipped(withDigest, withDigest.length - 15) },
    { '3.5.9': 0x1_0000_000a, '3.6.4': null },
  ],
  [
    'a damaged last zxid',
    { 'snapshot.0': flipped(withLastZxid, withLastZxid.length - 15) },
    { '3.8.5': 0x1_0000_000a, '3.9.3': null },
  ],
  [
    'a last zxid without a digest',
    { 'snapshot.0': sealed(snapshot(), Buffer.alloc(8)) },
    { '3.9.5': 0x1_0000_000a },
  ],
  [
    'no snapshot, and a log without records',
    { ...noFiles, 'log.1': log([]) },
    { '3.4.14': 0, '3.5.9': null },
  ],
  [
    'logs beside a dataLogDir',
    { '../datalog/version-2/log.10000000b': log([]) },
    { '3.4.9': 0, '3.4.14': null },
  ],
  ['an epoch with a blank line', { currentEpoch: `1\n\n${'#'.repeat(99)}` }, { '3.8.0': 0x1_0000_000a }],
  ['a myid with a blank', { '../myid': '1 \n' }, { '3.8.0': null }],
];

it.each(oneIn(3, cases, 2))('%s', async (_, files, byRelease) => {
  const directory = ensemble(files);
  for (const [release, last] of Object.entries(byRelease)) {
    const { servers, text, code } = await diagnosed(directory, '.', '--release', release);
    const [first] = servers;
    expect(first?.wouldStart === true ? Number(first.lastZxid) : null, release).toBe(last);
    expect(text.startsWith('Server 1 would not start') && code === 1, text).toBe(last === null);
    expect(first?.damage.filter(({ fatal, remedy }) => fatal && remedy === null)).toEqual([]);
  }
});

describe('a snapshot that makes the server exit', () => {
  const nullAcl = Buffer.concat([snapshot().subarray(0, 20), int(1), Buffer.alloc(8), int(-1), snapshot()]);

  it.each([
    ['5.bak', '5', { wouldStart: true, certain: false }],
    ['5', '5.bak', { wouldStart: true, certain: false }],
    ['6', '5', { wouldStart: false, certain: true }],
    ['4', '5', { wouldStart: true, certain: true }],
  ])('as %s, beside a sound %s', async (damaged, sound, expected) => {
    const files = { [`snapshot.10000000${damaged}`]: nullAcl, [`snapshot.10000000${sound}`]: snapshot() };
    expect((await diagnosed(ensemble(files), '.')).servers[0]).toMatchObject(expected);
  });
});

it.each([
  ['one that was deleted meanwhile', { 'snapshot.100000005': digested(zxid(1, 4), zxid(1, 6)) }],
  ['anything without a digest', { 'snapshot.100000005': snapshot() }],
  ['a session', { ...eleventh({ type: -10 }), 'snapshot.10000000b': digested(zxid(1, 10)) }],
  [
    'what a new leader has discarded',
    { 'snapshot.200000000': digested(zxid(1, 9)), currentEpoch: '2', acceptedEpoch: '2' },
  ],
])('the znodes of a snapshot need not show %s', async (_, files) => {
  expect((await diagnosed(ensemble(files), '.')).servers[0]?.damage).toEqual([]);
});

it('the settings of zoo.cfg count', async () => {
  const directory = ensemble({ 'snapshot.0': null }, { currentEpoch: '' });
  const servers = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('');
  const alone = 'tickTime=2000\ndataDir=/data\nclientPort=2181\n';
  writeFileSync(join(directory, 'alone.cfg'), alone);
  writeFileSync(
    join(directory, 'zoo.cfg'),
    `${alone}initLimit=5\nsyncLimit=5\nsnapshot.trust.empty=true\n${servers}`,
  );
  const starts = async (...words: string[]) => (await diagnosed(directory, ...words)).servers[0]?.wouldStart;
  expect(await starts('zk1', 'zoo.cfg', '--release', '3.5.6')).toBe(true);
  expect(await starts('zk1', 'zoo.cfg', '--release', '3.5.5')).toBe(false);
  expect(await starts('zk2', 'zoo.cfg')).toBe(false);
  expect(await diagnosed(directory, 'zk2', 'alone.cfg')).toMatchObject({ answer: 'healthy', code: 0 });
});

describe('the answer', () => {
  const more = next(...records(zxid(1, 11), 2));
  const upTo = (counter: number): Buffer => digested(zxid(1, counter));
  const empty: Files = { ...noFiles, currentEpoch: null, acceptedEpoch: null };

  it.each(
    oneIn<readonly [RegExp, string, number, readonly Files[]]>(
      3,
      [
        [/^Any start order is safe/, 'healthy', 0, [{ 'acceptedEpoch.tmp': '1', '.DS_Store': '' }]],
        [
          /^Do not start yet: .* 2 transactions are lost.* Server 1 would not start\. Not known: zk3/,
          'problem',
          1,
          [{ ...more, currentEpoch: '' }, empty, { x: '' }],
        ],
        [
          /^Do not start 1 yet: transactions are missing/,
          'problem',
          1,
          [withBytes(sixthAt, Buffer.alloc(20))],
        ],
        [
          /^Server 1 would start, but has damaged files$/,
          'problem',
          1,
          [{ 'log.100000001': ten.subarray(0, sixthAt + 20) }],
        ],
        [
          /^No quorum can form: 1 and 2 would not start$/,
          'problem',
          1,
          [{ currentEpoch: '0' }, { currentEpoch: '0' }],
        ],
        [/^Not known: zk1\/version-2\/old-log.1 may hold data/, 'unknown', 3, [{ 'old-log.1': ten }]],
        [
          /^Not known: zk1\/version-2.bak may hold data/,
          'unknown',
          3,
          [{ '../version-2.bak/log.100000001': ten }],
        ],
        [
          /^Not known: the files do not show how 1 would start/,
          'unknown',
          3,
          [{ 'snapshot.100000005': snapshot(), 'log.100000001.bak': flipped(ten, 60) }],
        ],
        [/^Do not start 1/, 'problem', 1, [{ 'snapshot.100000005': snapshot({}, 0) }]],
        [/^Any start order is safe:/, 'healthy', 0, [{ 'snapshot.100000005': upTo(5) }]],
        [/^Do not start 1 yet/, 'problem', 1, [{ 'snapshot.100000005': upTo(4) }]],
        [/^Do not start 1 yet:/, 'problem', 1, [{ 'snapshot.100000005.gz': gzipSync(upTo(4)) }]],
        [
          /^Not known: the files do not show how 1/,
          'unknown',
          3,
          [{ 'snapshot.100000005': upTo(5), 'snapshot.100000005.bak': upTo(4) }],
        ],
        [/^Not known: 1 would not start unless the file myid/, 'unknown', 3, [{ '../myid': null }]],
        [/^Not known: no directory has any data/, 'unknown', 3, [empty, empty, empty]],
      ],
      1,
    ),
  )('%s', async (text, answer, code, changes) => {
    const directory = ensemble(...changes);
    const document = await diagnosed(directory, 'zk1', 'zk2', 'zk3');
    expect(document.text).toMatch(text);
    expect(document).toMatchObject({ answer, code });
    const chinese = await zablab(['diagnose', 'zk1', 'zk2', 'zk3', '--lang', 'zh-CN'], { directory });
    expect(chinese.code).toBe(0);
    expect(chinese.out.startsWith('任何顺序都安全')).toBe(answer === 'healthy');
  });

  it('is not known without the directory of a voter, or with an archive in its place', async () => {
    const directory = ensemble();
    expect(await diagnosed(directory, 'zk1', 'zk2')).toMatchObject({
      text: expect.stringMatching(/^Not known: the directory of 3 was not given/) as unknown,
      code: 3,
    });
    mkdirSync(join(directory, 'copy3'));
    writeFileSync(join(directory, 'copy3/data.tar'), 'x');
    const { servers, code } = await diagnosed(directory, 'zk1', 'zk2', 'copy3');
    expect([servers[2]?.unknownFiles, code]).toEqual([['copy3/data.tar'], 3]);
  });
});

describe('a server that has accepted a later epoch', () => {
  const ahead = next(...records(zxid(1, 11), 20));

  it('is kept stopped and emptied if it would win with older data', async () => {
    const directory = ensemble({ currentEpoch: '9', acceptedEpoch: '9' }, ahead, ahead);
    const { text, histories, remedies, starts } = await diagnosed(directory, '.', '--out', 'order.yaml');
    expect(text).toMatch(/^Start 2 and 3 first, .* 1 cannot join: .* Keep 1 stopped/);
    expect(histories).toEqual([
      '1 ends at 0x10000000a, but has accepted an epoch above 2, which 3 would lead',
    ]);
    expect(remedies).toEqual([expect.stringMatching(/^Once 2 and 3 .* move all files of 1 out/)]);
    expect(starts.map(({ cannotJoin }) => cannotJoin)).toEqual([[], [], [1]]);
    expect(readFileSync(join(directory, 'order.yaml'), 'utf8').match(/\bstart:/g)).toHaveLength(1);
  });

  it('is among the first if that loses nothing', async () => {
    const { text, remedies, code } = await diagnosed(ensemble(ahead, ahead, { acceptedEpoch: '3' }), '.');
    expect(text).toMatch(/^If 1 and 2 start first, 3 cannot join: .* With 1 and 3 first, that does not/);
    expect([remedies, code]).toEqual([[], 1]);
  });

  it('joins a leader of that very epoch', async () => {
    expect((await diagnosed(ensemble({ acceptedEpoch: '2' }), '.')).answer).toBe('healthy');
  });
});

describe('remedies', () => {
  it.each(
    oneIn<readonly [Files, RegExp, string, number]>(3, [
      [{ currentEpoch: '2' }, /below currentEpoch/, 'acceptedEpoch', 2],
      [{ currentEpoch: '0' }, /below the epoch of its last zxid/, 'currentEpoch', 1],
      [{ currentEpoch: '1 \n' }, /white space beside the number/, 'currentEpoch', 1],
      [{ acceptedEpoch: '\n2' }, /white space beside the number/, 'acceptedEpoch', 2],
      [{ acceptedEpoch: '1x' }, /something other than an epoch/, 'acceptedEpoch', 1],
      [{ ...newEpoch, 'currentEpoch.tmp': '' }, /holds no number/, 'currentEpoch.tmp', 2],
    ]),
  )('for epochs let the server start (%#)', async (files, text, file, value) => {
    const [damage] =
      (await diagnosed(ensemble(files), '.')).servers[0]?.damage.filter(({ fatal }) => fatal) ?? [];
    expect(damage?.text).toMatch(text);
    expect(damage?.remedy).toBe(`write ${value}, and nothing else, to ${file}`);
    expect((await diagnosed(ensemble({ ...files, [file]: `${value}` }), '.')).servers[0]?.wouldStart).toBe(
      true,
    );
  });

  it('an unreadable epoch is not called missing', async () => {
    const directory = ensemble({ currentEpoch: '1 ', acceptedEpoch: null });
    const { out } = await zablab(['diagnose', '.'], { directory });
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      /currentEpoch unreadable, acceptedEpoch missing.* remedy Once 2/,
    );
  });

  it('empty a server only if a quorum of sound disks remains', async () => {
    const damaged = { 'log.100000001': flipped(ten, 60) };
    const firstOf = async (...changes: Files[]) => (await diagnosed(ensemble(...changes), '.')).remedies[0];
    expect(await firstOf(damaged)).toMatch(/^Once 2 and 3 .* move all files of 1 out/);
    expect(await firstOf(damaged, damaged)).toMatch(/^Copy the directories/);
    expect(await firstOf(damaged, noFiles)).toMatch(/^Copy the directories/);
  });
});

describe('oversize and odd input', () => {
  it('the id 255 is taken, and a larger one is a limit of zablab', async () => {
    expect(await diagnosed(ensemble({ '../myid': '255' }), '.')).toMatchObject({
      answer: 'healthy',
      starts: [{ leader: 3 }, { leader: 255 }, { leader: 255 }],
    });
    for (const id of ['256', '-2']) {
      const { code, err } = await zablab(['diagnose', '.'], { directory: ensemble({ '../myid': id }) });
      expect([code, err]).toEqual([2, expect.stringContaining("This limit is zablab's")]);
    }
  });

  slowCase('more than 10,000 logs are refused', async () => {
    const logs = Object.fromEntries(Array.from({ length: 3_333 }, (_, index) => [`log.${index}`, '']));
    const { code, err } = await zablab(['diagnose', '.'], { directory: ensemble(logs, logs, logs) });
    expect([code, err]).toEqual([2, expect.stringContaining('have 10002 transaction logs')]);
  });

  it.each(
    oneIn(
      2,
      [
        ['', /does not begin like a snapshot/],
        ['ZKSN', /content is damaged/],
      ],
      1,
    ),
  )('30 GB of zeros in a snapshot.X.gz after "%s" are not unpacked', async (magic, text) => {
    const members = Array.from<Buffer>({ length: 1_800 }).fill(gzipSync(Buffer.alloc(1 << 24)));
    const directory = ensemble({ 'snapshot.100000005.gz': Buffer.concat([gzipSync(magic), ...members]) });
    expect((await diagnosed(directory, '.')).servers[0]?.damage[0]?.text).toMatch(text);
  });

  it('links to parents, to siblings and to themselves are followed at most once', async () => {
    const directory = ensemble();
    for (const name of ['zk1', 'zk2', 'zk3'])
      for (let index = 0; index < 14; index++) {
        symlinkSync('..', join(directory, name, `up${index}`), 'junction');
        symlinkSync('.', join(directory, name, `here${index}`), 'junction');
        symlinkSync('version-2', join(directory, name, `beside${index}`), 'junction');
      }
    for (const words of [['.'], ['zk1', 'zk2', 'zk3']])
      expect(await diagnosed(directory, ...words)).toMatchObject({
        answer: 'healthy',
        servers: { length: 3 },
      });
  });

  it('thousands of gaps make a few lines', async () => {
    const count = isFull ? 20_000 : 2_000;
    const gaps = (first: number): Files => next(...records(zxid(1, first), count, 2));
    const { out } = await zablab(['diagnose', '.', '--release', '3.8.0'], {
      directory: ensemble(gaps(12), gaps(13)),
    });
    expect(out).toContain(`further gaps in its logs: ${count - 3}`);
    expect(out.split('\n').length).toBeLessThan(100);
  });

  it.each([
    'version-2/log.10000000b',
    'version-2/snapshot.5',
    'version-2/updatingEpoch',
    'datalog/version-2',
  ])('a link %s that leads nowhere is named', async (name) => {
    const directory = ensemble({ '../datalog/x': null });
    symlinkSync('nowhere', join(directory, 'zk1', name), 'junction');
    expect(await zablab(['diagnose', 'zk1', 'zk2', 'zk3'], { directory })).toMatchObject({
      code: 2,
      err: `zablab: zk1/${name}: no such file\n`,
    });
  });
});
