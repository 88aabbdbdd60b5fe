import { duration, grouped, list } from '../../../../scenarios/text/format.ts';
import { whatOf } from '../../../../search/text/zh-CN/answer.ts';
import type { Window } from '../../../../search/fewest/windows.ts';
import { whatOf as verbAndServers } from '../../../../search/added/answer.ts';
import type { Change, Result } from '../../../../search/answers/otherSearches.ts';
import type { english } from '../texts.ts';
import type { Aftermath } from '../../../../search/fewest/aftermath.ts';
import type { Translation } from '../../../../scenarios/text/catalogue.ts';

function resultText({ found, runs, maxFaults, faults, bugs }: Result): string {
  if (found === null) return '同样的搜索耗时太长，这里没有执行';
  if (!found)
    return `同样的搜索在 ${grouped(runs)} 次运行中${maxFaults === null ? '' : `（最多 ${maxFaults} 个故障）`}没有发现这种危害`;
  return `同样的搜索${faults === null ? '' : `用至多 ${faults} 个故障`}发现了这种危害${bugs.length === 0 ? '' : `（${bugs.join('、')}）`}`;
}

const changeText = ({ kind, value }: Change): string =>
  ({
    release: `改用 ZooKeeper ${value}`,
    upgradeTo: `改为升级到 ZooKeeper ${value}`,
    upgradeFrom: `改为从 ZooKeeper ${value} 开始升级`,
    setting: `设置 ${value}`,
    inRounds: `每一轮只增减一台服务器（修改所有文件，再逐台重启），间隔 ${value}`,
    oneByOne: `每一步只涉及一台服务器、间隔 ${value}`,
    slower: `在步骤之间留出 ${value}`,
  })[kind];

const originOf = ({ ownSteps: [first, last] }: Window) =>
  first?.number === last?.number ? first : undefined;

function windowText(window: Window): string {
  const { event, fromUs, toUs, ownSteps } = window;
  const span = (from: string, to: string) => (fromUs === toUs ? `恰好在${to}` : `从${from} 到${to}`);
  const waits = [fromUs, toUs].map((us, at) => duration(us - (ownSteps[at]?.atUs ?? 0)));
  const [from = '', to] = ownSteps.map((one, at) => `你的第 ${one.number} 步（${one.verb}）后 ${waits[at]}`);
  const times = span(` ${duration(fromUs)}`, ` ${duration(toUs)}`);
  const latest = event === null ? '' : `，最晚在“${event.text}”之后 ${duration(toUs - event.atUs)}`;
  if (to === undefined) return times + latest;
  return originOf(window) ? span(from, ` ${waits[1]}`) : `${span(from, to)}，即${times}`;
}

const gapTexts = (window: Window): readonly string[] =>
  window.gaps.map(({ fromUs, toUs }) =>
    [...new Set([fromUs, toUs])].map((us) => duration(us - (originOf(window)?.atUs ?? 0))).join(' 到 '),
  );

function stateText({ leaders, lost, hasDifferentData, absent }: Aftermath): string {
  return [
    leaders.length === 0
      ? '没有领导者能提交写入'
      : `${list(leaders, 'zh-CN')} ${leaders.length === 1 ? '是唯一的' : '仍然都是'}领导者`,
    ...(lost
      ? [`${list(lost.servers, 'zh-CN')} 缺少对 ${lost.path} 的写入`]
      : hasDifferentData
        ? ['各服务器的数据不同']
        : []),
    ...(absent.length > 0 ? [`未提供服务：${list(absent, 'zh-CN')}`] : []),
  ].join('；');
}

export const chinese: Translation<typeof english> = {
  'answers.replaying': () => '正在用其他时间重放故事；按 Ctrl-C 会保留已输出的内容',
  'answers.searching': (p) =>
    `正在搜索修改后的故事：${p.done}/${p.runs} 次运行；按 Ctrl-C 会保留已输出的内容`,
  'answers.faults': (p) =>
    `需要哪些故障？${p.count === 0 ? '除故事自身的步骤外不需要故障。' : `目前找到的最少数量是 ${p.count} 个。`}${
      p.seeds === null
        ? `没有尝试其他时间和种子${p.budgetRanOut ? '：故事的事件太多' : ''}。`
        : `设置“until: ${duration(p.untilUs)}”后，种子 1 到 ${p.seeds.of} 中有 ${p.seeds.harmed} 个造成这种危害。${p.count === 0 ? '' : '每次只移动一个（必要时连同添加的请求）时，各故障至少可以在以下时间开始：'}`
    }`,
  'answers.window': ({ number, window: p }) =>
    `(${number}) ${whatOf(verbAndServers(p.step))}：${windowText(p)}${p.isEndless ? '（故事更长时还可以更晚）' : ''}${p.gaps.length === 0 ? '' : `，但 ${gapTexts(p).join('、')} 等除外`}${p.otherUs === null ? '' : `，以及运行到 ${duration(p.otherUs)} 等其他时间`}${p.isOpen ? '；其他运行的事件太多，窗口可能更宽' : ''}${p.mayWait ? '；如果其他故障随之顺延，也可以晚几分钟' : ''}`,
  'answers.healing': ({ after, isSplit, needsLaterSteps }) =>
    `故障结束后会自愈吗？${after === null ? '未知：运行的事件太多。' : `${needsLaterSteps ? '不会自行恢复，要靠你后面的步骤' : after.heals ? (after.absent.length > 0 ? '部分会' : '在这个故事中会') : '不会'}。${after.settledUs === null ? '' : `在 ${duration(after.settledUs)} 对所有服务器执行“settle”后，`}到 ${duration(after.atUs)} 时，${stateText(after)}。${isSplit && after.heals ? '如果两个领导者都接受了写入，有些写入可能丢失，数据也可能一直不同。' : ''}`}`,
  'answers.procedure': ({ isNone, foundWithout, search }) => {
    if (isNone) return '是操作流程造成的吗？不是：文件中没有操作流程。';
    if (search === null)
      return `是你的操作流程造成的吗？${foundWithout ? '不是：没有该流程，同样的故障也会造成这种危害。' : '是：不添加任何故障，它就会造成这种危害。'}`;
    return `是你的操作流程造成的吗？${search.found === null ? '未知：' : search.found ? '这个故事离不开该流程。但' : '很可能：'}去掉该流程后，${resultText(search)}。`;
  },
  'answers.beyond': ({ fixed, search }) =>
    `该流程增加了什么风险？排除 ${list(fixed, 'zh-CN')} 后，${resultText(search)}。${search.needsProcedure ? '这些故障离不开该流程。' : ''}`,
  'answers.precaution': ({ change, tried }) => {
    const p = change && tried.at(-1);
    const partly = tried.find(({ helpsWithoutFaults }) => helpsWithoutFaults);
    if (!p && partly)
      return `如何预防？${changeText(partly)} 后，在种子 1 到 10 下，你的步骤本身都不再造成这种危害。加入故障后，${resultText(partly.search)}。`;
    return p
      ? `如何预防？${changeText(p)} 后，${resultText(p.search)}。${p.instead.length === 0 ? '' : `上述故障会转而造成另一种危害：${p.instead.join('、')}。`}${p.value.startsWith('db.auto') ? '此时空的服务器没有投票权，集群可能一直没有领导者。' : ''}`
      : `如何预防？还没有经搜索证实的预防措施。${tried.flatMap((one) => (one.search.found ? `${changeText(one)} 后，${resultText(one.search)}。` : [])).join('')}${tried.some(({ search }) => search.found === null) ? '有些搜索耗时太长，没有执行。' : ''}`;
  },
};
