/** Texts of the reports. */
import { count, grouped, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

const english = {
  'record.subject.story': () => 'story',
  'record.subject.program': () => 'client program',
  'record.subject.capsule': () => 'recorded failure',
  'record.subject.search': () => 'search',
  'record.subject.invariant': () => 'invariant',
  'record.subject.command': () => 'command',
  'record.subject.other': () => 'file',
  'record.search': () => 'random runs',
  'record.builtIn': () => 'built-in stories',
  'record.builtInPassed': (p: { passed: number }) => `${p.passed} passed`,
  'record.toRepeat': (p: { command: string }) => `To repeat it: ${p.command}`,
  'record.missed': () => 'no verdict: something that was asked for was not checked',
  'record.noVerdict': (p: { text: string }) => `no verdict: ${p.text}`,
  'record.noVerdictHeading': () => 'No verdict: nothing failed, but not all that was asked for was checked.',
  'record.missedHeading': () => 'Also, not all that was asked for was checked.',
  'record.noRuns': () => 'nothing was checked: no run was done',
  'record.noSearch': () => 'the search had no time for a run with random faults',
  'record.interrupted': () => 'it was interrupted before its end',
  'record.story': (p: { events: number; ended: string; results: string }) =>
    `${grouped(p.events)} ${p.events === 1 ? 'event' : 'events'}, ${p.ended}; ${p.results}`,
  'record.violated': (p: { held: string; violated: number }) => `${p.held}, ${p.violated} violated`,
  'record.program': (p: { runs: number; faults: number; ended: string }) =>
    `${runs(p.runs)}, ${p.ended}; ${count(p.faults, 'fault')} happened`,
  'record.searched': (p: { runs: number; events: number }) => `${runs(p.runs)}, ${grouped(p.events)} events`,
  'record.notRecovered': (p: { runs: number }) => `${runs(p.runs)} did not recover`,
  'record.identity': (p: { seed: string; digest: string; events: number }) =>
    `seed ${p.seed}, digest ${p.digest}, ${grouped(p.events)} events`,
  'record.place': () => 'place',
  'record.servers': () => 'servers',
  'record.repeat': () => 'repeat',
  'record.shortest': () => 'shortest',
  'record.replay': () => 'replay',
  'record.view': () => 'view',
  'record.explain': () => 'explain',
  'record.output': () => 'output',
  'record.link': () => 'link',
  'record.linkTooLong': (p: { characters: number }) =>
    `none: it would be too long (${grouped(p.characters)} characters)`,
};

const chinese: Translation<typeof english> = {
  'record.subject.story': () => '故事',
  'record.subject.program': () => '客户端程序',
  'record.subject.capsule': () => '记录的失败',
  'record.subject.search': () => '搜索',
  'record.subject.invariant': () => '不变式',
  'record.subject.command': () => '命令',
  'record.subject.other': () => '文件',
  'record.search': () => '随机运行',
  'record.builtIn': () => '自带的故事',
  'record.builtInPassed': (p) => `${p.passed} 个符合预期`,
  'record.toRepeat': (p) => `再现：${p.command}`,
  'record.missed': () => '没有结论：要求的内容有一部分没有得到检查',
  'record.noVerdict': (p) => `没有结论：${p.text}`,
  'record.noVerdictHeading': () => '没有结论：没有发现失败，但要求的内容没有全部得到检查。',
  'record.missedHeading': () => '此外，要求的内容没有全部得到检查。',
  'record.noRuns': () => '未做任何检查：没有完成任何运行',
  'record.noSearch': () => '搜索没有时间完成任何带随机故障的运行',
  'record.interrupted': () => '在结束之前被中断',
  'record.story': (p) => `${grouped(p.events)} 个事件，${p.ended}；${p.results}`,
  'record.violated': (p) => `${p.held}，${p.violated} 项被破坏`,
  'record.program': (p) => `${grouped(p.runs)} 次运行，${p.ended}；发生了 ${p.faults} 个故障`,
  'record.searched': (p) => `${grouped(p.runs)} 次运行，${grouped(p.events)} 个事件`,
  'record.notRecovered': (p) => `${grouped(p.runs)} 次运行没有恢复`,
  'record.identity': (p) => `种子 ${p.seed}，摘要 ${p.digest}，${grouped(p.events)} 个事件`,
  'record.place': () => '位置',
  'record.servers': () => '服务器',
  'record.repeat': () => '再现',
  'record.shortest': () => '最短',
  'record.replay': () => '重放',
  'record.view': () => '查看',
  'record.explain': () => '解释',
  'record.output': () => '输出',
  'record.link': () => '链接',
  'record.linkTooLong': (p) => `无：会有 ${grouped(p.characters)} 个字符`,
};

export const recordMessage = messagesOf(english, chinese);
