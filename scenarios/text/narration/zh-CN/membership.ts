/** Changes of membership: Chinese. */
import { type Membership } from '../../../../model/index.ts';
import type { Translation } from '../../catalogue.ts';
import type { membershipInEnglish } from '../membership.ts';
import { type Seen, zxid, remark } from '../words.ts';
import { names } from './phrases.ts';

function members({ quorum: { voters, kind }, observers }: Membership): string {
  const voting = `投票者 ${names(voters)}${kind === 'hierarchical' ? '，按权重计票' : ''}`;
  return observers.length === 0 ? voting : `${voting}；观察者 ${names(observers)}`;
}

const configuration = (membership: Membership): string =>
  `配置 ${zxid(membership.version)}（${members(membership)}）`;

const activatedBy: Readonly<Record<Seen<'configurationActivated'>['source'], string>> = {
  commit: '',
  establishment: '，并开始领导',
  upToDate: '，该配置来自它的领导者',
  synchronization: '，该配置来自它的领导者',
  notification: '，该配置随一张投票而来',
};

const files: Readonly<Record<Seen<'configurationWritten'>['file'], (version: string) => string>> = {
  next: () => '写入 zoo.cfg.dynamic.next',
  dynamic: (version) => `写入 zoo.cfg.dynamic.${version}`,
  zooCfg: (version) => `改写 zoo.cfg，使它指向 zoo.cfg.dynamic.${version}`,
  nextDeleted: () => '删除 zoo.cfg.dynamic.next',
};

const roles = { LEADING: '成为领导者', FOLLOWING: '跟随', OBSERVING: '观察', LOOKING: '寻找' };

export const membershipInChinese: Translation<typeof membershipInEnglish> = {
  'line.configurationLoaded': (p) =>
    `服务器 ${p.server} 启动时使用${configuration(p.active)}${p.pending === null ? '' : `；${configuration(p.pending)}仍然待定`}`,
  'line.configurationSeen': (p) => {
    if (p.pending === null) return `服务器 ${p.server} 不再有待定配置：它的领导者没有`;
    if (p.source === 'firstLeader') return `服务器 ${p.server} 把自己的服务器列表定为版本 ${zxid(p.version)}`;
    return `服务器 ${p.server} ${p.isLeader ? '提出' : '得知'}${configuration(p.pending)}${remark(p, 'needsBoth', '：此后需要新旧投票者各自达到法定人数', '，它仍然待定')}`;
  },
  'line.configurationActivated': (p) =>
    `服务器 ${p.server} 启用${configuration(p.active)}${activatedBy[p.source]}${p.isLeftOut !== true ? '' : `；它不是成员，没有投票权`}`,
  'line.handedOver': (p) => `服务器 ${p.server} 指定 ${p.designated} 为配置 ${zxid(p.version)} 的领导者`,
  'line.configurationWritten': (p) =>
    `服务器 ${p.server} ${files[p.file](p.version.toString(16))}${p.isAtStart ? remark(p, 'onlyInMemory', '：待定配置只留在它的内存中') : ''}`,
  'line.designatedRole': (p) =>
    `服务器 ${p.server} 不经选举，直接${roles[p.state]}${p.leader === p.server ? '' : ` ${p.leader}`}`,
};
