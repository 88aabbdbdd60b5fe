/** What the model answers, in the words of a recording. Times are left out: they were not recorded. */
import { CONFIG_PATH } from '../../../model/configuration/membership.ts';
import type { PartResult, ReplyBody } from '../../../model/znodes/requests/reply.ts';
import type { Request } from '../../../model/znodes/requests/request.ts';
import type { Acl, Stat } from '../../../model/znodes/tree/znode.ts';
import type { Keyed } from '../../../scenarios/story/shape/typed.ts';

/** The role of the server that has answered. */
export type ServerMode = 'standalone' | 'leader' | 'follower' | 'observer';

export function replyFieldsOf(body: ReplyBody | null): Keyed {
  switch (body?.type) {
    case undefined:
    case 'watching':
    case 'noToken':
      return {};
    case 'stat':
      return { stat: shownStat(body.stat) };
    case 'path':
      return { path: body.path };
    case 'created':
      return { path: body.path, stat: shownStat(body.stat) };
    case 'data':
      return { data: body.data, stat: shownStat(body.stat) };
    case 'children':
      return { children: body.children, ...(body.stat === null ? {} : { stat: shownStat(body.stat) }) };
    case 'acl':
      return { acl: shownAcl(body.acl), stat: shownStat(body.stat) };
    case 'number':
      return { total: body.number };
    case 'ephemerals':
      return { ephemerals: body.paths };
    case 'who':
      return { who: body.users.map(({ scheme, user }) => [scheme, user]) };
    case 'results':
      return { results: body.results.map(shownResult) };
  }
}

function shownResult(result: PartResult): Keyed {
  if (result.type === 'error') return { type: 'error', err: result.error };
  return 'stat' in result ? { ...result, stat: shownStat(result.stat) } : { ...result };
}

const shownStat = ({ ctimeMs: _created, mtimeMs: _modified, ...stat }: Stat): Keyed => ({
  ...stat,
  ephemeralOwner: stat.ephemeralOwner ?? 0,
});

const shownAcl = (acl: readonly Acl[]): readonly (readonly [number, string, string])[] =>
  acl.map(({ perms, scheme, id }) => [perms, scheme, id]);

/** Fields that say what was requested, and where it stands. */
const REQUEST_KEYS = ['seq', 'i', 'c', 'op', 'args', 'label'];

/**
 * @param fields - The recorded or the simulated results of a step.
 * @param names - Of clients, by session.
 * @returns What must be equal in both. Through a follower that excludes zxids, and the znode that lists the members of its ensemble.
 */
export function comparable(
  fields: Keyed,
  request: Request | null,
  mode: ServerMode,
  names: Pick<ReadonlyMap<unknown, string>, 'get'>,
): unknown {
  const parts = request?.type === 'multiRead' ? request.parts : [];
  // A real server sends these in the order of Java's hashes, and recordings have some of them sorted.
  const isSet = (key: string, parent: string): boolean =>
    ['who', 'watches', 'children', 'ephemerals'].includes(key) ||
    (parent === 'events' && request?.type === 'closeSession');
  const isCompared = (key: string, path: unknown): boolean =>
    mode === 'standalone' ||
    !(/^[cmp]?zxid$/.test(key) || (path === CONFIG_PATH && (key === 'data' || key === 'stat')));
  const normal = (value: unknown, name: string, path: unknown): unknown => {
    if (name === 'ephemeralOwner') return names.get(value) ?? value;
    // Jute writes a surrogate as three bytes that are not UTF-8. No valid path has one.
    if (typeof value === 'string') return value.replace(/[\ud800-\udfff]/g, '\ufffd'.repeat(3));
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((entry, index) => normal(entry, name, parts[index]?.path));
    const entries = Object.entries(value)
      .filter(([key]) => isCompared(key, 'path' in value ? value.path : path))
      .map(([key, entry]) => [key, normal(entry, key, null)] as const);
    return Object.fromEntries(entries.map(([key, entry]) => [key, isSet(key, name) ? sorted(entry) : entry]));
  };
  const results = Object.entries({ events: {}, ...fields }).filter(([key]) => !REQUEST_KEYS.includes(key));
  return normal(Object.fromEntries(results), '', request !== null && 'path' in request ? request.path : null);
}

const sorted = (values: unknown): unknown =>
  Array.isArray(values)
    ? values.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
    : values;
