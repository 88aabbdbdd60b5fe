/** Why an election takes 200 ms longer than it must. */
import type { Lesson } from './lesson.ts';

export const lateLesson: Lesson = {
  name: 'late',
  story: 'late-better-id',
  title: { en: 'A vote that comes late', 'zh-CN': '来迟的选票' },
  minutes: 2,
  steps: [
    {
      at: { line: 'waiting', by: 3 },
      says: {
        en: '1, 2 and 3 are running and all vote for 3: a quorum. They do not decide yet. They wait 200 ms for a better vote.',
        'zh-CN':
          '1、2、3 在运行，都投票给 3：已是法定人数。但它们还不决定，而是再等 200 毫秒，看有没有更好的选票。',
      },
      next: {
        asks: { en: '4 starts 180 ms later. Who will lead?', 'zh-CN': '180 毫秒后 4 启动。谁会领导？' },
        choices: [3, 4],
        right: 1,
      },
      seen: ['1, 2 and 3 (3 of 5, a quorum); it waits 200ms for a better vote'],
    },
    {
      at: { line: 'leaderActive', by: 4 },
      says: {
        en: '4 has the larger number and came in time, so all change their votes. After the 200 ms it would have followed 3. The wait is for servers that start together.',
        'zh-CN':
          '4 的编号更大，而且来得及时，所以大家都改投 4。如果晚于这 200 毫秒，它就会跟随 3。这段等待是为同时启动的服务器准备的。',
      },
      seen: ['3 stops waiting: ', '4 leads epoch 1'],
    },
  ],
};
