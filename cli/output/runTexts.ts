/** Texts that only `zablab run` prints. */
import { grouped, list, type Translation } from '../../scenarios/index.ts';
import { messagesOf } from '../terminal/language/message.ts';

const english = {
  'wrong.programOption': (p: { option: string }) =>
    `${p.option} is for stories: it does not apply to a program`,
  'run.variant': (p: { name: string; title: string }) => `Bug switched on: ${p.title} (${p.name})`,
  'run.changed': (p: { settings: string }) => `Changed for this run: ${p.settings}`,
  'run.dropped': () =>
    'The title and the expectations of the built-in story are dropped: they are about another run.',
  'run.otherLeaders': (p: { servers: readonly number[] }) =>
    `${list(p.servers.map(String), 'en')} also ${p.servers.length === 1 ? 'acts' : 'act'} as leader`,
  'run.repeats': (p: { lines: number; times: number }) =>
    `${p.lines === 1 ? 'The last line repeats' : `The last ${p.lines} lines repeat`} ${p.times === 1 ? 'once more' : `${grouped(p.times)} more times`}`,
  'explained.loop': (p: { from: string; times: number }) =>
    `The steps since ${p.from} begin again: they are one of ${grouped(p.times)} turns of a loop`,
  'run.quiet': (p: { lines: number }) =>
    `${grouped(p.lines)} ${p.lines === 1 ? 'line' : 'lines'} hidden; use --detail to show ${p.lines === 1 ? 'it' : 'them'}`,
  'run.answer': () => 'answer',
  'run.leader': () => 'leader',
  'run.leaderIs': (p: { server: number }) => `server ${p.server}`,
  'run.epoch': (p: { epoch: number }) => `epoch ${p.epoch}`,
  'run.notEstablished': () => 'elected, but not yet established by a quorum',
  'run.standalone': (p: { server: number }) => `none: server ${p.server} runs alone`,
  'run.zxid': () => 'zxid',
  'run.zxids': (p: { groups: readonly { readonly zxid: string; readonly servers: readonly number[] }[] }) =>
    p.groups.map(({ zxid, servers }) => `${zxid} on ${list(servers, 'en')}`).join('; '),
  'run.noLeader': (p: { alone: readonly number[] }) =>
    p.alone.length === 0
      ? 'none'
      : `none (${list(p.alone, 'en')} ${p.alone.length === 1 ? 'is' : 'are'} LEADING without the votes of a quorum)`,
  'run.servers': () => 'servers',
  'run.down': () => 'down',
  'run.notServing': () => 'not serving',
  'run.paused': () => 'paused',
  'next.remedy': () => 'the same story with this remedy',
  'next.remedyFile': () => 'write a story with this remedy, to run it',
  'run.expectations': () => 'expected',
  'run.bugs': () => 'open bugs',
  'run.openBugs': (p: { mode: 'fixed' | 'as-released'; names: readonly string[]; release: string }) =>
    p.mode === 'fixed'
      ? `ZooKeeper ${p.release} itself ends differently, because of ${list(p.names, 'en')}. To see that, add --bugs as-released`
      : `the outcome depends on ${list(p.names, 'en')}, open in ZooKeeper ${p.release}. To run without it, add --bugs fixed`,
  'run.digest': () => 'digest',
  'run.size': (p: { events: number; ended: string }) => `${grouped(p.events)}, in ${p.ended} of virtual time`,
  'run.events': () => 'events',
  'run.broken': (p: { sentence: string }) => `violated. ${p.sentence}`,
  'run.brokenAsExpected': () => 'violated, as this story expects',
  'run.held': (p: { held: number; notExercised: number }) =>
    `${p.held} held${p.notExercised === 0 ? '' : `, ${p.notExercised} not exercised`}`,
  'result.violated': () => 'violated',
  'result.held': (p: { cases: number }) => `held in ${grouped(p.cases)} ${p.cases === 1 ? 'case' : 'cases'}`,
  'result.notExercised': () => 'not exercised',
  'run.reached': (p: { names: string }) => `reached: ${p.names}`,
  'run.othersNotReached': (p: { count: number }) =>
    `${p.count} ${p.count === 1 ? 'other was' : 'others were'} not reached: use --detail to list ${p.count === 1 ? 'it' : 'them'}`,
  'run.notReached': (p: { names: string }) => `not reached in this run: ${p.names}`,
  'run.unjudged': (p: { why: string }) => `does not apply (${p.why})`,
  'run.notJudged': (p: { why: string }) => `not judged (${p.why})`,
  'run.unmet': (p: { found: string | null }) => (p.found === null ? 'not met' : `not met; found: ${p.found}`),
  'run.interrupted': (p: { at: string }) => `Interrupted at ${p.at}. Results so far:`,
  'run.progress': (p: { at: string; until: string; events: number }) =>
    `${p.at} of ${p.until} · ${grouped(p.events)} events`,
  'next.earlier': (p: { server: number }) => `what if ${p.server} started earlier?`,
  'next.servers': (p: { servers: number }) => `the same story with ${p.servers} servers`,
  'next.seed': () => 'the same story with other delays',
  'next.story': () => 'another story',
  'next.detail': () => 'all messages and decisions',
  'text.because': (p: { why: string }) => `: ${p.why}`,
  'serve.cutOff': () =>
    'warning: the recording has no end, as after a crash; it was read up to its last whole line',
  'serve.otherRun': (p: { zablab: string; own: string; digest: string }) =>
    `warning: this is not exactly the recorded run, which has the digest ${p.digest}: zablab ${p.zablab} recorded it, and this is ${
      p.zablab === p.own ? 'another build of it' : p.own
    }`,
};

