import type { Help } from '../../../arguments/declaration.ts';
import { json, storyOptions, strict } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { viewCommand } from '../declaration.ts';

export const viewHelp: Help<typeof viewCommand> = {
  title: '在浏览器中前后播放故事或保存的失败',
  argument: { usage: '[故事、胶囊、链接或日志…]' },
  options: {
    ...storyOptions,
    port: '使用此端口；0 为任一空闲端口；不写则取 4173，若已被占用则取任一空闲端口',
    page: '不提供网页，只写出指向该网页的链接；不写则取 ZABLAB_PAGE',
    article: '显示讲解选举的图解文章，而不显示运行',
    open: '在浏览器中打开链接',
    export: '不提供网页，而把网页与这次运行写进一个文件',
    strict,
    json,
  },
  examples: {
    'zablab view': '由本机提供网页，从首页开始',
    'zablab view one-write --open': '另一个故事，立即在浏览器中打开',
    'zablab view fresh-five --set start.4=0.5s': '同一个故事，服务器 4 提早启动',
    'zablab view my-story.yaml': '自己的故事：全文都在链接中',
    'zablab view failure.zsim': '查看胶囊，停在失败的时刻',
    'zablab view zk1.log zk2.log zk3.log':
      '根据服务器日志重建的运行；无法重建时，在时间线上显示各服务器的角色',
    'zablab view split-brain --export split.html': '一个包含整个网页的文件，可以发送或保存',
  },
  notes: [
    {
      heading: '须知',
      rows: [
        ['谁能看到', '只有本机：地址为 127.0.0.1'],
        ['链接', '所显示的一切都在 # 之后，不会发给任何服务器'],
      ],
    },
  ],
  exitCodes: [
    ['0, 1, 3', '使用 --strict 时：该运行通过、失败或没有结论'],
    ['0', '由 Ctrl-C 结束，或已写出链接或文件'],
    ['2', '输入有误、端口被占用，或网页尚未构建'],
  ],
};
