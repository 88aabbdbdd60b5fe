/** The last lines of an explanation: who owns which ephemeral znode, and who watches what. */
import { count, moment } from '../../scenarios/text/format.ts';
import type { Holder, Holdings, Watched } from '../../search/explain/holdings.ts';
import type { Context } from '../terminal/context.ts';
import { messagesOf } from '../terminal/language/message.ts';
import { oneLine } from '../terminal/oneLine.ts';
import type { Block } from '../terminal/table.ts';
import { clipped, unbroken } from '../terminal/width.ts';
import { chinese } from './zh-CN/holdings.ts';

const [HOLDERS_MAX, PATHS_MAX, PATH_COLUMNS_MAX] = [4, 3, 120];

interface Held {
  readonly who: string;
  readonly paths: readonly string[];
  readonly more: number;
}

const listed = ({ paths, more }: Held): string => `${paths.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;

export const english = {
  'held.label': () => 'at the end',
  'held.before': (p: { at: string }) => `(${p.at}, before the last clients left)`,
  'held.who': (p: Pick<Holder, 'client' | 'session'>) =>
    p.client === null ? `session ${p.session}` : `client ${p.client}`,
  'held.owns': (p: Held & { isConnected: boolean }) =>
    `${p.who}${p.isConnected ? '' : ' (not connected)'} owns ${listed(p)}`,
  'held.watches': (p: Held) => `${p.who} watches ${listed(p)}`,
  'held.watched': (p: Pick<Watched, 'path' | 'of'> & { owner: string | null }) =>
    `${p.of === 'children' ? 'the children of ' : ''}${p.path}${p.owner === null ? '' : ` (owned by ${p.owner})`}`,
  'held.others': (p: { what: 'ephemerals' | 'watches'; sessions: number }) =>
    `${count(p.sessions, 'more session')} with ${p.what === 'watches' ? 'watches' : 'ephemeral znodes'}`,
  'held.none': (p: { what: 'ephemerals' | 'watches' }): string =>
    p.what === 'watches' ? 'no watch is set' : 'no ephemeral znode exists',
};

const message = messagesOf(english, chinese);

const shown = (path: string): string => clipped(oneLine(path), PATH_COLUMNS_MAX);

export function holdingsBlocks(holdings: Holdings | null, context: Context): readonly Block[] {
  if (holdings === null) return [];
  const { atMs, isBeforeClose, holders } = holdings;
  const nameOf = (session: string): string =>
    context.text(
      message('held.who', holders.find((one) => one.session === session) ?? { session, client: null }),
    );
  const pathText = (one: string | Watched): string =>
    typeof one === 'string'
      ? shown(one)
      : context.text(
          message('held.watched', { ...one, path: shown(one.path), owner: one.owner && nameOf(one.owner) }),
        );
  const linesOf = (what: 'ephemerals' | 'watches'): readonly string[] => {
    const all = holders.filter((one) => one[what].length > 0);
    const lines = all.slice(0, HOLDERS_MAX).map(({ session, isConnected, [what]: held }) => {
      const paths = held.slice(0, PATHS_MAX).map(pathText);
      const params = { who: nameOf(session), paths, more: held.length - paths.length, isConnected };
      return message(what === 'watches' ? 'held.watches' : 'held.owns', params);
    });
    if (all.length === 0) lines.push(message('held.none', { what }));
    if (all.length > HOLDERS_MAX)
      lines.push(message('held.others', { what, sessions: all.length - HOLDERS_MAX }));
    return lines.map((line) => context.text(line));
  };
  const when = isBeforeClose
    ? [context.text(message('held.before', { at: unbroken(moment(Math.round(atMs * 1_000))) }))]
    : [];
  return [[context.text(message('held.label')), [...when, ...linesOf('ephemerals'), ...linesOf('watches')]]];
}
