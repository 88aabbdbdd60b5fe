/** Against the belief that a connected client still has what its session had. */
import type { Lesson } from './lesson.ts';

export const masterLesson: Lesson = {
  name: 'master',
  story: 'cut-off-master',
  title: { en: 'A master that is cut off', 'zh-CN': '被隔离的主节点' },
  minutes: 3,
  steps: [
    {
      at: { line: 'partitioned' },
      says: {
        en: 'alice is master of a job. Her server, 1, is cut off from the others, but still answers her.',
        'zh-CN': 'alice 是一项任务的主节点。她的服务器 1 与其他服务器隔离，但仍回应她。',
      },
      next: {
        asks: { en: 'Does she stay master?', 'zh-CN': '她仍是主节点吗？' },
        choices: [
          { en: 'Yes, while she is connected', 'zh-CN': '是，只要她保持连接' },
          { en: 'No, and she does not know', 'zh-CN': '不是，而她并不知道' },
        ],
        right: 1,
      },
      seen: ['create /master', 'The network is partitioned'],
    },
    {
      at: { line: 'sessionEnded' },
      says: {
        en: 'The leader ended her session, and bob became master. She learns it only now. Until then both gave commands, so workers must refuse those of the older master.',
        'zh-CN':
          '领导者结束了她的会话，bob 成为主节点。她直到现在才得知。在此之前两者都在下命令，因此执行者必须拒绝旧主节点的命令。',
      },
      seen: ["alice's session has expired", 'answers bob: create /master', 'its session has expired'],
    },
  ],
};
