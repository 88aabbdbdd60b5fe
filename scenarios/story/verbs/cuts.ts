/** Verbs that cut links or block ports, and `heal`, which ends them. */
import type { Fault, FaultOf, Target } from '../../../sim/faults/fault.ts';
import { duration } from '../../text/format.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredTarget, AuthoredTargets, Time } from '../authored/values.ts';
import * as parts from '../intervention/parts.ts';
import { isRest, membersOf, othersIn, requireOneRest, targetAmong, targetOf } from '../resolve/targets.ts';
import { either, listOf, timeAboveZero, word } from '../shape/shape.ts';
import { micros } from '../syntax/latencyText.ts';
import { SERVER_ID_MAX } from '../words/vocabulary.ts';
import { allWord, ids, members, type Pair, pair, refuse, server, target } from './arguments.ts';
import type { Drawing } from './drawing.ts';
import { always, withAtLeast } from './preconditions.ts';
import {
  type Argument,
  field,
  type Lasting,
  named,
  type Place,
  placed,
  required,
  verb,
  verbWithEnd,
} from './record.ts';

/** `1-3`, or `1>3` with `ways: one`. */
export const link: typeof pair = { ...pair, written: placed(parts.link) };

export const ways = field<'both' | 'one'>({
  shape: word('word', ['both', 'one']),
  written: () => [],
  description:
    'both (the default): the fault affects both directions. one: it affects only what the first server sends to the second.',
});

export const drawWays = ({ choices }: Drawing) => ({ ways: choices.pick(['both', 'one'] as const) });

const PORTS = ['election', 'quorum'] as const;
const portPart = (key: string): parts.Part => parts.oneOf(key, PORTS);

const onePort = {
  port: field<(typeof PORTS)[number]>({
    shape: word('word', PORTS),
    written: named(portPart),
    description: 'The port that is blocked, election or quorum. Connections to the other port keep working.',
  }),
  refuse: { ...refuse, beside: 'port' },
};

const portOf = (values: { readonly port?: string; readonly refuse?: boolean }) => ({
  ...(values.port === undefined ? {} : { port: values.port }),
  ...(values.refuse === true ? { refuses: true } : {}),
});

const healing = ({ from, to, port }: FaultOf<'cut'>): Fault => ({
  kind: 'heal',
  between: [from, to],
  ...(port === undefined ? {} : { port }),
});

const byHealingAll = { by: ['heal'], of: (): Fault => ({ kind: 'heal', between: 'all' }) } as const;

/** A cut of the same link in place of a fault. */
export const asCut = (cut: Pair, values: Lasting): readonly parts.Fields[] => [{ cut, for: values.for }];

/** A cut of one link, or of one server, in place of a fault. */
export const asAnyCut = (_whom: unknown, values: Lasting, all: readonly number[]): readonly parts.Fields[] =>
  [
    ...all.flatMap((one, index) => all.slice(index + 1).map((other) => ({ cut: [one, other] }))),
    ...all.map((one) => ({ partition: [[one], all.filter((id) => id !== one)] })),
  ].map((fault) => ({ ...fault, for: values.for }));

type Sides = readonly (readonly AuthoredTarget[])[];

/** Every server is on a side. With a word among them, `leader`, only the run can tell. A single side is cut off from the rest. */
function sidesOf(sides: Sides, { cast, path: ofStep, verb }: Place): readonly (readonly Target[])[] {
  const path = [...ofStep, verb];
  const listed: readonly AuthoredTarget[] = sides.flat();
  requireOneRest(listed, path);
  const resolve = listed.length === 1 ? targetOf : targetAmong;
  const named = sides.map((side, sideIndex) =>
    side.map((target, index) => resolve(target, cast, [...path, sideIndex, index])),
  );
  const leftOut = cast.servers.filter((id) => !listed.includes(id) && !cast.spare.includes(id));
  if (leftOut.length === 0 || (listed.length > 1 && listed.some(isRest))) return named;
  const areIds = listed.every((target) => typeof target === 'number');
  if (sides.length === 1) return [...named, areIds ? leftOut : [othersIn(cast)]];
  if (areIds) throw new ScenarioError(path, { id: 'error.sidesLeaveOut', params: { servers: leftOut } });
  return named;
}

/** In half of the cases one side is the smallest quorum of some server's configuration. */
function drawSides({ choices, ids: all, memberships }: Drawing): Sides {
  const voters = choices.pick(memberships);
  const quorum = choices.shuffled(voters).slice(0, (voters.length >> 1) + 1);
  const isQuorum = quorum.length < all.length && choices.chance(50);
  const side = isQuorum ? quorum : choices.shuffled(all).slice(0, choices.between(1, all.length >> 1));
  return [side.toSorted((a, b) => a - b), all.filter((id) => !side.includes(id))];
}

const pairOrAll: Argument<Pair | 'all', readonly [Target, Target] | 'all'> = {
  kind: 'pair',
  shape: either(allWord, pair.shape),
  written: placed(parts.pairOrAll),
  resolve(authored, place) {
    if (authored === 'all') return authored;
    const { from, to } = pair.resolve(authored, place);
    return [from, to];
  },
};

const ring = (kind: 'ring' | 'majoritiesRing', weight: number, description: string) =>
  verbWithEnd({
    group: 'link',
    description,
    example: 'all for 5s',
    takes: members,
    fields: {},
    effect: (among) => [{ kind, among }],
    end: byHealingAll,
    possible: { all: withAtLeast(4) },
    button: null,
    draw: { forms: [({ choices, ids: all, lasting }) => [choices.shuffled(all), lasting()]] },
    weight,
    simpler: asAnyCut,
  });

