/** Why no write could succeed: Chinese. */
import type { Translation } from '../catalogue.ts';
import { list, moment } from '../format.ts';
import type { Lasting, LaterCause, outagesInEnglish } from '../outages.ts';

const laterText = ({ how, leader, atUs }: LaterCause): string =>
  `；在 ${moment(atUs)}，领导者 ${leader} ${how === 'stopped' ? '停止运行' : '被暂停'}`;

const furtherCauses = ({ withoutQuorumUs: us, isOpen, later = [] }: Lasting): string =>
  later.map(laterText).join('') +
  (us < 50_000
    ? ''
    : `；${isOpen === true ? '' : `其中 ${moment(us, 1)} 内，`}运行且连通的服务器不足法定人数`);

const OBSTACLES = { full: '磁盘已满', failing: '磁盘出错', hung: '线程卡住' };

export const outagesInChinese: Translation<typeof outagesInEnglish> = {
  'outage.firstElection': (p) => `还没有领导者接受写入${furtherCauses(p)}`,
  'outage.leaderStopped': (p) => `领导者 ${p.leader} 停止运行${furtherCauses(p)}`,
  'outage.leaderPaused': (p) => `领导者 ${p.leader} 被暂停${furtherCauses(p)}`,
  'outage.learnersHung': (p) =>
    `领导者 ${p.leader} 不接受客户端，而其他每台服务器都有线程卡住${furtherCauses(p)}`,
  'outage.noClients': (p) => `领导者 ${p.leader} 不接受客户端，也没有其他服务器提供服务`,
  'outage.hung': (p) => `服务器 ${p.leader} 的一个线程卡住${furtherCauses(p)}`,
  'outage.steppedDown': (p) => `领导者 ${p.leader} 退位${furtherCauses(p)}`,
  'outage.handedOver': (p) => `领导者 ${p.leader} 交出领导权${furtherCauses(p)}`,
  'outage.writesWait': (p) => `领导者 ${p.leader} 等待法定人数确认一次写入${furtherCauses(p)}`,
  'outage.quorumLost': (p) =>
    `领导者 ${p.leader} 缺少服务器 ${list(p.missing, 'zh-CN')}，不再拥有法定人数${furtherCauses(p)}`,
  'outage.changing': (p) =>
    `成员变更需要新旧两个法定人数，领导者 ${p.leader} 缺少服务器 ${list(p.missing, 'zh-CN')}，至少失去了其中之一${furtherCauses(p)}`,
  'outage.notLogged': (p) =>
    p.unable
      .map(({ why, servers }) => `服务器 ${list(servers, 'zh-CN')} 因${OBSTACLES[why]}而停止记录写入`)
      .join('；') +
    `${p.lost.length === 0 ? '' : `；领导者 ${p.leader} 缺少服务器 ${list(p.lost, 'zh-CN')}`}${furtherCauses(p)}`,
  'outage.onlyServer': (p) =>
    `唯一的服务器${{ leaderStopped: '停止了', leaderPaused: '被暂停', writesWait: '在等待一次写入提交' }[p.how]}`,
  'outage.rivalLeaders': (p) => `服务器 ${list(p.leaders, 'zh-CN')} 同时以领导者身份提供服务`,
};
