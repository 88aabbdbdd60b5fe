import type { Translation } from '../../../scenarios/text/catalogue.ts';
import { grouped, list } from '../../../scenarios/text/format.ts';
import type { english } from '../runTexts.ts';

export const chinese: Translation<typeof english> = {
  'wrong.programOption': (p) => `${p.option} 用于故事，不适用于程序`,
  'run.variant': (p) => `注入的缺陷：${p.title}（${p.name}）`,
  'run.changed': (p) => `本次运行改动了故事：${p.settings}`,
  'run.dropped': () => '自带故事的预期不再检查。',
  'run.otherLeaders': (p) => `服务器 ${list(p.servers.map(String), 'zh-CN')} 也在充当领导者`,
  'run.repeats': (p) => `以上 ${p.lines} 行又重复了 ${grouped(p.times)} 次`,
  'run.repeatsAbove': (p) => `另有 ${grouped(p.lines)} 行与上面的重复`,
  'next.explain': () => '只看原因和故事',
  'run.answer': () => '答案',
  'run.leader': () => '领导者',
  'run.leaderIs': (p) => `服务器 ${p.server}`,
  'run.epoch': (p) => `纪元 ${p.epoch}`,
  'run.notEstablished': () => '已当选，尚未获法定人数认可',
  'run.standalone': (p) =>
    `无：服务器 ${list(p.servers, 'zh-CN')} ${p.servers.length === 1 ? '' : '各自'}单独运行`,
  'run.zxid': () => 'zxid',
  'run.zxids': (p) =>
    p.groups.map(({ zxid, servers }) => `服务器 ${list(servers, 'zh-CN')} 到 ${zxid}`).join('；'),
  'run.leadsAlone': (p) => `服务器 ${list(p.servers, 'zh-CN')} 处于 LEADING，但未得到法定人数的选票`,
  'run.servers': () => '服务器',
  'run.down': () => '停机',
  'run.notServing': () => '尚未提供服务',
  'run.paused': () => '暂停',
  'next.elections': () => '每个领导者为何当选',
  'next.kill': () => '如果领导者被杀死呢？',
  'next.remedy': () => '同一个故事，采用该对策',
  'next.remedyFile': () => '写出采用该对策的故事，以便运行',
  'run.expectations': () => '预期',
  'run.bugs': () => '未修复的缺陷',
  'run.openBugs': (p) =>
    p.mode === 'fixed'
      ? `真正的 ZooKeeper ${p.release} 在此的行为不同，原因是 ${list(p.names, 'zh-CN')}${p.option === null ? '' : `。加上 ${p.option} 即可看到`}`
      : `结局取决于 ${list(p.names, 'zh-CN')}，ZooKeeper ${p.release} 尚未修复。加上 --bugs fixed 即可排除`,
  'run.bugsUnknown': (p) =>
    `重放所需的事件数超过了上限，结局仍可能取决于某个已知缺陷。加上 --bugs ${p.mode === 'fixed' ? 'as-released' : 'fixed'} 即可对比`,
  'run.digest': () => '摘要',
  'run.size': (p) => `${grouped(p.events)} 个，虚拟时间 ${p.ended}`,
  'run.events': () => '事件',
  'run.broken': (p) => `被违反。该性质要求：${p.sentence}`,
  'run.brokenAsExpected': () => '被违反，正如本故事所预期',
  'run.held': (p) =>
    `${p.held} 项成立${p.undecided === 0 ? '' : `，${p.undecided} 项未定`}${p.notExercised === 0 ? '' : `，${p.notExercised} 项没有可检查的内容`}`,
  'result.violated': () => '被违反',
  'result.held': (p) => `检查 ${grouped(p.cases)} 次，均成立`,
  'result.excused': () => '未定，因为结束时的故障使其无法检查',
  'result.waiting': () => '未定，因为运行在其期限之前结束',
  'result.notExercised': () => '没有可检查的内容',
  'run.reached': (p) => `出现过：${p.names}`,
  'run.notReached': (p) => `本次运行未出现：${p.names}`,
  'run.unjudged': (p) => `不适用（${p.why}）`,
  'run.notJudged': (p) => `未检查（${p.why}）`,
  'run.unmet': (p) => (p.found === null ? '未满足' : `未满足；实际：${p.found}`),
  'run.interrupted': (p) => `在 ${p.at} 被中断。到此为止：`,
  'run.noVerdict': () => '没有结论：没有失败，但这次运行不算通过。',
  'run.progress': (p) => `${p.at}，共 ${p.until} · ${grouped(p.events)} 个事件`,
  'next.earlier': (p) => `如果 ${p.server} 早一点启动呢？`,
  'next.servers': (p) => `换成 ${p.servers} 台服务器`,
  'next.seed': () => '同一个故事，不同的延迟',
  'next.leftOut': (p) => `${p.release} 有 ${p.bugs} 个已知缺陷未被模拟`,
  'next.story': () => '另一个故事',
  'next.detail': () => '每条消息和每个决定',
  'text.because': (p) => `：${p.why}`,
  'serve.cutOff': () => '警告：录制没有结尾（例如崩溃之后）；已读取到最后一个完整的行',
  'serve.otherRun': (p) =>
    `警告：这与录制的运行并不完全相同，后者的摘要为 ${p.digest}：录制它的是 zablab ${p.zablab}，而当前是 ${p.own}`,
};
