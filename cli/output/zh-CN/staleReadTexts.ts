import { CONFIG_PATH } from '../../../model/configuration/membership.ts';
import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { memberIdsIn, type NewerWrite, type StaleRead } from '../../../scenarios/run/staleReads.ts';
import { dataText, list, moment } from '../../../scenarios/text/format.ts';
import { unbroken } from '../../terminal/width.ts';
import type { english } from '../staleReadTexts.ts';

const at = (us: number): string => unbroken(moment(us));

function found({ path, shown, verb }: StaleRead): string {
  switch (shown.kind) {
    case 'absent':
      return verb === 'read' ? `${path} 没有值` : `${path} 不存在`;
    case 'exists':
      return `${path} 存在，版本为 ${shown.version}`;
    case 'children':
      return shown.children.length > 10
        ? `${path} 有 ${shown.children.length} 个子节点`
        : `${path} 的子节点为 [${shown.children.join(', ')}]`;
    case 'data':
      if (path === CONFIG_PATH) return `成员为 ${list(memberIdsIn(shown.data), 'zh-CN')}`;
      return `${path} = ${dataText(shown.data ?? '')}${shown.version === null ? '' : `（版本 ${shown.version}）`}`;
  }
}

function change({ type, path, data }: NewerWrite): string {
  switch (type) {
    case 'create':
      return `已创建 ${path}${data === null || data === '' ? '' : ` = ${dataText(data)}`}`;
    case 'set':
      return `已写入 ${path} = ${dataText(data ?? '')}`;
    case 'delete':
      return `已删除 ${path}`;
    case 'closeSession':
      return `已关闭拥有 ${path} 的会话`;
    case 'reconfig':
      return `已把成员改为 ${list(memberIdsIn(data), 'zh-CN')}`;
  }
}

export const chinese: Translation<typeof english> = {
  'stale.label': () => '读到旧数据',
  'stale.read': (p) =>
    `客户端 ${p.reader} 在 ${at(p.askedUs)} ${p.isAfterSync ? '先 sync 再' : ''}向服务器 ${p.server} 读取，结果是：${found(p)}。而在 ${at(p.missed.answeredUs)}，服务器 ${p.missed.server} 就已应答客户端 ${p.writer}：${change(p.missed)}。`,
  'stale.rivals': () => '两个领导者',
  'stale.holdersLabel': () => '两个持有者',
  'stale.holders': (p) =>
    `客户端 ${p.after} 在 ${at(p.second.atUs)} 从服务器 ${p.second.server} 得到 ${p.path}。客户端 ${p.before} 从 ${at(p.first.atUs)} 起持有它，且尚未察觉已经失去它。`,
  'stale.more': (p) => `另有 ${p.reads} 次读到旧数据。`,
  'stale.allowed': (p) =>
    `ZooKeeper 允许这种情况：每台服务器都用自己的副本应答读请求${p.isAfterSync ? '，领导者应答 sync 时也不询问法定人数' : ''}。`,
};
