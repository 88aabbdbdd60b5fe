import type { Translation } from '../../../scenarios/text/catalogue.ts';
import type { english } from '../holdings.ts';

const listed = ({ paths, more }: { paths: readonly string[]; more: number }): string =>
  `${paths.join('、')}${more > 0 ? `，另有 ${more} 个` : ''}`;

export const chinese: Translation<typeof english> = {
  'held.label': () => '结束时',
  'held.before': (p) => `（${p.at}，最后的客户端离开之前）`,
  'held.who': (p) => (p.client === null ? `会话 ${p.session}` : `客户端 ${p.client}`),
  'held.owns': (p) => `${p.who}${p.isConnected ? ' ' : '（未连接）'}拥有 ${listed(p)}`,
  'held.watches': (p) => `${p.who} 监视 ${listed(p)}`,
  'held.watched': (p) =>
    `${p.path}${p.of === 'children' ? ' 的子节点' : ''}${p.owner === null ? '' : `（属于${p.owner}）`}`,
  'held.others': (p) => `另有 ${p.sessions} 个会话${p.what === 'watches' ? '设置了监视' : '拥有临时节点'}`,
  'held.none': (p) => (p.what === 'watches' ? '没有设置监视' : '没有临时节点'),
};
