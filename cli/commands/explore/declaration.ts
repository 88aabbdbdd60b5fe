import { type Declaration, flag, valued } from '../arguments/declaration.ts';
import { json, storyOptions } from '../arguments/sharedOptions.ts';
import { STORY_KINDS } from '../../files/fileKinds.ts';

export const exploreCommand = {
  name: 'explore',
  group: 'find',
  title: ['explore every order of events after the end of a story', '尝试从故事结尾开始可能发生的一切顺序'],
  argument: {
    usage: ['<story>', '<故事>'],
    max: 1,
    takes: STORY_KINDS,
    missing: { id: 'wrong.storyForgotten', params: {} },
  },
  options: {
    ...storyOptions,
    bound: valued('LIST', 'crashes=1,writes=1', [
      'maximum number of faults and writes (default: writes=1)',
      '最多发生什么，可在任何时刻（默认：writes=1）',
    ]),
    until: {
      ...storyOptions.until,
      text: ['where the story ends and the search begins', '故事在此结束，搜索由此开始'],
    },
    within: valued('TIME', '10s', [
      'maximum virtual time (default: 10s for stories with znodes, otherwise none)',
      '虚拟时间的上限（默认：使用 znode 的故事为 10s，其余不限）',
    ]),
    states: valued('N', '5000000', [
      'maximum number of states (default: 1000000)',
      '到这么多个状态为止（默认：1000000）',
    ]),
    save: valued('FILE', 'search.bin', [
      'resume from this file, and save progress to it',
      '继续此文件中的搜索，结束时保存到其中',
    ]),
    out: valued('FOLDER', 'failures', [
      'folder for failures (default: zablab-failures)',
      '保存所发现内容的文件夹（默认：zablab-failures）',
    ]),
    detail: flag(['list each property with its number of cases', '逐一列出每项性质及其检验次数']),
    json,
  },
  examples: [
    [
      'zablab explore one-write --bound writes=1',
      'every order of the events of one more write',
      '再写入一次时可能的所有顺序',
    ],
    [
      'zablab explore resync-diff --until 3.1s --bound writes=1',
      'a write while a follower comes back',
      '跟随者回来期间的一次写入',
    ],
  ],
  notes: [
    {
      heading: ['What can happen', '可能发生什么'],
      rows: [
        ['crashes=N', 'a server is killed', '一台服务器的进程被终止'],
        [
          'powerFailures=N',
          'a machine loses power and its unsynced writes',
          '一台机器断电，失去所有未同步的内容',
        ],
        ['partitions=N', 'one server is cut off from the others', '一台服务器与其他服务器隔离'],
        ['writes=N', 'a client writes', '客户端写入'],
      ],
    },
  ],
  exitCodes: [
    ['0', 'complete for this bound, and no property is violated', '在此界限内完整，没有性质被违反'],
    [
      '1',
      'a property is violated, or the ensemble stays without a leader',
      '有性质被违反，或集群始终没有领导者',
    ],
    [
      '3',
      'no verdict: not complete, no property had a case, or a step of the story never happened',
      '没有结论：不完整，没有性质得到检验，或故事的某个步骤从未发生',
    ],
  ],
} as const satisfies Declaration;
