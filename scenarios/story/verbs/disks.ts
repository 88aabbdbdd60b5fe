/** Verbs for disks. */
import { EMPTY_LOG } from '../../../model/protocol/processors/logFile.ts';
import type { DiskFault, DiskOperationKind, Target } from '../../../sim/index.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredDiskPlace, Time } from '../authored/values.ts';
import * as parts from '../intervention/parts.ts';
import { anyTime, integer, listOf, record, text, word } from '../shape/shape.ts';
import { diskOperations } from '../words/vocabulary.ts';
import { latency, latencyOf, servers, signedMicros } from './arguments.ts';
import { always, ifDown, onlyIf } from './preconditions.ts';
import {
  bare,
  field,
  named,
  nothingSimpler,
  type Place,
  placed,
  required,
  verb,
  verbWithEnd,
  type Violations,
} from './record.ts';

const onDisks = <Disk extends DiskFault>(targets: readonly Target[], disk: Disk) =>
  targets.map((process) => ({ kind: 'disk', process, disk }) as const);

const asKill = (kill: unknown): readonly parts.Fields[] => [{ kill }];

const operations = field<readonly DiskOperationKind[]>({
  shape: listOf(word('word', diskOperations), 1, diskOperations.length),
  written: named(() => parts.operations),
  description: 'The kinds of disk operations that the fault affects, such as append or sync; by default all.',
});

const places = {
  record: integer(0, 1_000_000_000),
  cell: word('word', ['currentEpoch', 'acceptedEpoch', 'updatingEpoch']),
  file: text(64),
};

const damagedPlace = field<AuthoredDiskPlace>({
  shape: record(places, [], { oneOf: [{ role: 'diskPlace', keys: Object.keys(places) }] }),
  written: (key) =>
    [parts.integer('record'), parts.word('cell', 'CELL', 'word'), parts.name('file')].map((part) => ({
      key: part.keys[0] ?? null,
      part: parts.within(key, part),
    })),
  description:
    'What is corrupted. { record: 0 } is the last record of the log, and { record: 1 } is the one before it. { cell: currentEpoch } is an epoch file. { file: NAME } is a snapshot.',
});

const EPOCHS = ['currentEpoch', 'acceptedEpoch', 'currentEpoch.tmp', 'acceptedEpoch.tmp', 'updatingEpoch'];

/** The epoch files lie beside the snapshots. Source: `QuorumPeer.writeLongToFile`. */
const diskParts = {
  log: { log: true, files: false, cells: [EMPTY_LOG] },
  snapshots: { log: false, files: true, cells: [] },
  epochs: { log: false, files: false, cells: EPOCHS },
  everything: { log: true, files: true, cells: [EMPTY_LOG, ...EPOCHS] },
};

type DiskPart = keyof typeof diskParts;

const partNames = Object.keys(diskParts) as readonly DiskPart[];

/** @throws ScenarioError if the backup is not older than its step. */
function backupUs(asOf: Time, { step, path, cast }: Place): number {
  const us = signedMicros(asOf);
  // A verb that is given to a live ensemble does not know its time.
  const at = cast.verb === undefined ? (step['at'] as Time | undefined) : undefined;
  if (at !== undefined && us > 0 && us >= signedMicros(at))
    throw new ScenarioError([...path, 'asOf'], {
      id: 'error.backupTooLate',
      params: { atUs: signedMicros(at) },
    });
  return us;
}

/** ZAB assumes that a disk keeps what it has synced. All of these rest on that. */
const NEED_DISKS = [
  'nothing answered is lost',
  'leadership uniqueness',
  'integrity',
  'agreement',
  'total order',
  'prefix consistency',
  'local primary order',
  'global primary order',
  'primary integrity',
  'leader completeness',
  'truncation durability',
  'history consistency',
  'one transaction per zxid',
  'log matching',
  'contiguity',
  'restart preserves acknowledged state',
  'equal trees',
  'no ephemeral outlives its session',
  'a session resumes if it is open',
  'no client sees an older state',
  'an event comes before the data',
  'answers are current',
  'replies match the reference',
  'events match the reference',
  'one configuration per version',
  'configurations form a chain',
  'a write reaches every server',
  'a silent session expires',
];

