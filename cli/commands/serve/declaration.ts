import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { json, liveOptions } from '../arguments/sharedOptions.ts';
import { ENSEMBLE_KINDS } from '../../files/fileKinds.ts';

export const serveCommand = {
  name: 'serve',
  group: 'test',
  title: [
    'run a simulated ensemble that real ZooKeeper clients connect to, for tests',
    '运行一个模拟集群，供真实的 ZooKeeper 客户端在测试中连接',
  ],
  argument: { usage: ['[zoo.cfg or story]', '[zoo.cfg 或故事]'], max: 1, takes: ENSEMBLE_KINDS },
  options: {
    ...liveOptions,
    port: valued('N[,N…]', '8080', [
      'a port for each server, or the first of consecutive ones; 0: any free one (default: 2181)',
      '每台服务器一个端口，或连续端口中的第一个；0 表示任意空闲端口（默认：2181）',
    ]),
    stopped: valued('IDS|all', '2,3', [
      'servers that are down until the verb start',
      '这些服务器起初不运行，直到收到 start 命令',
    ]),
    host: valued('ADDRESS', '127.0.0.1', [
      'interface to listen on (default: 127.0.0.1, this machine only)',
      '监听的接口（默认：127.0.0.1，仅限本机）',
    ]),
    control: valued('PORT', '8181', [
      'accept verbs as HTTP POST requests on this port of 127.0.0.1',
      '在 127.0.0.1 的此端口以 HTTP POST 接收命令',
    ]),
    controlHost: valued('ADDRESS', '0.0.0.0', [
      'interface of that port instead, for a container; each client that reaches it controls the ensemble',
      '改用此接口作为该端口的接口，用于容器；能访问它就能控制集群',
    ]),
    strict: flag([
      'exit with 1 if a property was violated, and with 3 if nothing happened or a step never came',
      '有性质被破坏时以 1 退出；什么都没有发生或有步骤从未发生时以 3 退出',
    ]),
    json: { ...json, text: ['print one JSON object per line', '每行输出一个 JSON 对象'] },
  },
  examples: [
    [
      'zablab serve',
      'three servers on ports 2181, 2182 and 2183; prints the connect string',
      '三台服务器，端口 2181、2182 和 2183；输出连接串',
    ],
    [
      'zablab serve --port 0 --control 8181',
      'any free ports; verbs over HTTP',
      '任意空闲端口；可用 HTTP 发送命令',
    ],
    ['curl -d "kill 3" http://127.0.0.1:8181', 'server 3 crashes', '服务器 3 崩溃'],
    [
      'zablab serve zoo.cfg --set tickTime=500',
      'your servers and settings; addresses come from --host and --port',
      '使用你的服务器和设置；地址由 --host 和 --port 决定',
    ],
  ],
  notes: [
    {
      heading: [
        'Verbs, one per line on standard input; each is answered with one line',
        '命令：标准输入每行一条，每条以一行作答',
      ],
      rows: [
        [
          'kill 3, start 3, pause 2, resume 2',
          'crash, start, pause or resume a server',
          '服务器崩溃、启动、暂停、继续',
        ],
        [
          'partition 1,2|3, heal',
          'split the network between servers, and repair it',
          '切断服务器之间的网络，以及恢复',
        ],
        [
          'slow 1 200ms, slow 1 normal',
          'delay everything between server 1 and the others; end the delay',
          '延迟服务器 1 与其他服务器之间的一切消息；结束延迟',
        ],
        ['expire all, expire 0x100…', 'expire sessions at once', '立即使会话（session）过期'],
        [
          'lag 1 2s, lag 1 0s',
          'clients of server 1 read old data; end the lag',
          '服务器 1 的客户端读到旧数据；结束滞后',
        ],
        ['create /a=1, get /a, ls /', 'fill and inspect the tree', '写入和查看数据'],
        [
          'sessions, disconnect 1, isolate 1',
          'list clients; close a connection; cut a client off',
          '列出客户端；关闭连接；隔离客户端',
        ],
        [
          'on 2nd create: loseReply',
          'or loseRequest, commitLate, or any verb',
          '也可以是 loseRequest、commitLate 或任何命令',
        ],
        [
          'tick 30s, tick 30s pinging',
          'advance virtual time instantly; the same, and connected clients keep their sessions',
          '虚拟时间立即前进；同上，但已连接的客户端保留会话',
        ],
        ['reset', 'empty tree, same ports', '清空数据，端口不变'],
        [
          'verdict',
          'passed, failed or no verdict, since the last reset',
          '自上次 reset 以来的结论：passed、failed 或 no verdict',
        ],
        ['help, help cut', 'list all verbs; print the arguments of one', '列出全部命令；显示某条命令的参数'],
        ['status, quit', 'print the state of the servers; end', '输出各服务器的状态；结束'],
      ],
    },
  ],
  exitCodes: [
    ['0', 'ended by quit, the end of the input, or a signal', '由 quit、输入结束或信号结束'],
    [
      '1',
      'with --strict: a property was violated, or an expectation not met',
      '配合 --strict：有性质被破坏，或有预期未满足',
    ],
    ['2', 'invalid input, or a port is in use', '输入有误，或端口被占用'],
    [
      '3',
      'with --strict: nothing happened, or a step or trigger never came',
      '配合 --strict：什么都没有发生，或有步骤、触发器从未发生',
    ],
  ],
} as const satisfies Declaration;
