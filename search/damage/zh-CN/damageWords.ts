/** The words of the view of damage: Chinese. */
import { grouped, list } from '../../../scenarios/text/format.ts';
import { names } from '../../../scenarios/text/narration/zh-CN/phrases.ts';
import type { damageInEnglish } from '../damageWords.ts';

export const damageInChinese: typeof damageInEnglish = {
  logs: '日志',
  trees: 'znode',
  values: '被违反时',
  violated: (time, claim) => `在 ${time} 被违反：${claim}`,
  epoch: (epoch) => `，纪元 ${epoch}`,
  server: (id) => `服务器 ${id}`,
  roles: {
    down: '已停机',
    looking: '没有领导者',
    elected: '已当选',
    leading: '领导者',
    following: '跟随者',
    observing: '观察者',
    standalone: '单机',
  },
  standings: { applied: '', logged: '仅在日志中', removed: '被删除', missing: '没有', read: '' },
  noChange: '不改数据',
  sessions: { opened: '会话建立', closed: '会话关闭' },
  createSession: '建立会话',
  closeSession: '结束会话',
  marked: '已标出',
  story: (needs) => `完整的故事${needs.length === 0 ? '' : `，需要 ${list(needs, 'zh-CN')}`}`,
  likewise: (servers) => `；${names(servers)} 也是如此`,
  loop: (from, times) => `从 ${from} 起的步骤现在重复；这是该循环的第 ${grouped(times + 1)} 轮`,
  waits: (texts) => texts.join('；'),
  repeats: (times) => `服务器反复执行同样的步骤，共 ${times} 次`,
  stalls: '从这时起，任何写入都无法成功',
  violates: (claim, how) => `这违反了“${claim}”${how === undefined ? '' : `：${how}`}`,
  fails: (error) => `运行失败：${error}`,
  aside: (text) => `（${text}）`,
  ruleThrows: (thrown) => `一条规则抛出了 ${thrown}`,
  assertionFails: (claim) => `断言不成立：${claim}`,
  bugActs: '缺陷在这里起作用。',
  bugActsInLoop: '缺陷在这里起作用（循环中的一轮）。',
  waitsWithFix: '修复之后，服务器在这一步不再做别的事。',
  notHereWithFix: '修复之后，服务器在这里不这样做。',
  withFix: (text, from, at) =>
    `假如在${from === null ? '此时' : ` ${from} `}修复缺陷，${at === null ? '' : `在 ${at} `}发生的就会是：“${text}”`,
  notWithFix: (text) => `若已修复则不会发生：${text}`,
  usual: ({ name, value, usual, isTiming }) =>
    `${name} = ${value}（默认：${usual}）${isTiming ? '，各步骤的时间按它安排' : ''}`,
  differentLists: (lists) =>
    `各服务器的投票者列表不同，它们的法定人数可以没有共同的服务器：${lists
      .map(({ servers, voters }) => `服务器 ${servers.join('、')} 的列表是 ${voters.join('、')}`)
      .join('；')}。`,
  inRounds: (isLeaderLast) =>
    `请每次只增删一台服务器，并在改下一台之前用该列表重启所有服务器${isLeaderLast ? '，领导者最后重启' : ''}。`,
  isPlanned: (property) =>
    `如果这是计划中的，而且其间所有客户端都已停止，请在故事中加上 “breaks: [${property}]”。`,
  differentWeights: (sets, isRollout) =>
    `各服务器文件中的分组或权重不同，它们的法定人数可以没有共同的服务器（${sets.map((ids) => `服务器 ${ids.join('、')}`).join('；')} 各不相同）。${isRollout ? '在推出新文件期间，它们必然不同。' : '请让所有服务器使用相同的 group 和 weight 行。'}`,
  budgetRanOut: '重放所需的事件数超过了上限，因此这里可能缺少某个原因或补救办法。',
  goesAway: (bugs) => `没有 ${list(bugs, 'zh-CN')} 时失败会消失，但这可能只是因为时序变了。`,
  noBug: (verbs) =>
    `ZooKeeper 依赖磁盘保住已同步的数据，而这个故事使磁盘丢失了已同步的数据（${verbs.join('、')}）。这不是缺陷。`,
  wrongStep: (p) =>
    `出错的步骤是带有 “${p.key}: ${p.value}” 的 ${p.verb}。改为 “${p.key}: ${p.safer}” 后，同一个故事可以通过。`,
  alsoNeeds: (bugs) => `要像这样失败，故事还需要 ${list(bugs, 'zh-CN')} 未被修复。`,
  damagesFiles: (servers) =>
    `故事损坏了服务器 ${servers.join('、')} 的文件，而 ZooKeeper 不会修复它们。这不是缺陷。先让一台服务器恢复，再让下一台失去文件。`,
  stopsTooEarly: (isEnabled) =>
    `故事在 reconfig 尚未生效时就停止了服务器。${isEnabled ? '' : '请设置 reconfigEnabled=true。'}每次 reconfig 之后先检查其应答和 /zookeeper/config，再进行下一步。`,
  settings: (needs) => `原因是 ${needs.map(({ name }) => name).join('、')} 的设置：取默认值时不会发生。`,
  empty: '所有日志都是空的。',
  bug: ({ names, release, isSwitchedOn, fix }) =>
    `${list(names, 'zh-CN')}，${isSwitchedOn ? `在 ZooKeeper ${release} 的模型中注入` : `出现在 ZooKeeper ${release}`}${fix === null ? '' : `；${fix}`}`,
};
