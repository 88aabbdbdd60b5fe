/** Words of the timeline: Chinese. */
import { list } from '../../../scenarios/text/format.ts';
import type { minimapInEnglish } from '../timeline.ts';

export const minimapInChinese: typeof minimapInEnglish = {
  inWords: '全程文字版',
  leads: ({ server }) => `${server} 领导`,
  zoomIn: '放大时间轴',
  zoomOut: '缩小时间轴',
  leadsAtOnce: ({ servers }) => list(servers, 'zh-CN'),
  noWrites: '无法写入',
  positionText: ({ row, rows, time, text }) => `第 ${row} 条，共 ${rows} 条，${time}，${text}`,
};
