/** What a server gets that was away for long. */
import type { Lesson } from './lesson.ts';

export const snapLesson: Lesson = {
  name: 'snap',
  story: 'resync-snap',
  title: { en: 'Away for too long: SNAP', 'zh-CN': '离开太久：SNAP' },
  minutes: 2,
  steps: [
    {
      at: { line: 'leaderActive', by: 3 },
      says: {
        en: '3 leads. Its last zxid is 1.700, and it keeps the last 500 writes in memory. 1 has been down for a long time: its last zxid is 1.3.',
        'zh-CN':
          '3 在领导。它最后的 zxid 是 1.700，内存中保留最近 500 次写入。1 离开了很久：它最后的 zxid 是 1.3。',
      },
      next: {
        asks: { en: '1 starts. What will it get?', 'zh-CN': '1 启动。它会得到什么？' },
        choices: [
          { en: 'the last 500 writes', 'zh-CN': '最近 500 次写入' },
          { en: 'all data', 'zh-CN': '全部数据' },
        ],
        right: 1,
      },
      seen: ['history up to 1.700'],
    },
    {
      at: { line: 'learnerActive', by: 1 },
      says: {
        en: 'All data, as one snapshot (SNAP). The 500 writes do not begin where 1 stopped, so there would be a gap.',
        'zh-CN': '全部数据，作为一个快照（SNAP）。那 500 次写入并不从 1 停下的地方开始，中间会有缺口。',
      },
      seen: ['3 sends 1 a snapshot (SNAP): 1 is at 1.3', '1 is up to date with 3'],
    },
  ],
};
