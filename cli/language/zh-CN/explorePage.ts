/** The help page of `zablab explore`: Simplified Chinese. */
import type { Page } from '../page.ts';

export const explorePageInChinese: Page = {
  title: '尝试从故事结尾开始可能发生的一切顺序',
  sections: [
    { heading: '用法', rows: [['zablab explore <故事或文件> [选项]', '']] },
    {
      heading: '示例',
      rows: [
        ['zablab explore one-write --bound writes=1', '再写入一次时可能的所有顺序'],
        ['zablab explore resync-diff --until 3.1s --bound writes=1', '跟随者回来期间的一次写入'],
      ],
    },
    {
      heading: '选项',
      rows: [
        ['--bound 列表', '最多发生什么，可在任何时刻（默认：writes=1）'],
        ['--until 时间', '故事在此结束，搜索由此开始'],
        ['--set 键=值', '更改故事的一项设置；可重复'],
        ['--within 时间', '虚拟时间的上限（默认：使用 znode 的故事为 10s，其余不限）'],
        ['--states N', '到这么多个状态为止（默认：1000000）'],
        ['--save 文件', '继续此文件中的搜索，结束时保存到其中'],
        ['--out 文件夹', '保存所发现内容的文件夹（默认：zablab-failures）'],
        ['--json', '输出一个 JSON 文档'],
      ],
    },
    {
      heading: '可能发生什么',
      rows: [
        ['crashes=N', '一台服务器的进程被终止'],
        ['powerFailures=N', '一台机器断电，失去所有未同步的内容'],
        ['partitions=N', '一台服务器与其他服务器隔离'],
        ['writes=N', '客户端写入'],
      ],
    },
    {
      heading: '退出码',
      rows: [
        ['0', '在此界限内完整，没有性质被违反'],
        ['1', '有性质被违反'],
        ['2', '输入有误'],
        ['3', '不完整'],
        ['130', '已中断'],
      ],
    },
  ],
};
