/** Texts that only `zablab conform` prints. */
import { count, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const english = {
  'conform.heading': () => 'release 3.8.0, seeds 0 to 255',
  'conform.serviceHeading': (p: { isOfSessions: boolean }) =>
    `release 3.8.0 with Debian's read check of watch events, ${p.isOfSessions ? 'on a standalone server, a leader or a follower, as recorded' : 'on a standalone server and through a follower'}`,
  'conform.operationsHeading': () => 'release 3.8.0 with its open bugs; 3.9.5 where a case has ackRace',
  'conform.throughFollower': (p: { field: string }) => `${p.field} (through a follower)`,
  'conform.progress': (p: { done: number; cases: number }) => `${p.done} of ${count(p.cases, 'case')}`,
  'conform.difference': (p: { field: string; recorded: string; simulated: string }) =>
    `${p.field}: recorded ${p.recorded}, simulated ${p.simulated}`,
  'conform.serviceVerdict': (p: { sequences: number; steps: number; agreeing: number }) =>
    `${count(p.sequences, 'sequence')}, ${count(p.steps, 'step')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
  'conform.verdict': (p: { cases: number; agreeing: number }) =>
    `${count(p.cases, 'case')}, ${p.agreeing} ${p.agreeing === 1 ? 'agrees' : 'agree'}`,
};

const chinese: Translation<typeof english> = {
  'conform.heading': () => '版本 3.8.0，种子 0 到 255',
  'conform.serviceHeading': (p) =>
    `版本 3.8.0，含 Debian 为监视事件加上的读权限检查；${p.isOfSessions ? '按录制时的连接，在单机服务器、领导者或跟随者上重放' : '在单机服务器上以及经由跟随者重放'}`,
  'conform.operationsHeading': () => '版本 3.8.0，含其未修复的缺陷；标有 ackRace 的案例用 3.9.5',
  'conform.throughFollower': (p) => `${p.field}（经由跟随者）`,
  'conform.progress': (p) => `${p.done} / ${p.cases} 个案例`,
  'conform.difference': (p) => `${p.field}：录制为 ${p.recorded}，模拟为 ${p.simulated}`,
  'conform.serviceVerdict': (p) => `${p.sequences} 个序列，${p.steps} 步，${p.agreeing} 步一致`,
  'conform.verdict': (p) => `${p.cases} 个案例，${p.agreeing} 个一致`,
};

export const conformMessage = messagesOf(english, chinese);
