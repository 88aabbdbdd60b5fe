import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'conform.heading': () => '版本 3.8.0，种子 0 到 255',
  'conform.serviceHeading': (p) =>
    `版本 3.8.0，含 Debian 为监视事件加上的读权限检查；${p.isOfSessions ? '按捕获时的连接，在单机服务器、领导者或跟随者上重放' : '在单机服务器上以及经由跟随者重放'}`,
  'conform.operationsHeading': () => '版本 3.8.0，含其未修复的缺陷；标有 ackRace 的案例用 3.9.5',
  'conform.throughFollower': (p) => `${p.field}（经由跟随者）`,
  'conform.progress': (p) => `${p.done} / ${p.cases} 个案例`,
  'conform.difference': (p) => `${p.field}：捕获为 ${p.recorded}，模拟为 ${p.simulated}`,
  'conform.serviceVerdict': (p) => `${p.sequences} 个序列，${p.steps} 步，${p.agreeing} 步一致`,
  'conform.verdict': (p) => `${p.cases} 个案例，${p.agreeing} 个一致`,
};
