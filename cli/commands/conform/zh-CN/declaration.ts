import type { Help } from '../../arguments/declaration.ts';
import { reportOptions, storyOptions } from '../../arguments/zh-CN/sharedOptions.ts';
import type { conformCommand } from '../declaration.ts';

export const conformHelp: Help<typeof conformCommand> = {
  title: '在真实的 ZooKeeper 服务器上运行故事，并与模型比较',
  argument: { usage: '<故事 …|录制数据>' },
  options: {
    real: 'ZooKeeper 的安装目录或类路径；需要 Linux、Java 和 C 编译器',
    java: '传给每台真实服务器的 Java 选项（可重复），如 --java=-ea',
    out: '在这里为每个故事写一份缺陷报告，连同数据包、服务器的日志和磁盘',
    ...storyOptions,
    release: '模型的版本（默认：真实服务器的版本）',
    bugs: 'as-released（默认）：带有所有版本中都未修复的缺陷；fixed：不带这些缺陷',
    ...reportOptions,
    json: '在标准输出写一个 JSON 文档：{release, counts, stories}；对录制数据为 {cases, agreeing, differences}；对一台服务器为 {sequences, steps, agreeing, differences}',
  },
  examples: {
    'zablab conform one-write --real /usr/share/java/zookeeper.jar': '在 Debian 的服务器上',
    'zablab conform ack-outlives-log --real /opt/zookeeper --out played':
      '确认一个缺陷，并保存维护者需要的材料',
    'zablab conform elections.ndjson.gz': '录制数据中的每个案例，每行一个 JSON 对象',
    'zablab conform tree.ndjson.gz': '一台服务器的客户端收到的每个应答和事件',
    'zablab conform sessions.ndjson.gz': '客户端终止后会话还存活多久',
    'zablab conform elections.ndjson --json': '供脚本使用',
  },
  notes: [
    {
      heading: '何为一致',
      rows: [
        [
          '故事',
          '每张选票、每个数据包、应答和同步都相等，结束时角色、纪元、日志、znode 和损害也相等；只用一个种子',
        ],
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
    3: '故事中有真实服务器无法执行的步骤，或需要无法给出的线程顺序',
  },
};
