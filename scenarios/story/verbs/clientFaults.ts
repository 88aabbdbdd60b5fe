/** Verbs for faults of one client. */
import type { Fault } from '../../../sim/index.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredTarget, Time } from '../authored/values.ts';
import * as parts from '../intervention/parts.ts';
import { type Addressee, addresseeOf, commands, type Named, sessionOf } from '../resolve/addressees.ts';
import { requireServer } from '../resolve/servers.ts';
import { targetsOf } from '../resolve/targets.ts';
import { either, integer, text, time, word } from '../shape/shape.ts';
import { micros } from '../syntax/latencyText.ts';
import { symbolicTargets } from '../words/vocabulary.ts';
import { idsPart, refuse, serverId, serverIds } from './arguments.ts';
import { always } from './preconditions.ts';
import {
  type Argument,
  bare,
  type Draw,
  field,
  named,
  nothingSimpler,
  type Place,
  placed,
  required,
  verb,
  verbWithEnd,
} from './record.ts';
import { TIME_US_MAX } from '../syntax/time.ts';

/** Its number, name or session; `all`; or `any`: the client whose request fires the trigger. */
const client: Argument<Named, Named> = {
  kind: 'client',
  shape: either(integer(1, 999_999), text(64)),
  written: placed(parts.client),
  resolve: (name) => name,
};

const anyClient: typeof client = {
  ...client,
  written: placed((key) => ({ ...parts.client(key, '[CLIENT]'), otherwise: 'any' })),
};

function addressee(name: Named, { cast, path, verb: key, step }: Place): Addressee {
  if (name !== 'any') return addresseeOf(name, cast, [...path, key]);
  if (step['on'] === undefined)
    throw new ScenarioError([...path, key], { id: 'clientFault.which', params: { verb: key } });
  return { processes: [0], client: name }; // The process that fires the trigger takes it.
}

const drawnAt = (aim: NonNullable<Draw['aim']>): Draw<Named, never> => ({
  aim,
  forms: [(drawing) => [drawing.client]],
});

/** These close the connection at a request. The trigger that waits for it is their whole effect (`arming`). */
const atRequest = {
  group: 'client',
  example: '1',
  takes: anyClient,
  fields: {},
  effect: (): readonly Fault[] => [],
  possible: { all: always },
  button: null,
} as const;

