import type { Help } from '../../../arguments/declaration.ts';
import {
  reportOptions,
  serverWords,
  storyOptions,
  faultOptions,
} from '../../../arguments/zh-CN/sharedOptions.ts';
import { interventionRows, type runCommand } from '../declaration.ts';

export const runHelp: Help<typeof runCommand> = {
  title: '运行一个故事，讲述发生了什么以及为什么',
  argument: { usage: '[故事或程序]' },
  options: {
    ...storyOptions,
    until: '何时结束，按虚拟时间：90s、2m（默认：服务器不再变化时）。程序届时仍在等待即为失败（默认：2m）',
    story: '仅用于程序：使用这些故障',
    record: '仅用于程序：写出这次运行，供 zablab view、run 和 explain 使用',
    long: '讲述每个决定，而不只是一屏放得下的那些',
    detail: '完整讲述：每条消息、每个决定和每项检查，以及找到的对策',
    trace: '把每个事件写入该文件，每行一个 JSON 对象；第一行说明运行了什么',
    history: '写出客户端的请求和应答，供 zablab check-history 使用',
    ...faultOptions,
    accept: '修复这些缺陷后即消失的失败不计入；all 表示该版本的所有已知缺陷',
    fuzz: '仅用于程序：带随机故障运行至多 N 次',
    ...reportOptions,
  },
  examples: {
    'zablab run': '三台服务器选出领导者',
    'zablab run --servers 5 --do "10s partition leader"': '五台服务器，以及它们的遭遇',
    'zablab run --do "10s partition leader" --do "12s write leader /a=1"': '尝试向少数派写入',
    'zablab run --do "10s kill leader" --do "20s start leader"': '旧领导者回来',
    'zablab run --servers 5 --do "0s start 1,2" --do "9s start 3"': '只有这些服务器在这些时刻启动',
    'zablab run --do "9s start 4 members 1,2,4"': '一台新服务器，它的 zoo.cfg 中是这份列表',
    'zablab help partition': '--do 的一个动词及其示例',
    'zablab list lost write': '按词查找自带的故事',
    'zablab run fresh-five': 'zablab 自带的故事',
    'zablab run fresh-five --seed 2': '同一个故事，不同的延迟',
    'zablab run fresh-five --set start.4=0.5s': '同一个故事，服务器 4 提早启动',
    'zablab run my-story.yaml --json': '自己的故事（YAML 或 JSON）',
    'zablab run fresh-five --trace five.ndjson': '保存运行的每个事件',
    'zablab run lock.ts': '在虚拟时间中运行：docs/reference/programs.md',
    'zablab run lock.ts --fuzz 1000': '每次使用不同的故障，直到程序失败',
  },
  notes: [
    {
      heading: '--set 的设置',
      rows: {
        'tickTime, syncLimit, forceSync …': '与 zoo.cfg 中相同',
        'readOnlyMode, tcpKeepAlive …': 'true 或 false',
        'role.4=observer': '加入一台观察者，或把一台服务器改为观察者',
        'groups=1,2,3|4,5,6  weight.3=0': '分层的法定人数',
        'zxid.2=1.9  epoch.1=2': '服务器最初在磁盘上的内容',
        'log.2=1.1-1.3,2.1': '服务器 2 的完整日志',
        'variants=NAME': '注入名为 NAME 的缺陷；“variants=” 去掉所有注入的缺陷',
      },
    },
    { heading: '--do 中的服务器', rows: serverWords },
    { heading: '--do 的写法', rows: interventionRows },
  ],
  exitCodes: {
    0: '要求的都已发生，且没有失败',
    1: '预期未满足、性质被违反，或程序失败',
    3: '没有结论：某个步骤从未生效，或某项声明没有可检查的内容',
  },
};
