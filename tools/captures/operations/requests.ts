/** The requests of a recording of operations, and replies in its words. */
import { type Reply, type SentRequest, type Zxid, zxidAsHex } from '../../../model/index.ts';
import { OPEN_ACL } from '../../../model/znodes/tree/dataTree.ts';
import { bytesOf, textOf } from '../../../model/znodes/wire/utf8.ts';
import type { Path } from '../../../scenarios/text/mistakes/scenarioError.ts';
import { zxidAt } from '../readRecording.ts';
import { replyFieldsOf } from '../../../apps/conform/lockstep/replyFields.ts';
import {
  anything,
  boolean,
  checked,
  integer,
  type Keyed,
  listOf,
  object,
  orNull,
  text,
  word,
} from '../../../scenarios/story/shape/typed.ts';

const op = word(
  'reconfig',
  'create',
  'getData',
  'setData',
  'setACL',
  'delete',
  'getACL',
  'sync',
  'ping',
  'closeSession',
);
const ANY_VERSION = -1;

/** A client may send any long. One that is too large for a zxid of the model is later than all of them. */
export const sentZxidAt = (hex: string, path: Path): Zxid =>
  /^0x[1-7][\da-f]{15}$|^0x[1-9a-f][\da-f]{13,14}$/i.test(hex) ? Number.MAX_SAFE_INTEGER : zxidAt(hex, path);

/** @throws ScenarioError about the action. */
export function requestOf(action: unknown, place: Path): SentRequest {
  const { op: type, args = {} } = checked(object({ op }, { args: anything }), action, place);
  const at = [...place, 'args'];
  if (type === 'ping' || type === 'closeSession') return { type };
  if (type === 'reconfig') {
    const list = orNull(text);
    const given = checked(
      object({}, { joining: list, leaving: list, members: list, from: anything }),
      args,
      at,
    );
    const { joining = null, leaving = null, members = null, from = ANY_VERSION } = given;
    const isAny = from === null || Number(from) === ANY_VERSION;
    return {
      type,
      joining,
      leaving,
      members,
      from: isAny ? ANY_VERSION : sentZxidAt(checked(text, from, [...at, 'from']), [...at, 'from']),
    };
  }
  const optional = { data: text, flags: integer(0, 6), watch: boolean, acl: listOf(listOf(anything, 3, 3)) };
  const {
    path,
    data = '',
    flags = 0,
    watch = false,
    acl = [],
  } = checked(object({ path: text }, optional), args, at);
  switch (type) {
    case 'create':
      return { type, path, data: bytesOf(data), acl: OPEN_ACL, flags };
    case 'getData':
      return { type, path, watch };
    case 'setData':
      return { type, path, data: bytesOf(data), version: ANY_VERSION };
    case 'setACL': {
      const entries = acl.map(([perms, scheme, id], index) => ({
        perms: checked(integer(0, 31), perms, [...at, 'acl', index, 0]),
        scheme: checked(text, scheme, [...at, 'acl', index, 1]),
        id: checked(text, id, [...at, 'acl', index, 2]),
      }));
      return { type, path, acl: entries, version: ANY_VERSION };
    }
    case 'delete':
      return { type, path, version: ANY_VERSION };
    default:
      return { type, path };
  }
}

export function shownReply({ error, zxid, body }: Reply): Keyed {
  const stat = body !== null && 'stat' in body ? body.stat : null;
  return {
    err: error,
    zxid: zxidAsHex(zxid),
    ...replyFieldsOf(body),
    ...(body?.type === 'data' ? { data: textOf(body.data ?? '') } : {}),
    ...(stat === null
      ? {}
      : { stat: { mzxid: zxidAsHex(stat.mzxid), version: stat.version, aversion: stat.aversion } }),
  };
}