export const clientFaultVerbs = {
  expire: verb({
    group: 'client',
    description:
      'Expires a session at once. Name the session by its id in quotes or by its client, or write all.',
    example: 'all',
    takes: {
      ...client,
      written: placed((key) => ({ ...parts.client(key, 'SESSION|CLIENT|all'), thing: 'session' })),
    },
    fields: {},
    effect(name, _values, place) {
      const { cast, path } = place;
      if (typeof name === 'number' || name === 'any' || cast.names.includes(name))
        return commands(addressee(name, place), { kind: 'expire' });
      // Only the run knows which server leads, and which has local sessions.
      const command = { do: 'expire', session: sessionOf(name, [...path, 'expire']) };
      return cast.servers.map((process) => ({ kind: 'command', process, command }));
    },
    possible: { all: always },
    button: null,
    draw: null,
    weight: 8,
    simpler: nothingSimpler,
  }),
  disconnect: verb({
    group: 'client',
    description:
      'Closes the connection of a client; its session stays open. Name the client by number, name or session id, or write all.',
    example: '1',
    takes: anyClient,
    fields: {},
    effect: (name, _values, place) => commands(addressee(name, place), { kind: 'disconnect' }),
    possible: { all: always },
    button: null,
    draw: drawnAt('reply'),
    weight: 2,
    simpler: nothingSimpler,
  }),
  isolate: verbWithEnd({
    group: 'client',
    description:
      'Cuts a client off from the servers. In the example, client 1 still reaches server 2, which is cut off with it.',
    example: '1 with 2 for 1s',
    takes: client,
    fields: {
      with: field<number | readonly number[]>({
        shape: either(serverId, serverIds),
        written: named(idsPart),
        description:
          'Servers that are isolated together with the client. The client still reaches these servers, but they cannot reach the other servers.',
      }),
      refuse,
      expires: field<boolean>({
        shape: { kind: 'boolean' },
        written: bare(parts.flag),
        description: 'If true, the client finds its session expired when the isolation ends.',
      }),
      expiresAfter: field<Time>({
        shape: time,
        written: named(parts.time),
        description:
          'The session of the client expires after this time of isolation, or when the isolation ends if that is sooner.',
      }),
    },
    effect(
      name,
      { with: site = [], refuse: refuses = false, expires = false, expiresAfter },
      place,
    ): readonly Fault[] {
      const path = [...place.path, 'with'];
      const reaches = [site].flat();
      for (const server of reaches) requireServer(server, place.cast, path);
      const others = place.cast.servers.filter((server) => !reaches.includes(server));
      if (others.length === 0) throw new ScenarioError(path, { id: 'clientFault.wholeSite', params: {} });
      const expiry =
        expiresAfter === undefined ? { expires } : { expires: true, expiresAfterUs: micros(expiresAfter) };
      // With a duration, it neither replaces a partition of the story nor is replaced by one.
      const partition = { kind: 'partition', sides: [reaches, others], $for: 2 * TIME_US_MAX } as const;
      return [
        ...(reaches.length === 0 ? [] : [partition]),
        ...commands(addressee(name, place), { kind: 'isolate', reaches, refuses, ...expiry }),
      ];
    },
    end: {
      by: ['heal'],
      of: (fault) =>
        fault.kind === 'command'
          ? { ...fault, command: { ...(fault.command as object), fault: { kind: 'rejoin' } } }
          : { kind: 'heal', between: 'all' },
    },
    possible: { all: always },
    button: null,
    draw: {
      aim: 'either',
      forms: [
        ({ client: name, choices, ids, lasting }) => [
          name,
          {
            ...(ids.length > 2 && choices.chance(30) && { with: choices.pick(ids) }),
            ...(choices.chance(50) && { refuse: true }),
            ...lasting(),
          },
        ],
      ],
    },
    weight: 6,
    simpler: (disconnect, values) => [{ disconnect, on: values.on }],
  }),
  moveClient: verb({
    group: 'client',
    description: 'Makes a client (first argument) reconnect to the given server.',
    example: '1 2',
    takes: client,
    fields: {
      to: required(
        field<AuthoredTarget | readonly number[]>({
          shape: either(serverId, word('word', symbolicTargets), serverIds),
          written: placed(parts.servers),
          description:
            'The server that the client uses from now on. A real client is routed to this server, whichever port it connects to. If you name several servers, the client uses them in turn.',
        }),
      ),
    },
    effect(name, { to }, place) {
      const targets = targetsOf(to, place.cast, [...place.path, 'to']);
      const servers = targets.filter((target) => typeof target === 'number');
      const [about] = servers.length === 0 ? targets : [];
      return commands(addressee(name, place), { kind: 'move', servers }).map((fault) =>
        about === undefined ? fault : { ...fault, about },
      );
    },
    possible: { all: always },
    button: null,
    draw: null,
    weight: 4,
    simpler: nothingSimpler,
  }),
  loseRequest: verb({
    ...atRequest,
    description:
      'Breaks the connection of a client before its next write reaches the server. To hit a different request, put a trigger before the verb: `on 2nd create: …` hits the second create.',
    draw: drawnAt('request'),
    weight: 3,
    simpler: nothingSimpler,
  }),
  loseReply: verb({
    ...atRequest,
    description:
      'Lets the next write of a client take effect, but breaks the connection before the reply arrives. To hit a different request, put a trigger before the verb: `on 2nd create: …` hits the second create.',
    draw: drawnAt('write'),
    weight: 4,
    simpler: nothingSimpler,
  }),
  commitLate: verb({
    ...atRequest,
    description:
      'Breaks the connection of a client at its next write, and stalls the logs of all servers for up to 4 s, which delays other writes, too. The client reconnects and does not find its write, which is committed afterwards.',
    draw: drawnAt('write'),
    weight: 8,
    simpler: (loseReply, values) => [{ loseReply, on: values.on }],
  }),
};
