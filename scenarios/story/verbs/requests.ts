/** Verbs for plain writes and reads: a command to a client's process, about a server. */
import type { ClientCommand } from '../../../model/index.ts';
import { ScenarioError } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredRequest } from '../authored/authoredStep.ts';
import * as parts from '../intervention/parts.ts';
import { clientProcess, numberOf, requireClient } from '../resolve/servers.ts';
import { targetOf } from '../resolve/targets.ts';
import { data, either, integer, record, word, znode } from '../shape/shape.ts';
import { CLIENTS_MAX, symbolicTargets } from '../words/vocabulary.ts';
import { serverId } from './arguments.ts';
import { ifRunning } from './preconditions.ts';
import {
  type Argument,
  named,
  nothingSimpler,
  type Place,
  placed,
  type Verb,
  verb,
  type Written,
} from './record.ts';

export type KeysOf<Union> = Union extends unknown ? keyof Union : never;
export type Under<Union, Key extends string> = Extract<Union, Readonly<Record<Key, unknown>>>[Key];

/** What a client is asked for: an object below the verb. */
export interface Request
  extends Pick<Verb, 'description' | 'example' | 'weight'>,
    Pick<Argument, 'shape' | 'descriptions'> {
  /** With the keys of that object. */
  readonly written: readonly Written[] | null;
}

/** The part of a record that all requests share. A server that is down answers no client. */
export const ofRequest = <Asked>({ shape, written, descriptions = {}, ...own }: Request) => {
  const takes: Argument<Asked, Asked> = {
    kind: 'request',
    shape,
    descriptions,
    written: written && ((key) => written.map((one) => ({ ...one, part: parts.within(key, one.part) }))),
    resolve: (asked) => asked,
  };
  const possible = { server: ifRunning };
  return {
    ...own,
    group: 'client',
    takes,
    fields: {},
    possible,
    button: null,
    draw: null,
    simpler: nothingSimpler,
  } as const;
};

export const at = (part: parts.Part): readonly Written[] => placed(() => part)('');
export const pathPart = parts.quotable('path', 'PATH', 'znode');

const request = <Asked extends Under<AuthoredRequest, 'open'>>(
  declared: Request & { readonly written: readonly Written[] },
  commandOf: (asked: Asked, place: Place) => ClientCommand,
): Verb =>
  verb({
    ...ofRequest<Asked>({
      ...declared,
      written: [...at(parts.server('through')), ...named(parts.integer)('client'), ...declared.written],
    }),
    effect(asked, _values, place) {
      const { cast, path, verb: key } = place;
      const command = commandOf(asked, place);
      const { client = 1, through = 'any' } = asked;
      const number = numberOf(client, cast);
      requireClient(number, cast, [...path, key, 'client']);
      const process = clientProcess(cast, number);
      if (through === 'any') return [{ kind: 'command', process, command: { ...command, through } }];
      return [
        { kind: 'command', process, command, about: targetOf(through, cast, [...path, key, 'through']) },
      ];
    },
  });

const asking = {
  through: either(serverId, word('word', [...symbolicTargets, 'any'])),
  client: integer(1, CLIENTS_MAX),
};

const inSession = { ...asking, session: word('word', ['own', 'kept']) };
const sessionWords = named((key) => parts.word(key, 'own|kept', 'word'))('session');

/** A write creates its parents in one transaction, whose size is the square of this. */
const LEVELS_MAX = 1_000;

export const requestVerbs: Readonly<Record<KeysOf<AuthoredRequest>, Verb>> = {
  write: request<Under<AuthoredRequest, 'write'>>(
    {
      description: 'A client writes a value at a path, through the given server.',
      example: '1 /a=1 count 3',
      shape: record(
        {
          path: znode,
          value: either(data, integer(Number.MIN_SAFE_INTEGER)),
          ...inSession,
          count: integer(1, 1_000_000),
          window: integer(1, 10_000),
        },
        ['path', 'value'],
      ),
      descriptions: {
        through: 'The server that the client uses.',
        client: 'The number of the client that sends the request; by default 1.',
        count:
          'The number of writes; by default 1. Several writes go to numbered paths: /a0, /a1 and so on for the path /a.',
        window: 'How many of the writes may be waiting for their replies at the same time; by default 1.',
        session:
          'own (the default): the client opens a session for this step alone. kept: the client uses its open session, or opens one and leaves it open.',
      },
      written: [
        ...at(parts.assignment),
        ...sessionWords,
        ...['count', 'window'].flatMap(named(parts.integer)),
      ],
      weight: 0,
    },
    ({ path, value, count = 1, window = 1, session = 'own' }, place) => {
      if (path.split('/').length - 1 > LEVELS_MAX)
        throw new ScenarioError([...place.path, 'write', 'path'], {
          id: 'error.writeTooDeep',
          params: { max: LEVELS_MAX },
        });
      return { do: 'write', path, value: String(value), count, window, session };
    },
  ),
  read: request<Under<AuthoredRequest, 'read'>>(
    {
      description: 'A client reads the value at a path, through the given server.',
      example: '2 /a',
      shape: record({ path: znode, ...inSession }, ['path']),
      written: [...at(pathPart), ...sessionWords],
      weight: 2,
    },
    ({ path, session = 'own' }) => ({ do: 'read', path, session }),
  ),
  sync: request<Under<AuthoredRequest, 'sync'>>(
    {
      description:
        'A client calls sync: it waits until its server has caught up with everything that the leader has proposed.',
      example: '2',
      shape: record(inSession),
      written: sessionWords,
      weight: 4,
    },
    ({ session = 'own' }) => ({ do: 'sync', session }),
  ),
  open: request(
    {
      description: 'A client opens a session and leaves it open.',
      example: '2',
      shape: record(asking),
      written: [],
      weight: 2,
    },
    () => ({ do: 'open' }),
  ),
  close: request(
    {
      description: 'A client closes its open session.',
      example: '2',
      shape: record(asking),
      written: [],
      weight: 2,
    },
    () => ({ do: 'close' }),
  ),
};
