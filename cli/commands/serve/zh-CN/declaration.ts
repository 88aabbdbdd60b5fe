import type { Help } from '../../../arguments/declaration.ts';
import { liveOptions } from '../../../arguments/zh-CN/sharedOptions.ts';
import type { serveCommand } from '../declaration.ts';

export const serveHelp: Help<typeof serveCommand> = {
  title: '运行一个模拟集群，供真实的 ZooKeeper 客户端在测试中连接',
  argument: { usage: '[zoo.cfg 或故事]' },
  options: {
    ...liveOptions,
    port: '每台服务器一个端口，或连续端口中的第一个；0 表示任意空闲端口（默认：2181）',
    stopped: '这些服务器起初不运行，直到收到 start 命令',
    host: '监听的接口（默认：127.0.0.1，仅限本机）',
    control: '在 127.0.0.1 的此端口以 HTTP POST 接收命令',
    controlHost: '改用此接口作为该端口的接口，用于容器；能访问它就能控制集群',
    strict: '什么都没有发生或有步骤从未发生时，也以 3 退出',
    json: '每行输出一个 JSON 对象',
  },
  examples: {
    'zablab serve': '三台服务器，端口 2181、2182 和 2183；输出连接串',
    'zablab serve --port 0 --control 8181': '任意空闲端口；可用 HTTP 发送命令',
    'curl -d "kill 3" http://127.0.0.1:8181': '服务器 3 崩溃',
    'zablab serve zoo.cfg --set tickTime=500': '使用你的服务器和设置；地址由 --host 和 --port 决定',
  },
  notes: [
    {
      heading: '命令：标准输入每行一条，每条以一行作答',
      rows: {
        'kill 3, start 3, pause 2, resume 2': '服务器崩溃、启动、暂停、继续',
        'partition 1,2|3, heal': '切断服务器之间的网络，以及恢复',
        'slow 1 200ms, slow 1 normal': '延迟服务器 1 与其他服务器之间的一切消息；结束延迟',
        'expire all, expire 0x100…': '立即使会话（session）过期',
        'lag 1 2s, lag 1 0s': '服务器 1 的客户端读到旧数据；结束滞后',
        'create /a=1, get /a, ls /': '写入和查看数据',
        'sessions, disconnect 1, isolate 1': '列出客户端；关闭连接；隔离客户端',
        'on 2nd create: loseReply': '也可以是 loseRequest、commitLate 或任何命令',
        'tick 30s, tick 30s pinging': '虚拟时间立即前进；同上，但已连接的客户端保留会话',
        reset: '清空数据，端口不变',
        verdict: '自上次 reset 以来的结论：passed、failed 或 no verdict',
        'help, help cut': '列出全部命令；显示某条命令的参数',
        'status, quit': '输出各服务器的状态；结束',
      },
    },
  ],
  exitCodes: {
    0: '由 quit、输入结束或信号结束',
    1: '有性质被违反，或有预期未满足',
    2: '输入有误，或端口被占用',
    3: '有内容无法检查；配合 --strict 时还包括什么都没有发生，或有步骤、触发器从未发生',
  },
};