const lossBy = (by: Violations['by'], ...shownBy: readonly string[]): Violations => ({
  properties: NEED_DISKS,
  by,
  shownBy,
});

export const diskVerbs = {
  slowDisk: verbWithEnd({
    group: 'disk',
    description: 'Makes the disk operations of these servers take longer.',
    example: '2 50ms operations sync for 5s',
    takes: servers,
    fields: { latency, operations },
    effect: (targets, values) =>
      onDisks(targets, {
        kind: 'slow',
        operations: values.operations ?? diskOperations,
        latency: latencyOf(values.latency),
      }),
    end: {
      by: ['repairDisk', 'slowDisk'],
      of: (fault) => ({ ...fault, disk: { ...fault.disk, latency: null } }),
    },
    possible: { server: always },
    button: null,
    draw: {
      forms: [
        ({ server, choices, lasting }) => [
          server(),
          { latency: choices.pick(['20ms', '300ms', '1500ms']), ...lasting() },
        ],
      ],
    },
    weight: 9,
    simpler: nothingSimpler,
  }),
  failDisk: verbWithEnd({
    group: 'disk',
    description: 'Makes the disk operations of these servers fail with an error.',
    example: '2 operations append failures 1',
    takes: servers,
    fields: {
      operations,
      failures: field<number>({
        shape: integer(1, 1_000_000),
        written: named(parts.integer),
        description: 'How many operations of each kind fail. By default all fail until repairDisk.',
      }),
    },
    effect: (targets, values) =>
      onDisks(targets, {
        kind: 'fail',
        operations: values.operations ?? diskOperations,
        ...(values.failures === undefined ? {} : { times: values.failures }),
      }),
    end: { by: ['repairDisk'], of: (fault) => ({ ...fault, disk: { kind: 'repair' } }) },
    possible: { server: always },
    button: 'failDisk',
    draw: {
      forms: [
        // A server whose disk fails may end itself.
        ({ server, lasting }) => {
          const restart = server();
          return [restart, { failures: 1, ...lasting() }, { restart }];
        },
      ],
    },
    weight: 10,
    simpler: asKill,
  }),
  repairDisk: verb({
    group: 'disk',
    description:
      'Repairs the disks of these servers: operations no longer fail, and syncs are no longer ignored.',
    example: '2',
    takes: servers,
    fields: {},
    effect: (targets) => onDisks(targets, { kind: 'repair' }),
    possible: { server: onlyIf(({ disk }) => disk.isFailing, 'impossible.diskNotFailing') },
    button: 'repairDisk',
    draw: null,
    weight: 9,
    simpler: nothingSimpler,
  }),
  fillDisk: verbWithEnd({
    group: 'disk',
    description: 'Fills the disks of these servers, so that no space is left.',
    example: '2 for 500ms',
    takes: servers,
    fields: {},
    effect: (targets) => onDisks(targets, { kind: 'fill' }),
    end: { by: ['freeDisk'], of: (fault) => ({ ...fault, disk: { kind: 'free' } }) },
    possible: { server: onlyIf(({ disk }) => !disk.isFull, 'impossible.diskFull') },
    button: 'fillDisk',
    draw: {
      forms: [
        ({ server, lasting }) => {
          const restart = server();
          return [restart, lasting(), { restart }];
        },
      ],
      // A learner with a full disk joins its leader and fails again without a pause.
      msMax: 600,
    },
    weight: 10,
    simpler: asKill,
  }),
  freeDisk: verb({
    group: 'disk',
    description: 'Frees space on the full disks of these servers.',
    example: '2',
    takes: servers,
    fields: {},
    effect: (targets) => onDisks(targets, { kind: 'free' }),
    possible: { server: onlyIf(({ disk }) => disk.isFull, 'impossible.diskNotFull') },
    button: 'freeDisk',
    draw: null,
    weight: 9,
    simpler: nothingSimpler,
  }),
  flipByte: verb({
    group: 'disk',
    description:
      'Corrupts a log record or a file on the disks of these servers. A server notices the damage only when it reads that place.',
    example: '2 cell currentEpoch',
    takes: servers,
    fields: { of: required(damagedPlace) },
    effect: (targets, { of }) => onDisks(targets, { kind: 'flip', what: of }),
    // A damaged log stops a server. A damaged snapshot is skipped, although the log lacks what came by SNAP.
    violates: lossBy(
      ['flip'],
      '500ms kill 2',
      '1.2s start 2',
      '1.6s kill 3',
      '3.5s kill 1,2',
      '3.5s flipByte 2 file snapshot.100000002',
      '3.6s start 2,3',
    ),
    trial: ['2.5s kill 2', '2.6s start 2'],
    possible: { server: always },
    button: null,
    draw: null,
    weight: 10,
    simpler: asKill,
  }),
  loseDisk: verb({
    group: 'disk',
    description:
      'Replaces the disk of a stopped server with an empty one. If you give `part`, the step deletes just that part of the data, and restarts the server if it is running.',
    example: '2',
    takes: servers,
    fields: {
      part: field<DiskPart>({
        shape: word('word', partNames),
        written: bare((key) => parts.oneOf(key, partNames)),
        description:
          'What is deleted. log: all files of the transaction log. snapshots: all snapshots. epochs: the files currentEpoch and acceptedEpoch. everything: the log, the snapshots and the epoch files, as when a data directory with the default layout is emptied.',
      }),
    },
    effect: (targets, { part }) =>
      onDisks(targets, part === undefined ? { kind: 'wipe' } : { kind: 'lose', part, ...diskParts[part] }),
    violates: lossBy(['wipe', 'lose'], '2s kill 3', '2s loseDisk 1,2 log'),
    trial: ['1.9s kill 2', '2.6s start 2'],
    possible: { server: ifDown },
    button: 'loseDisk',
    draw: null,
    weight: 4,
    simpler: asKill,
  }),
  restoreDisk: verb({
    group: 'disk',
    description:
      'Restores the disk of a server to its contents at an earlier time, as from a backup or a machine image. A running server is restarted.',
    example: '2 500ms',
    takes: servers,
    fields: {
      asOf: required(
        field<Time>({
          shape: anyTime,
          written: placed(parts.time),
          description:
            'The time at which the backup was taken, rounded down to 100ms. A negative time counts back from the step: -5s is five seconds before it.',
        }),
      ),
    },
    effect: (targets, { asOf }, place) =>
      onDisks(targets, { kind: 'restore', asOfUs: backupUs(asOf, place) }),
    violates: lossBy(['restore'], '2s restoreDisk all 500ms'),
    possible: { server: always },
    button: null,
    draw: null,
    weight: 10,
    simpler: (restart) => [{ restart }],
  }),
  ignoreSyncs: verbWithEnd({
    group: 'disk',
    description:
      'Makes the disks of these servers ignore fsync: a power failure then loses everything written in the last 30 s, synced or not.',
    example: '2 for 5s',
    takes: servers,
    fields: {},
    effect: (targets) => onDisks(targets, { kind: 'lie' }),
    end: { by: ['repairDisk'], of: (fault) => ({ ...fault, disk: { kind: 'repair' } }) },
    violates: lossBy(['lie'], '500ms ignoreSyncs all', '2s powerOff all for 100ms'),
    trial: ['2.5s powerOff 2 for 100ms'],
    possible: { server: always },
    button: null,
    draw: null,
    weight: 10,
    simpler: nothingSimpler,
  }),
};
