/** Verbs for what clients do with znodes, watches and sessions. Without `by`, client 1 does it. */
import type { ServiceRequest } from '../../../model/index.ts';
import type { Path } from '../../text/mistakes/scenarioError.ts';
import type { AuthoredCreate, AuthoredService } from '../authored/authoredService.ts';
import * as parts from '../intervention/parts.ts';
import { reconfigRequestOf } from '../resolve/resolveMembership.ts';
import { asking, changeOf, processOf } from '../resolve/resolveService.ts';
import type { Cast } from '../resolve/servers.ts';
import {
  data,
  either,
  integer,
  listOf,
  record,
  text,
  timeAboveZero,
  version,
  znode,
} from '../shape/shape.ts';
import { CLIENTS_MAX, SERVER_ID_MAX } from '../words/vocabulary.ts';
import { serverId, serverIds, target } from './arguments.ts';
import { always } from './preconditions.ts';
import { bare, named, type Verb, verb, verbWithEnd, type Written } from './record.ts';
import { at, type KeysOf, ofRequest, pathPart, type Request, type Under } from './requests.ts';

type Name = Exclude<KeysOf<AuthoredService>, 'for'>;
type Asked<Key extends Name> = Under<AuthoredService, Key>;

const yes = { kind: 'boolean' } as const;
const counter = integer(0, 2_147_483_647);
const by = either(integer(1, CLIENTS_MAX), { kind: 'name' });
const asked = { by, through: target, timeout: timeAboveZero, host: { kind: 'name' }, readOnly: yes } as const;

const byWords = named(() => parts.clientName)('by');
const askedWords: readonly Written[] = [
  ...named(parts.server)('through'),
  ...named(parts.time)('timeout'),
  ...named(parts.name)('host'),
  ...byWords,
];
const flags = (...keys: readonly string[]): readonly Written[] => keys.flatMap(bare(parts.flag));
const integers = (...keys: readonly string[]): readonly Written[] => keys.flatMap(named(parts.integer));

const service = <Of extends Pick<AuthoredCreate, 'by' | 'through' | 'timeout' | 'readOnly'>>(
  { written, ...declared }: Request,
  requestsOf: (asked: Of, path: Path, cast: Cast) => readonly ServiceRequest[],
): Verb =>
  verb({
    ...ofRequest<Of>({ ...declared, written: written && [...written, ...askedWords] }),
    effect: (one, _values, place) => [
      asking(one, () => requestsOf(one, [...place.path, place.verb], place.cast), place),
    ],
  });

const reading = (type: 'getData' | 'exists' | 'getChildren', description: string): Verb =>
  service<Asked<'get'>>(
    {
      description,
      example: '/a watch',
      shape: record({ path: znode, ...asked, watch: yes, sync: yes }, ['path']),
      written: [...at(pathPart), ...flags('watch', 'sync')],
      weight: 2,
    },
    ({ path, watch = false, sync = false }) => [
      ...(sync ? [{ type: 'sync', path } as const] : []),
      { type, path, watch },
    ],
  );

const ofClient = (weight: number, description: string) => ({
  ...ofRequest<Asked<'killClient'>>({
    description,
    example: 'by 1',
    shape: record({ by }),
    written: byWords,
    weight,
  }),
  possible: { all: always },
});

const creation = {
  path: { kind: 'znode', isPrefix: true } as const,
  data,
  acl: text(10_000),
  ephemeral: yes,
  sequential: yes,
  container: yes,
  ttl: timeAboveZero,
};

const PARTS_MAX = 1_000;
const changes = {
  create: record(creation, ['path']),
  set: record({ path: znode, data, version }, ['path', 'data']),
  delete: record({ path: znode, version }, ['path']),
  check: record({ path: znode, version }, ['path']),
};
const change = record(changes, [], { oneOf: [{ role: 'verb', keys: Object.keys(changes) }] });

const members = listOf(either(serverId, text(1_000)), 1, 3 * SERVER_ID_MAX);

