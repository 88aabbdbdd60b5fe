/** Verbs for disks. */
import type { DiskFault, DiskOperationKind, Target } from '../../../sim/index.ts';
import type { AuthoredDiskPlace } from '../authored/values.ts';
import * as parts from '../intervention/parts.ts';
import { integer, listOf, record, text, word } from '../shape/shape.ts';
import { diskOperations } from '../words/vocabulary.ts';
import { latency, latencyOf, servers } from './arguments.ts';
import { always, ifDown, onlyIf } from './preconditions.ts';
import { field, named, nothingSimpler, required, verb, verbWithEnd } from './record.ts';

const onDisks = <Disk extends DiskFault>(targets: readonly Target[], disk: Disk) =>
  targets.map((process) => ({ kind: 'disk', process, disk }) as const);

const asKill = (kill: unknown): readonly parts.Fields[] => [{ kill }];

const operations = field<readonly DiskOperationKind[]>({
  shape: listOf(word('word', diskOperations), 1, diskOperations.length),
  written: named(() => parts.operations),
  description: 'Which operations; by default all.',
});

const places = {
  record: integer(0, 1_000_000_000),
  cell: word('word', ['currentEpoch', 'acceptedEpoch', 'updatingEpoch']),
  file: text(64),
};

const place = field<AuthoredDiskPlace>({
  shape: record(places, [], { oneOf: [{ role: 'diskPlace', keys: Object.keys(places) }] }),
  written: (key) =>
    [parts.integer('record'), parts.word('cell', 'CELL', 'word'), parts.name('file')].map((part) => ({
      key: part.keys[0] ?? null,
      part: parts.within(key, part),
    })),
  description: 'What: { record } counted from the end of the log, { cell } or { file }.',
});

export const diskVerbs = {
  slowDisk: verbWithEnd({
    group: 'disk',
    description: 'Disks on which operations take longer.',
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
    description: 'Disks on which operations fail.',
    example: '2 operations append failures 1',
    takes: servers,
    fields: {
      operations,
      failures: field<number>({
        shape: integer(1, 1_000_000),
        written: named(parts.integer),
        description: 'How many of each kind fail; by default all until repairDisk.',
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
    description: 'Disks on which nothing fails from now on.',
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
    description: 'Disks without room.',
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
    description: 'Disks with room again.',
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
    description: 'Disks on which something becomes unreadable. The next start finds that out.',
    example: '2 cell currentEpoch',
    takes: servers,
    fields: { of: required(place) },
    effect: (targets, { of }) => onDisks(targets, { kind: 'flip', what: of }),
    possible: { server: always },
    button: null,
    draw: null,
    weight: 10,
    simpler: asKill,
  }),
  loseDisk: verb({
    group: 'disk',
    description: 'Replaces the disk of a stopped server with an empty one.',
    example: '2',
    takes: servers,
    fields: {},
    effect: (targets) => onDisks(targets, { kind: 'wipe' }),
    possible: { server: ifDown },
    button: 'loseDisk',
    draw: null,
    weight: 4,
    simpler: asKill,
  }),
};
