/** Words about an election and what would have changed it: Chinese. */
import { list } from '../../../scenarios/text/format.ts';
import type { electionInEnglish } from '../election.ts';

const wins = (leader: number | null): string => (leader === null ? '就没有领导者' : `当选的就是 ${leader}`);

export const electionInChinese: typeof electionInEnglish = {
  answer: ({ leader, voters, late, measure: { needed, total, unit } }) => {
    const enough = unit === 'voters' ? `${total} 票中的 ${needed} 票就够` : '他们的票数已经足够';
    const absent =
      late.length === 0 ? '' : `${list(late, 'zh-CN')} 当时没有运行：后来才到的更大编号不起作用。`;
    return `${list(voters, 'zh-CN')} 投给了 ${leader}，${enough}。他们之中没有谁的历史比 ${leader} 更新；历史相同时，编号最大者当选。${absent}`;
  },
  weightless: ({ servers }) => `${list(servers, 'zh-CN')} 的权重为 0，不能当选`,
  fates: {
    removes: ({ leader, servers }) => `${list(servers, 'zh-CN')} 删除 ${leader} 没有的条目`,
    receives: ({ leader, servers }) => `${leader} 把缺少的条目发给 ${list(servers, 'zh-CN')}`,
    keeps: ({ leader, servers }) => `${list([...servers, leader], 'zh-CN')} 的日志本来就相同`,
  },
  firstCounted: '它首次数出法定人数',
  decidedThen: '随后决定',
  comparisons: '他们各自最后一次分出高下的比较',
  comparedNothing: ({ server }) => `${server} 没有听说别的候选者。`,
  whatIf: '怎样就会不同？',
  whatIfRuns: '正在换用别的启动时刻和别的种子运行……',
  hadStarted: ({ server, time, leader }) => `假如 ${server} 在 ${time} 启动，${wins(leader)}`,
  hadNotStarted: ({ server, leader }) => `假如 ${server} 没有启动，${wins(leader)}`,
  otherSeeds: ({ seeds, wins }) =>
    `换用 ${seeds} 个别的种子：${list(
      wins.map(({ leader, count }) => `${leader === null ? '无人' : leader} 当选 ${count} 次`),
      'zh-CN',
    )}。`,
  withSeed: ({ seed, leader }) =>
    `种子为 ${seed} 时，${leader === null ? '没有领导者' : `当选的是 ${leader}`}`,
  executed: '以上每一种都真正运行过，直到有领导者确立。按下即可打开。',
  noOtherStart: '换用别的启动时刻，结果不变。',
};
