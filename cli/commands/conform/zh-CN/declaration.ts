import type { Help } from '../../arguments/declaration.ts';
import type { conformCommand } from '../declaration.ts';

export const conformHelp: Help<typeof conformCommand> = {
  title: '把真实 ZooKeeper 的录制数据与模型比较',
  argument: { usage: '<文件>' },
  options: {
    json: '在标准输出写一个 JSON 文档：{cases, agreeing, differences}；对一台服务器为 {sequences, steps, agreeing, differences}',
  },
  examples: {
    'zablab conform elections.ndjson.gz': '录制数据中的每个案例，每行一个 JSON 对象',
    'zablab conform tree.ndjson.gz': '一台服务器的客户端收到的每个应答和事件',
    'zablab conform sessions.ndjson.gz': '客户端终止后会话还存活多久',
    'zablab conform elections.ndjson --json': '供脚本使用',
  },
  notes: [
    {
      heading: '何为一致',
      rows: [
        ['多数案例', '种子 0 到 255 中有一个得出录制的全部领导者、状态、zxid、epoch 文件、同步方式和节点'],
        ['逐台启动的案例', '此外，每个种子都得出相同的领导者、zxid 和同步方式'],
        ['服务器的应答', '在单机服务器上每个字段都相等，经由跟随者时除 zxid 外也相等；不比较时间'],
        ['会话', '模拟的服务器得出每个过期时间，允许最多 100 ms 的延迟；仅有文字描述的案例没有步骤'],
      ],
    },
  ],
  exitCodes: {
    0: '全部一致',
    1: '有不同之处；给出每个案例或每一步中第一个不同的字段',
  },
};
