/** Verbs for processes and their hosts. */
import { type ThreadName, threadNames } from '../../../model/server/vocabulary.ts';
import type { Target } from '../../../sim/index.ts';
import type { AuthoredTargets, Time } from '../authored/values.ts';
import * as parts from '../intervention/parts.ts';
import { anyTime, time, word } from '../shape/shape.ts';
import { ids, members, servers, signedMicros } from './arguments.ts';
import { argumentOf, commandLine } from './commandLine.ts';
import { always, ifDown, ifRunning, onlyIf } from './preconditions.ts';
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
} from './record.ts';

const UNSYNCED = ['lost', 'prefix', 'torn'] as const;

/** `all` does not start spare servers. */
const inUse = (targets: AuthoredTargets, place: Place): readonly Target[] => {
  const { cast } = place;
  return servers.resolve(
    targets === 'all' ? cast.servers.filter((id) => !cast.spare.includes(id)) : targets,
    place,
  );
};

const idsInUse: typeof ids = { ...ids, resolve: inUse };

const ifNotPaused = onlyIf(({ isPaused }) => !isPaused, 'impossible.paused');

export const processVerbs = {
  kill: verbWithEnd({
    group: 'process',
    description:
      'Kills the processes of these servers. Data that they have written survives, even if it was not synced. Name them by id, as a list, or as `all`, `leader`, `a follower`, `the rest`, `an observer`, `a server` or `the last to sync` (the follower or observer that joined last).',
    example: 'leader for 1s',
    takes: servers,
    fields: {},
    effect: (targets) => targets.map((process) => ({ kind: 'kill', process })),
    end: { by: ['start', 'restart'], of: ({ process }) => ({ kind: 'start', process }) },
    possible: { server: ifRunning },
    button: null,
    draw: { forms: [(drawing) => [drawing.servers(), drawing.lasting()]] },
    weight: 1,
    simpler: (restart, values) => (values.for === undefined ? [] : [{ restart }]),
  }),
  powerOff: verbWithEnd({
    group: 'process',
    description: 'Cuts the power of these servers. Data that they have written but not synced may be lost.',
    example: '1,2 torn for 1s',
    takes: servers,
    fields: {
      unsynced: field<(typeof UNSYNCED)[number]>({
        shape: word('word', UNSYNCED),
        written: bare((key) => parts.oneOf(key, UNSYNCED)),
        description:
          'What happens to unsynced writes. lost (the default): all are lost. prefix: the first few survive. torn: the last surviving record is incomplete.',
      }),
    },
    effect: (targets, { unsynced = 'lost' }) =>
      targets.map((process) => ({ kind: 'powerOff', process, unsynced })),
    end: { by: ['start', 'restart'], of: ({ process }) => ({ kind: 'start', process }) },
    possible: { server: onlyIf(({ isUp, hasPower = isUp }) => hasPower, 'impossible.noPower') },
    button: null,
    draw: {
      forms: [
        ({ servers: some, choices, lasting }) => [some(), { unsynced: choices.pick(UNSYNCED), ...lasting() }],
      ],
    },
    weight: 6,
    simpler: (targets, values) => [
      { kill: targets, for: values.for },
      ...(values.for === undefined ? [] : [{ restart: targets }]),
      { powerOff: targets, ...values, unsynced: undefined },
      { powerOff: targets, ...values, unsynced: 'prefix' },
    ],
  }),
  restart: verb({
    group: 'process',
    description: 'Kills servers if they are running, and starts them again.',
    example: '2 release 3.8.0',
    takes: { ...servers, resolve: inUse },
    fields: commandLine,
    effect: (targets, values, place) =>
      targets.map((process) => ({ kind: 'restart', process, ...argumentOf(values, process, place) })),
    possible: { server: ifRunning },
    button: null,
    draw: { forms: [({ server }) => [server()]] },
    weight: 3,
    simpler: (kill) => [{ kill }, { kill, for: '1s' }, { kill, for: '100ms' }],
  }),
  start: verb({
    group: 'process',
    description:
      'Starts servers that are not running. A role, such as leader, means the server that had this role when an earlier step stopped it. For example, `start leader` after `kill leader` starts the killed server.',
    example: '2 startup 100ms',
    trial: ['1.5s kill 2'],
    takes: idsInUse,
    fields: {
      apart: field<Time>({
        shape: time,
        written: named(parts.time),
        description: 'If the step starts several servers, the time between one start and the next.',
      }),
      ...commandLine,
    },
    effect: (targets, values, place) =>
      targets.map((process) => ({ kind: 'start', process, ...argumentOf(values, process, place) })),
    possible: { server: ifDown },
    button: null,
    draw: null,
    weight: 0,
    simpler: nothingSimpler,
  }),
  pause: verbWithEnd({
    group: 'process',
    description:
      'Freezes the processes of these servers, as a long garbage collection does. Their sockets keep receiving data.',
    example: 'leader for 12s',
    takes: servers,
    fields: {},
    effect: (targets) => targets.map((process) => ({ kind: 'pause', process })),
    end: { by: ['resume'], of: ({ process }) => ({ kind: 'resume', process }) },
    possible: { server: (server) => ifRunning(server) ?? ifNotPaused(server) },
    button: null,
    draw: { forms: [({ server, lasting }) => [server(), lasting()]] },
    weight: 3,
    simpler: nothingSimpler,
  }),
  hang: verbWithEnd({
    group: 'process',
    description:
      'Freezes one thread of a server while its other threads keep running. resume or a restart ends the hang.',
    example: 'leader prep for 5s',
    takes: servers,
    fields: {
      thread: field<ThreadName>({
        shape: word('word', threadNames),
        written: bare((key) => parts.oneOf(key, threadNames)),
        description:
          'The thread that hangs: `prep` (proposes writes), `sync` (logs writes), `commit` (applies writes and answers clients) or `main` (runs the election, reads from the leader, or pings the followers). The default is `prep` on a leader, and `main` on other servers.',
      }),
    },
    effect: (targets, { thread }) =>
      targets.map((process) => ({ kind: 'hang', process, ...(thread === undefined ? {} : { thread }) })),
    end: { by: ['resume', 'restart'], of: (fault) => ({ ...fault, isOver: true }) },
    possible: { server: ifRunning },
    button: null,
    draw: null,
    weight: 8,
    simpler: (pause, values) => [{ pause, for: values.for }],
  }),
  resume: verb({
    group: 'process',
    description: 'Resumes paused servers. On a server that is not paused, it resumes the threads that hang.',
    example: 'all',
    takes: servers,
    fields: {},
    effect: (targets) => targets.map((process) => ({ kind: 'resume', process })),
    possible: { server: onlyIf(({ isPaused }) => isPaused, 'impossible.notPaused') },
    button: null,
    draw: null,
    weight: 3,
    simpler: nothingSimpler,
  }),
  clock: verbWithEnd({
    group: 'process',
    description: 'Changes the speed of the clocks of these servers, or makes the clocks jump.',
    example: 'leader rate 1.5 jump -2s',
    takes: servers,
    fields: {
      rate: field<number>({
        shape: { kind: 'number', min: 0.001, max: 1_000 },
        written: named(parts.decimal),
        description: 'The speed of the clock: 1 is normal, and 1.5 is 50 % too fast.',
      }),
      jump: field<Time>({
        shape: anyTime,
        written: named(parts.time),
        description: 'How far the clock jumps; a negative time sets it back.',
      }),
    },
    someOf: ['rate', 'jump'],
    effect: (targets, { rate, jump }) =>
      targets.map((process) => ({
        kind: 'clock',
        process,
        ...(rate === undefined ? {} : { ratePpm: Math.round(rate * 1_000_000) }),
        ...(jump === undefined ? {} : { jumpUs: signedMicros(jump) }),
      })),
    end: {
      by: [],
      of: ({ process, ratePpm, jumpUs }) => ({
        kind: 'clock',
        process,
        ...(ratePpm !== undefined && { ratePpm: 1_000_000 }),
        ...(jumpUs !== undefined && { jumpUs: -jumpUs }),
      }),
    },
    possible: { server: always },
    button: null,
    draw: {
      forms: [
        ({ server, choices }) => [server(), { jump: choices.pick(['-60m', '-10s', '10s', '60m']) }],
        ({ server, choices }) => {
          const clock = server();
          return [clock, { rate: choices.pick([0.5, 0.9, 1.1, 2]) }, { clock, rate: 1 }];
        },
      ],
    },
    weight: 16,
    simpler: nothingSimpler,
  }),
  newAddress: verb({
    group: 'process',
    description:
      'Gives the host of a server a new IP address. Its host name resolves to the new address from then on.',
    example: '2',
    takes: servers,
    fields: {},
    effect: (targets) => targets.map((process) => ({ kind: 'move', process })),
    possible: { server: always },
    button: null,
    draw: { forms: [({ server }) => [server()]] },
    weight: 8,
    simpler: nothingSimpler,
  }),
  lag: verbWithEnd({
    group: 'process',
    description:
      'Makes these servers apply each commit late, so their clients read old data. A server does not lag while it leads, or while one of its clients waits for a write or a sync.',
    example: '2 200ms for 1s',
    takes: servers,
    fields: {
      upTo: required(
        field<Time>({
          shape: time,
          written: placed(parts.time),
          description:
            'How late the server applies each commit. A value of 0s, or a restart, brings back the followerLag of the ensemble.',
        }),
      ),
    },
    effect: (targets, { upTo }) =>
      targets.map((process) => ({
        kind: 'command',
        process,
        command: { do: 'lag', us: signedMicros(upTo) },
      })),
    end: { by: ['lag'], of: (fault) => ({ ...fault, command: { do: 'lag', us: 0 } }) },
    possible: { server: ifRunning },
    button: null,
    draw: null,
    weight: 8,
    simpler: nothingSimpler,
  }),
  settle: verb({
    group: 'process',
    description:
      'Lets these servers recover together: ends all their faults except a `lag`, starts those that are down, and cuts them off from all other servers. It also cancels the steps of the story that still wait for an event, so that those steps cause no new faults.',
    example: '2,3',
    takes: members,
    fields: {},
    effect: (processes, _values, { cast }) => [
      { kind: 'settle', processes, apart: cast.servers.filter((id) => !processes.includes(id)) },
    ],
    possible: { all: always },
    button: null,
    draw: null,
    weight: 1,
    simpler: (_targets, _values, all) => [
      { heal: 'all' },
      ...all.map((id) => ({ start: id })),
      ...all.map((id) => ({ resume: id })),
    ],
  }),
};
