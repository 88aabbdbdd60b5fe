/** Damaged logs, a lost database and a session that moves, on Debian's ZooKeeper 3.8.0. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Scenario } from '../../../../../api/index.ts';
import {
  damagedBeforeTrunc,
  damagedFollowers,
  damagedLastRecord,
  damagedLeader,
  damagedOldFile,
  readAfterMove,
  readsOfStandalone,
} from '../../../../model/confirmedStories.ts';
import { oneIn } from '../../../../support/amount.ts';
import { played } from './played.ts';

/** With what a real server must have logged. */
const cases: readonly (readonly [string, Scenario, server: number, logged: RegExp])[] = [
  [
    'followers find damage as their role ends',
    damagedFollowers(),
    1,
    /Error updating DB[^]*CRC check failed[^]*Unable to load database/,
  ],
  [
    'one of five does',
    {
      ...damagedFollowers({ servers: 5 }),
      steps: [
        ...damagedFollowers().steps.slice(0, 2),
        { at: '2s', flipByte: 1, of: { record: 3 } },
        { at: '3s', kill: 5 },
      ],
    },
    1,
    /Error updating DB/,
  ],
  ['a start fails for the last record', damagedLastRecord, 1, /CRC check failed/],
  ['a start does not read an old file', damagedOldFile(10), 2, /Have quorum of supporters.*0x300000000/],
  [
    'a leader sends a snapshot in place of its log',
    damagedLeader(),
    3,
    /Unable to read txnlog from disk[^]*Sending snapshot/,
  ],
  ['a TRUNC meets damage', damagedBeforeTrunc(3), 3, /Unable to truncate Txn log/],
  ['a TRUNC cuts damage off', damagedBeforeTrunc(0), 3, /Truncating log/],
  ['a read at the leader waits for the write of its session', readAfterMove(3), 3, /LEADING/],
  ['a read at another follower does not', readAfterMove(1), 1, /FOLLOWING/],
  [
    'a server with zxid −1 does not trust its database',
    {
      zablab: 3,
      ensemble: { servers: [{ id: 1, zxid: -1 }, 2, 3] },
      steps: [{ at: '0s', start: 'all' }],
      until: '2s',
    },
    1,
    /Unexpected empty data tree/,
  ],
  [
    "Debian's patch hides the event of a znode that the watcher may not read",
    {
      zablab: 3,
      ensemble: { servers: 3 },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', watch: { path: '/a', by: 1 } },
        { at: '1.2s', create: { path: '/a', by: 2, acl: 'world:anyone:cdw' } },
        { at: '1.4s', get: { path: '/', by: 1 } },
      ],
      until: '2s',
    },
    3,
    /LEADING/,
  ],
  [
    'a story ends during a startup',
    {
      zablab: 3,
      ensemble: { servers: 3, tickTime: 500 },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', restart: [1, 2], startup: '8s' },
      ],
      until: '4s',
    },
    3,
    /LEADING/,
  ],
  [
    'a new file tells the leader to serve no clients',
    {
      zablab: 3,
      ensemble: { servers: 3 },
      steps: [
        { at: '0s', start: 'all' },
        {
          at: '1s',
          restart: 'all',
          zooCfg: `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\nleaderServes=no\n${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}`,
        },
      ],
      until: '3s',
    },
    3,
    /LEADING/,
  ],
  [
    'a follower that cannot sync its new epoch keeps the old one',
    {
      zablab: 3,
      ensemble: { servers: 3, tickTime: 200 },
      network: { latency: '1ms' },
      disk: { sync: '1ms' },
      steps: [
        { at: '0s', start: 'all' },
        { at: '1s', failDisk: 1, operations: ['sync'], failures: 1 },
        { at: '1s', kill: 3 },
      ],
      until: '1.4s',
    },
    1,
    /SyncFailedException/,
  ],
  ['a read of a standalone server waits for the sync of another session', readsOfStandalone, 1, /standalone/],
  [
    'an election ends after a pause, while a vote waits in its queue',
    {
      zablab: 3,
      ensemble: { servers: 3 },
      network: { latency: '1ms' },
      handOver: '2ms',
      steps: [
        { at: '0s', start: [2, 3] },
        { at: '100ms', start: 1 },
        { at: '112ms', pause: 3 },
        { at: '1s', resume: 3 },
      ],
      until: '2s',
    },
    3,
    /LEADING/,
  ],
];

it.each(oneIn(2, cases))(
  '%s',
  async (_name, story, server, logged) => {
    const folder = mkdtempSync(join(tmpdir(), 'zablab-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    writeFileSync(join(folder, 'story.json'), JSON.stringify(story));
    const { stories } = await played(['story.json', '--out', 'out'], folder);
    expect(stories[0]?.text).toMatch(/^agrees/);
    expect(logged.test(readFileSync(join(folder, `out/story/${server}/zookeeper.log`), 'utf8'))).toBe(true);
  },
  300_000,
);