const chinese: Translation<typeof english> = {
  'wrong.programOption': (p) => `${p.option} 用于故事，不适用于程序`,
  'run.variant': (p) => `已打开的缺陷：${p.title}（${p.name}）`,
  'run.changed': (p) => `本次运行改动了故事：${p.settings}`,
  'run.dropped': () => '自带故事的标题和预期已去掉：它们说的是另一次运行。',
  'run.otherLeaders': (p) => `服务器 ${list(p.servers.map(String), 'zh-CN')} 也在充当领导者`,
  'run.repeats': (p) => `以上 ${p.lines} 行又重复了 ${grouped(p.times)} 次`,
  'explained.loop': (p) => `从 ${p.from} 起的步骤再次开始：这是循环中的一轮，共 ${grouped(p.times)} 轮`,
  'run.quiet': (p) => `略去 ${grouped(p.lines)} 行：--detail 全部讲述`,
  'run.answer': () => '答案',
  'run.leader': () => '领导者',
  'run.leaderIs': (p) => `服务器 ${p.server}`,
  'run.epoch': (p) => `纪元 ${p.epoch}`,
  'run.notEstablished': () => '已当选，尚未获法定人数认可',
  'run.standalone': (p) => `无：服务器 ${p.server} 单独运行`,
  'run.zxid': () => 'zxid',
  'run.zxids': (p) =>
    p.groups.map(({ zxid, servers }) => `服务器 ${list(servers, 'zh-CN')} 到 ${zxid}`).join('；'),
  'run.noLeader': (p) =>
    p.alone.length === 0
      ? '无'
      : `无（服务器 ${list(p.alone, 'zh-CN')} 处于 LEADING，但未得到法定人数的选票）`,
  'run.servers': () => '服务器',
  'run.down': () => '停机',
  'run.notServing': () => '尚未提供服务',
  'run.paused': () => '暂停',
  'next.remedy': () => '同一个故事，采用该对策',
  'next.remedyFile': () => '写出采用该对策的故事，以便运行',
  'run.expectations': () => '预期',
  'run.bugs': () => '未修复的缺陷',
  'run.openBugs': (p) =>
    p.mode === 'fixed'
      ? `真正的 ZooKeeper ${p.release} 结局不同，原因是 ${list(p.names, 'zh-CN')}。加上 --bugs as-released 即可看到`
      : `结局取决于 ${list(p.names, 'zh-CN')}，ZooKeeper ${p.release} 尚未修复。加上 --bugs fixed 即可排除`,
  'run.digest': () => '摘要',
  'run.size': (p) => `${grouped(p.events)} 个，虚拟时间 ${p.ended}`,
  'run.events': () => '事件',
  'run.broken': (p) => `被破坏。${p.sentence}`,
  'run.brokenAsExpected': () => '被破坏，正如本故事所预期',
  'run.held': (p) => `${p.held} 项成立${p.notExercised === 0 ? '' : `，${p.notExercised} 项未经检验`}`,
  'result.violated': () => '被破坏',
  'result.held': (p) => `检验 ${grouped(p.cases)} 次，均成立`,
  'result.notExercised': () => '未经检验',
  'run.reached': (p) => `出现过：${p.names}`,
  'run.othersNotReached': (p) => `另有 ${p.count} 项未出现：--detail 逐一列出`,
  'run.notReached': (p) => `本次运行未出现：${p.names}`,
  'run.unjudged': (p) => `不适用（${p.why}）`,
  'run.notJudged': (p) => `未判定（${p.why}）`,
  'run.unmet': (p) => (p.found === null ? '未满足' : `未满足；实际：${p.found}`),
  'run.interrupted': (p) => `在 ${p.at} 被中断。到此为止：`,
  'run.progress': (p) => `${p.at}，共 ${p.until} · ${grouped(p.events)} 个事件`,
  'next.earlier': (p) => `如果 ${p.server} 早一点启动呢？`,
  'next.servers': (p) => `换成 ${p.servers} 台服务器`,
  'next.seed': () => '同一个故事，不同的延迟',
  'next.story': () => '另一个故事',
  'next.detail': () => '每条消息和每个决定',
  'text.because': (p) => `：${p.why}`,
  'serve.cutOff': () => '警告：录制没有结尾（例如崩溃之后）；已读取到最后一个完整的行',
  'serve.otherRun': (p) =>
    `警告：这与录制的运行并不完全相同，后者的摘要为 ${p.digest}：录制它的是 zablab ${p.zablab}，而当前是${
      p.zablab === p.own ? '它的另一个构建' : ` ${p.own}`
    }`,
};

export const runMessage = messagesOf(english, chinese);
