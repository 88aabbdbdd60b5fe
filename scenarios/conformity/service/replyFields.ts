/** What the model answers, in the words of a recording. Times are left out: they were not recorded. */
import type { PartResult, ReplyBody } from '../../../model/requests/reply.ts';
import type { Acl, Stat } from '../../../model/tree/znode.ts';

export type ReplyFields = Readonly<Record<string, unknown>>;

export function replyFieldsOf(body: ReplyBody | null): ReplyFields {
  switch (body?.type) {
    case undefined:
    case 'watching':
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

function shownResult(result: PartResult): ReplyFields {
  if (result.type === 'error') return { type: 'error', err: result.error };
  return 'stat' in result ? { ...result, stat: shownStat(result.stat) } : { ...result };
}

const shownStat = ({ ctimeMs: _created, mtimeMs: _modified, ...stat }: Stat): ReplyFields => ({
  ...stat,
  ephemeralOwner: stat.ephemeralOwner ?? 0,
});

const shownAcl = (acl: readonly Acl[]): readonly (readonly [number, string, string])[] =>
  acl.map(({ perms, scheme, id }) => [perms, scheme, id]);