export const cutVerbs = {
  cut: verbWithEnd({
    group: 'link',
    description: 'Cuts the link between two servers.',
    example: '1>3 for 5s',
    takes: link,
    fields: { ways, ...onePort },
    effect: (ends, values) => [{ kind: 'cut', ...ends, ways: values.ways ?? 'both', ...portOf(values) }],
    end: { by: ['heal'], of: (fault) => healing(fault) },
    possible: {
      link: ({ from, to, there, back }) =>
        there && back ? { id: 'impossible.cut', params: { from, to } } : null,
    },
    button: null,
    draw: { forms: [(drawing) => [drawing.pair(), { ...drawWays(drawing), ...drawing.lasting() }]] },
    weight: 3,
    simpler: (cut, values) => (values.ways === 'one' ? [{ cut, ...values, ways: undefined }] : []),
  }),
  heal: verb({
    group: 'link',
    description:
      'Ends the cuts, flaps and blocked ports of all links, or of the one between two servers. `heal all` also ends the isolation of clients. Delays and packet loss stay.',
    example: 'all',
    takes: pairOrAll,
    fields: {},
    effect: (between) => [{ kind: 'heal', between }],
    possible: {
      link: ({ from, to, there, back }) =>
        there || back ? null : { id: 'impossible.notCut', params: { from, to } },
      all: ({ cuts }) => (cuts.length > 0 ? null : { id: 'impossible.nothingCut', params: {} }),
    },
    button: null,
    draw: null,
    weight: 1,
    simpler: (between) => (between === 'all' ? [] : [{ heal: 'all' }]),
  }),
  partition: verbWithEnd({
    group: 'link',
    description:
      'Splits the network into sides. Two servers that it names reach each other only if they are together on some side. If you name only one side, it is cut off from all other servers.',
    example: '1,2|3 for 15s',
    takes: {
      kind: 'sides',
      shape: listOf(listOf(target, 1), 1, SERVER_ID_MAX),
      written: placed(parts.sides),
      resolve: sidesOf,
    },
    fields: {},
    effect: (sides) => [{ kind: 'partition', sides }],
    end: byHealingAll,
    possible: { all: withAtLeast(2) },
    button: null,
    draw: { forms: [(drawing) => [drawSides(drawing), drawing.lasting()]] },
    weight: 8,
    simpler: asAnyCut,
  }),
  flap: verbWithEnd({
    group: 'link',
    description: 'Makes the link between two servers go down and up repeatedly, until the link is healed.',
    example: '1-3 down 100ms up 200ms for 2s',
    takes: pair,
    fields: {
      down: required(
        field<Time>({
          shape: timeAboveZero,
          written: named(parts.time),
          description: 'How long the link is down each time.',
        }),
      ),
      up: required(
        field<Time>({
          shape: timeAboveZero,
          written: named(parts.time),
          description: 'How long the link is up each time.',
        }),
      ),
    },
    effect: ({ from, to }, { down, up }) => [
      { kind: 'flap', between: [from, to] as const, downUs: micros(down), upUs: micros(up) },
    ],
    end: { by: ['heal'], of: ({ between }) => ({ kind: 'heal', between }) },
    possible: { link: always },
    button: null,
    draw: {
      forms: [
        ({ choices, timeoutsMs, pair: two, lasting }) => {
          const period = duration(1_000 * Math.ceil(choices.pick(timeoutsMs) / choices.pick([1, 4, 20])));
          return [two(), { down: period, up: period, ...lasting() }];
        },
      ],
    },
    weight: 40,
    simpler: asCut,
  }),
  bridge: verbWithEnd({
    group: 'link',
    description:
      'Splits the other servers into two halves that cannot reach each other. The named server still reaches both halves.',
    example: '3 for 5s',
    trial: ['2.5s kill 3'],
    takes: server,
    fields: {
      among: field<AuthoredTargets>({
        shape: members.shape,
        written: named(parts.servers),
        description: 'The servers that are split into halves; by default all.',
      }),
    },
    effect: (through, { among = 'all' }, { cast, path }) => [
      {
        kind: 'bridge',
        among: isRest(among) ? [othersIn(cast)] : membersOf(among, cast, [...path, 'among']),
        through,
      },
    ],
    end: byHealingAll,
    possible: { all: withAtLeast(3) },
    button: null,
    draw: { forms: [({ choices, ids: all, lasting }) => [choices.pick(all), lasting()]] },
    weight: 25,
    simpler: asAnyCut,
  }),
  ring: ring(
    'ring',
    30,
    'Arranges these servers in a ring, in which each server reaches only its two neighbours.',
  ),
  majoritiesRing: ring(
    'majoritiesRing',
    35,
    'Cuts links so that each of these servers reaches a majority, but no two reach the same majority.',
  ),
  blockPort: verbWithEnd({
    group: 'link',
    description:
      'Blocks the election port or the quorum port of these servers for all other servers, until heal.',
    example: '3 quorum refuse for 5s',
    takes: ids,
    fields: { ...onePort, port: required({ ...onePort.port, written: placed(portPart) }) },
    effect: (targets, values, { cast, cast: { servers } }) =>
      targets.flatMap((to) =>
        (typeof to === 'string' ? [othersIn(cast)] : servers)
          .filter((from) => servers.length === 1 || from !== to)
          .map((from) => ({ kind: 'cut', from, to, ways: 'one', ...portOf(values) })),
      ),
    end: { by: ['heal'], of: (fault) => healing(fault) },
    possible: { server: always },
    button: null,
    draw: null,
    weight: 12,
    simpler: asAnyCut,
  }),
};
