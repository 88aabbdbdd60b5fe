/** Where a mistake is, in a form or an address: Chinese. */
import type { placesInEnglish } from '../places.ts';

export const placesInChinese: typeof placesInEnglish = {
  facts: { start: '启动时刻', round: '轮次', epoch: '纪元', zxid: '最新 zxid', role: '角色', weight: '权重' },
  ofServer: ({ fact, server }) => `服务器 ${server} 的${fact}：`,
  setting: ({ key }) => `设置 ${key}：`,
};