export const serviceVerbs: Readonly<Record<Name, Verb>> = {
  create: service<Asked<'create'>>(
    {
      description: 'A client creates a znode, which is persistent by default.',
      example: '/job-=1 ephemeral sequential by alice',
      shape: record({ ...creation, ...asked, nextSequence: counter, firstVersion: counter }, ['path']),
      descriptions: {
        by: 'The client that sends the request, by number (1 to 255) or name; by default 1.',
        through: 'The server that the client connects to. By default the client keeps its current server.',
        timeout: 'Session timeout that the client asks for; 4s by default.',
        host: 'The machine of the client. By default each client has its own.',
        readOnly:
          'Whether a new session accepts a read-only server. The default is the setting readOnlyMode of the ensemble.',
        nextSequence:
          'The sequence number that the first sequential child of the new znode gets; by default 0. Set it to test an overflow.',
        firstVersion: 'The initial data version of the new znode; by default 0. Set it to test an overflow.',
        acl: 'The access control list, in the syntax of zkCli; by default world:anyone:cdrwa.',
        container: 'Creates a container znode, which the leader deletes after its last child is gone.',
        ttl: 'The time to live of the znode, counted from the last change of its data.',
      },
      written: [
        ...at(parts.znodeWithData),
        ...flags('ephemeral', 'sequential', 'container'),
        ...named(parts.time)('ttl'),
        ...named((key) => parts.quotable(key, 'ACL', 'word'))('acl'),
        ...integers('nextSequence', 'firstVersion'),
      ],
      weight: 2,
    },
    (create, path) => [changeOf({ create }, path)],
  ),
  set: service<Asked<'set'>>(
    {
      description: 'A client writes the data of a znode.',
      example: '/a=2 version 0',
      shape: record({ path: znode, ...asked, data, version }, ['path', 'data']),
      written: [...at(parts.newData), ...integers('version')],
      weight: 2,
    },
    (set, path) => [changeOf({ set }, path)],
  ),
  delete: service<Asked<'delete'>>(
    {
      description: 'A client deletes a znode.',
      example: '/a',
      shape: record({ path: znode, ...asked, version }, ['path']),
      written: [...at(pathPart), ...integers('version')],
      weight: 2,
    },
    (one, path) => [changeOf({ delete: one }, path)],
  ),
  get: reading(
    'getData',
    'A client reads a znode. With watch, the client gets one event when the znode next changes. With sync, the server of the client catches up with the leader before the read.',
  ),
  children: reading('getChildren', 'A client lists the children of a znode.'),
  exists: reading(
    'exists',
    'A client asks whether a znode exists. With watch, it gets one event when the znode is created, changed or deleted.',
  ),
  multi: service<Asked<'multi'>>(
    {
      description:
        'A client makes several changes atomically: all of them take effect, or none. This verb is available only in stories.',
      example: '',
      shape: record({ parts: listOf(change, 1, PARTS_MAX), ...asked }, ['parts']),
      written: null,
      weight: 3,
    },
    (multi, path) => [
      {
        type: 'multi',
        parts: multi.parts.map((part, index) =>
          changeOf(part, [...path, 'parts', index, ...Object.keys(part)]),
        ),
      },
    ],
  ),
  watch: service<Asked<'watch'>>(
    {
      description:
        'A client sets a persistent watch, which reports every change of a znode. With below, it also reports changes of all descendants.',
      example: '/a below',
      shape: record({ path: znode, ...asked, below: yes }, ['path']),
      written: [...at(pathPart), ...flags('below')],
      weight: 2,
    },
    ({ path, below = false }) => [{ type: 'addWatch', path, mode: below ? 1 : 0 }],
  ),
  reconfig: {
    ...service<Asked<'reconfig'>>(
      {
        description: 'A client changes the members of the ensemble, as the superuser.',
        example: 'remove 1',
        shape: record({
          add: members,
          remove: members,
          members,
          observers: serverIds,
          version: text(13),
          ...asked,
        }),
        descriptions: {
          add: 'The servers that join as voters: ids, or lines such as server.4=zoo4:2888:3888;2181.',
          remove: 'Ids of servers that leave.',
          members:
            'The complete new list of members, instead of add and remove: ids, or lines of a dynamic configuration file.',
          observers:
            'Ids of servers that are observers after the change, whether they are new or already members.',
          version: 'The change is refused unless the current configuration has this version, in hexadecimal.',
        },
        written: [
          ...['add', 'remove', 'members', 'observers'].flatMap(named(parts.memberList)),
          ...named((key) => parts.word(key, 'HEX', 'word'))('version'),
        ],
        weight: 4,
      },
      (reconfig, path, cast) => [reconfigRequestOf(reconfig, cast, path)],
    ),
    possible: { all: always },
  },
  closeSession: verb({
    ...ofClient(2, 'A client closes its session: its ephemeral znodes are deleted.'),
    effect: (one, _values, place) => [asking(one, () => [{ type: 'closeSession' }], place)],
  }),
  killClient: verb({
    ...ofClient(2, 'Kills the process of a client. The session of the client stays open until it expires.'),
    effect: (one, _values, place) => [{ kind: 'kill', process: processOf(one, place) }],
  }),
  pauseClient: verbWithEnd({
    ...ofClient(
      3,
      'Freezes the process of a client, as a long garbage collection does. The field `for` says how long.',
    ),
    effect: (one, _values, place) => [{ kind: 'pause', process: processOf(one, place) }],
    end: { by: [], of: ({ process }) => ({ kind: 'resume', process }) },
  }),
};
