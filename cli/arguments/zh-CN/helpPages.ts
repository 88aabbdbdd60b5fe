import type { TextsOf } from '../../../scenarios/text/catalogue.ts';
import type { english } from '../helpPages.ts';
import { globalOptions, serverWords } from './sharedOptions.ts';

type Key = Exclude<keyof typeof english, 'globalOptions'> | 'text';

export const chinese: TextsOf<typeof english, Key> = {
  title: 'Apache ZooKeeper 及其协议的模拟器',
  headings: {
    usage: '用法',
    examples: '示例',
    servers: '服务器',
    files: '输入文件',
    options: '选项',
    globalOptions: '通用选项',
    environment: '环境变量',
    exitCodes: '退出码',
  },
  groups: { start: '入门', learn: '学习', test: '测试你的代码', operate: '运维', find: '查找缺陷' },
  usage: '[选项]',
  helpCommand: ['zablab help [命令]', '某个命令、--do 的动词，或 tickTime、initLimit、syncLimit 的说明'],
  storiesAbout: '用到这个动词的故事',
  servers: serverWords,
  examples: {
    'zablab run --servers 5 --do "10s partition leader"': '模拟五台服务器，并在 10 秒时隔离领导者',
    'zablab list lost write': '按词查找故事，中英文均可',
    'zablab list no leader': '选不出领导者或无法加入的常见原因',
    'zablab run fresh-five': '五台服务器选出领导者',
    'zablab run fresh-five --set start.4=0.5s': '如果 4 早一点启动呢？',
    'zablab check stories --junit report.xml': '检查 stories/ 目录，并写出 JUnit 报告',
    'zablab fuzz --profile split-brain --for 60s': '用网络分区做一分钟的模糊测试',
  },
  globalOptions,
  flags: { '--help, -h': '该命令的说明', '--version, -V': '版本号' },
  environment: {
    ZABLAB_LANG: 'en 或 zh-CN；默认由区域设置决定',
    ZABLAB_PAGE: '自行托管的网页地址，用于链接',
    ZABLAB_QUEUE: 'Redis 的地址，同 --queue',
    ZABLAB_DEBUG: '设置后，内部错误会打印调用栈',
  },
  exitCodes: {
    0: '一切符合预期',
    1: '有预期未满足，或有性质被违反',
    2: '输入有误：用一行说明错在哪里',
    3: '没有结论：未检查任何内容，或搜索未完成',
    70: 'zablab 自身的错误：用一行说明如何重现',
    130: '被中断',
  },
};
