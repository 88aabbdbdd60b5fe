/** The view of damage that the page and the report of a campaign share: plain elements, made by the caller's function. */
import { list } from '../../text/format.ts';
import type { Language } from '../../text/language.ts';
import { readingName, readingValue } from '../../text/readings.ts';
import type { Evidence, EvidenceCell } from './evidence.ts';

/** Makes an element. It must treat strings among the children as text. */
export type Make<Node> = (
  tag: string,
  attributes: Readonly<Record<string, string>>,
  ...children: (Node | string)[]
) => Node;

/** The bug behind a violation. */
export interface BugBehind {
  readonly names: readonly string[];
  /** In which it ran. */
  readonly release: string;
  /** `switchedOn`: the story puts it back. `open`: no release has a fix. */
  readonly fix: { readonly release: string } | 'switchedOn' | 'open';
}

const english = {
  logs: 'Logs',
  trees: 'Znodes',
  values: 'At the violation',
  epoch: (epoch: number) => `, epoch ${epoch}`,
  server: (id: number) => `Server ${id}`,
  roles: {
    down: 'down',
    looking: 'no leader',
    elected: 'elected',
    leading: 'leader',
    following: 'follower',
    observing: 'observer',
    standalone: 'standalone',
  },
  standings: { applied: '', logged: 'in the log only', removed: 'removed', missing: 'missing', read: '' },
  noChange: 'not a write',
  marked: 'marked',
  empty: 'All logs are empty.',
  bug: ({ names, release, fix }: BugBehind): string =>
    `${list(names, 'en')}, ${fix === 'switchedOn' ? `switched on in ZooKeeper ${release}` : `in ZooKeeper ${release}; ${fix === 'open' ? 'open in every release' : `fixed in ${fix.release}`}`}`,
};

const chinese: typeof english = {
  logs: '日志',
  trees: 'znode',
  values: '被破坏时',
  epoch: (epoch) => `，纪元 ${epoch}`,
  server: (id) => `服务器 ${id}`,
  roles: {
    down: '已停机',
    looking: '没有 Leader',
    elected: '已当选',
    leading: 'Leader',
    following: 'Follower',
    observing: 'Observer',
    standalone: '单机',
  },
  standings: { applied: '', logged: '仅在日志中', removed: '被删除', missing: '没有', read: '' },
  noChange: '不改数据',
  marked: '已标出',
  empty: '所有日志都是空的。',
  bug: ({ names, release, fix }) =>
    `${list(names, 'zh-CN')}，${fix === 'switchedOn' ? `在 ZooKeeper ${release} 中手动开启` : `出现在 ZooKeeper ${release}；${fix === 'open' ? '所有版本均未修复' : `已在 ${fix.release} 中修复`}`}`,
};

const wordsIn = (language: Language): typeof english => (language === 'en' ? english : chinese);

export const bugText = (bug: BugBehind, language: Language): string => wordsIn(language).bug(bug);

export function evidenceView<Node>(
  { kind, servers, rows }: Evidence,
  language: Language,
  make: Make<Node>,
): Node {
  const words = wordsIn(language);
  const heads = servers.map(({ id, role, epoch }) =>
    make(
      'th',
      { scope: 'col' },
      servers.length > 3 ? String(id) : words.server(id),
      make('small', {}, `${words.roles[role]}${epoch === null ? '' : words.epoch(epoch)}`),
    ),
  );
  const cellOf = ({ text, standing }: EvidenceCell): Node =>
    make(
      'td',
      { class: standing },
      ...(standing === 'missing' ? [] : [make('b', {}, text === '' ? words.noChange : text), ' ']),
      make('small', {}, words.standings[standing]),
    );
  const lines = rows.map(({ name, isMarked, cells }) =>
    make(
      'tr',
      isMarked ? { class: 'marked' } : {},
      make(
        'th',
        { scope: 'row' },
        ...(isMarked ? [make('span', { role: 'img', 'aria-label': words.marked }, '▶ ')] : []),
        readingName(name, language),
      ),
      ...cells.map((cell) => cellOf({ ...cell, text: readingValue(name, cell.text, language) })),
    ),
  );
  const none = make('tr', {}, make('td', { colspan: String(servers.length + 1) }, words.empty));
  return make(
    'table',
    { class: 'evidence' },
    make('thead', {}, make('tr', {}, make('th', { scope: 'col' }, words[kind]), ...heads)),
    make('tbody', {}, ...(lines.length === 0 ? [none] : lines)),
  );
}

/** Colours are those of the text and its background, so it fits any theme. */
export const EVIDENCE_CSS = [
  '.evidence{border-collapse:collapse;width:100%;margin:.5rem 0}',
  '.evidence :is(th,td){padding:.25rem .4rem;border:0;text-align:start;font-size:.95rem;white-space:normal;overflow-wrap:anywhere}',
  '.evidence thead th{vertical-align:top;color:inherit}',
  '.evidence small{font-size:.8rem;font-weight:400}',
  '.evidence thead small{display:block}',
  '.evidence b{display:inline-block;padding:0 .4rem;border:2px solid;border-radius:.25rem;font-weight:600}',
  '.evidence .applied b{background:color-mix(in srgb,currentColor 16%,transparent)}',
  '.evidence .read b{padding:0;border:0}',
  '.evidence .removed b{border-style:dashed;text-decoration:line-through}',
  '.evidence .marked{outline:3px solid var(--bad,#d32f2f);outline-offset:-2px}',
].join('');
