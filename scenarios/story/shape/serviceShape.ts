/** The shapes of what clients do with znodes, watches and sessions. */
import { FRAME_BYTES_MAX } from '../../../model/configuration/processSettings.ts';
import { CLIENTS_MAX, SERVER_ID_MAX, symbolicTargets } from '../words/vocabulary.ts';
import { data, either, integer, listOf, record, text, timeAboveZero, word, znode } from './shape.ts';

const by = either(integer(1, CLIENTS_MAX), { kind: 'name' });
const asked = {
  by,
  through: either(integer(0, SERVER_ID_MAX), word('word', symbolicTargets)),
  timeout: timeAboveZero,
  host: { kind: 'name' } as const,
  readOnly: { kind: 'boolean' } as const,
};
const yes = { kind: 'boolean' } as const;
const version = integer(-1, 2_147_483_647);
const counter = integer(0, 2_147_483_647);
const read = record({ path: znode, ...asked, watch: yes, sync: yes }, ['path']);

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
const parts = {
  create: record(creation, ['path']),
  set: record({ path: znode, data, version }, ['path', 'data']),
  delete: record({ path: znode, version }, ['path']),
  check: record({ path: znode, version }, ['path']),
};
const part = record(parts, [], { oneOf: [{ role: 'verb', keys: Object.keys(parts) }] });

const member = integer(0, SERVER_ID_MAX);
const members = listOf(either(member, text(1_000)), 1, 3 * SERVER_ID_MAX);

export const serviceShapes = {
  create: record({ ...creation, ...asked, nextSequence: counter, firstVersion: counter }, ['path']),
  multi: record({ parts: listOf(part, 1, PARTS_MAX), ...asked }, ['parts']),
  set: record({ path: znode, ...asked, data, version }, ['path', 'data']),
  delete: record({ path: znode, ...asked, version }, ['path']),
  get: read,
  children: read,
  exists: read,
  watch: record({ path: znode, ...asked, below: yes }, ['path']),
  reconfig: record(
    {
      add: members,
      remove: members,
      members,
      observers: listOf(member, 1, SERVER_ID_MAX),
      version: text(13),
      ...asked,
    },
    [],
  ),
  closeSession: record({ by }, []),
  killClient: record({ by }, []),
  pauseClient: record({ by }, []),
};

export const nodeShape = record(
  {
    path: znode,
    at: either(integer(0, SERVER_ID_MAX), word('word', ['running'])),
    exists: yes,
    data,
    version,
    children: listOf(text(FRAME_BYTES_MAX), 0, 1_000),
  },
  ['path'],
);
