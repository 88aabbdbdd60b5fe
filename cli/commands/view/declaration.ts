import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { json, page, storyOptions, strict } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../files/fileKinds.ts';

export const viewCommand = {
  name: 'view',
  group: 'learn',
  title: [
    'view a story or a recorded failure in a browser, forwards and backwards',
    '在网页中前后查看故事、文件或录下的失败',
  ],
  argument: {
    usage: ['[story, capsule, link or log…]', '[故事、胶囊、链接或日志…]'],
    max: Number.POSITIVE_INFINITY,
    takes: [...STORY_KINDS, 'link', 'log'],
  },
  options: {
    ...storyOptions,
    port: valued('N', '8080', [
      'listen on this port; 0: any free port (default: 4173, or any free port if that is in use)',
      '使用此端口；0 为任一空闲端口；不写则取 4173，若已被占用则取任一空闲端口',
    ]),
    page: {
      ...page,
      text: [
        'start no server; print a link to this page instead (default: ZABLAB_PAGE)',
        '不提供网页，只写出指向该网页的链接；不写则取 ZABLAB_PAGE',
      ],
    },
    open: flag(['open the link in the browser', '在浏览器中打开链接']),
    export: valued('FILE.html', 'run.html', [
      'start no server; write the page and the run into one file instead',
      '不提供网页，而把网页与这次运行写进一个文件',
    ]),
    strict,
    json,
  },
  examples: [
    ['zablab view', 'serve the page on this machine, at its first screen', '由本机提供网页，从首页开始'],
    ['zablab view one-write --open', 'another story, and open the browser', '另一个故事，立即在浏览器中打开'],
    [
      'zablab view fresh-five --set start.4=0.5s',
      'the same story, but server 4 starts earlier',
      '同一个故事，服务器 4 提早启动',
    ],
    [
      'zablab view my-story.yaml',
      'your own story; the link contains all of it',
      '自己的故事：全文都在链接中',
    ],
    ['zablab view failure.zsim', 'a recorded failure, at the time of the failure', '胶囊，停在被破坏的时刻'],
    [
      'zablab view zk1.log zk2.log zk3.log',
      'a reconstruction from the logs of servers, or else their roles on a timeline',
      '根据服务器日志重建的运行；无法重建时，在时间线上显示各服务器的角色',
    ],
    [
      'zablab view split-brain --export split.html',
      'one file to send or to keep, with the whole page in it',
      '一个包含整个网页的文件，可以发送或保存',
    ],
  ],
  notes: [
    {
      heading: ['Privacy', '须知'],
      rows: [
        [
          ['server', '谁能看到'],
          'listens on 127.0.0.1 only, so other machines cannot reach it',
          '只有本机：地址为 127.0.0.1',
        ],
        [
          ['link', '链接'],
          'holds the whole story after the #, which browsers do not send to a server',
          '所显示的一切都在 # 之后，不会发给任何服务器',
        ],
      ],
    },
  ],
  exitCodes: [
    [
      '0, 1, 3',
      'with --strict: the run has passed, has failed, or has no verdict',
      '使用 --strict 时：该运行通过、失败或没有结论',
    ],
    [
      '0',
      'stopped with Ctrl-C, or the link was printed, or the file written',
      '由 Ctrl-C 结束，或已写出链接或文件',
    ],
    [
      '2',
      'invalid input, the port is in use, or the page has not been built',
      '输入有误、端口被占用，或网页尚未构建',
    ],
  ],
} as const satisfies Declaration;
