import type { Declaration } from '../arguments/declaration.ts';
import { json } from '../arguments/sharedOptions.ts';

export const conformCommand = {
  name: 'conform',
  group: 'find',
  title: ['compare recordings of a real ZooKeeper with the model', '把真实 ZooKeeper 的录制数据与模型比较'],
  argument: {
    usage: ['<file>', '<文件>'],
    max: 1,
    takes: ['realRecording'],
    missing: { id: 'wrong.recordingForgotten', params: {} },
  },
  options: {
    json: {
      ...json,
      text: [
        'print one JSON document: {cases, agreeing, differences}, or for the answers of a server {sequences, steps, agreeing, differences}',
        '在标准输出写一个 JSON 文档：{cases, agreeing, differences}；对一台服务器为 {sequences, steps, agreeing, differences}',
      ],
    },
  },
  examples: [
    [
      'zablab conform elections.ndjson.gz',
      'check every case of a recording (one JSON object per line)',
      '录制数据中的每个案例，每行一个 JSON 对象',
    ],
    [
      'zablab conform tree.ndjson.gz',
      'compare every answer and event that the clients of one server received',
      '一台服务器的客户端收到的每个应答和事件',
    ],
    [
      'zablab conform sessions.ndjson.gz',
      'compare how long sessions outlived their clients',
      '客户端终止后会话还存活多久',
    ],
    ['zablab conform elections.ndjson --json', 'the same as JSON', '供脚本使用'],
  ],
  notes: [
    {
      heading: ['When a case agrees', '何为一致'],
      rows: [
        [
          ['most cases', '多数案例'],
          'at least one of the seeds 0 to 255 gives every recorded leader, state, zxid, epoch file, sync mode and node',
          '种子 0 到 255 中有一个得出录制的全部领导者、状态、zxid、epoch 文件、同步方式和节点',
        ],
        [
          ['start orders', '逐台启动的案例'],
          'in addition, every seed gives the recorded leader, zxids and sync modes',
          '此外，每个种子都得出相同的领导者、zxid 和同步方式',
        ],
        [
          ['answers of a server', '服务器的应答'],
          'every field is equal on a standalone server and, except zxids, through a follower; times are not compared',
          '在单机服务器上每个字段都相等，经由跟随者时除 zxid 外也相等；不比较时间',
        ],
        [
          ['sessions', '会话'],
          'the simulated servers give each expiry, with delays of up to 100 ms; cases that were only described have no steps',
          '模拟的服务器得出每个过期时间，允许最多 100 ms 的延迟；仅有文字描述的案例没有步骤',
        ],
      ],
    },
  ],
  exitCodes: [
    ['0', 'everything agrees', '全部一致'],
    [
      '1',
      'something differs: the first different field of each case or step is printed',
      '有不同之处；给出每个案例或每一步中第一个不同的字段',
    ],
  ],
} as const satisfies Declaration;
