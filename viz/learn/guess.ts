/** "Guess first" and "Ask the class": any run as a lesson of one question. It shows the disks and start times, and hides the result. */
import type { Member, RunSummary } from '../app/protocol.ts';
import { both, type Choice, type Lesson, NO_SERVER, right, wrong } from './lesson.ts';

export const GUESS = 'guess';

export function guessLesson({ name, members, overview }: RunSummary): Lesson {
  const first = overview.leading.find(({ established }) => established !== null)?.server;
  const winner = members.find(({ id }) => id === first);
  const layers = [
    'votes',
    'epochs',
    ...(members.some(({ round }) => round > 1) ? (['rounds'] as const) : []),
  ] as const;
  const none =
    winner === undefined
      ? right(NO_SERVER, 'No quorum comes together.', '凑不齐法定人数。')
      : wrong(NO_SERVER, 'Enough voters run to make a quorum.', '运行的投票者足以构成法定人数。');
  const title = both('Guess first', '先猜一猜');
  const steps: Lesson['parts'][number]['steps'] = [
    {
      at: 'start',
      layers: [...layers, 'starts'],
      headline: both('Who will lead?', '谁会成为 Leader？'),
      says: both(
        'Beside each server are the epoch and the last zxid on its disk, and when it starts.',
        '每台服务器旁边是它磁盘上的纪元（epoch）和最后的 zxid，以及它的启动时刻。',
      ),
      scene: [],
      next: {
        asks: both('Which server leads first?', '哪台服务器最先成为 Leader？'),
        choices: [...members.map((member) => choiceOf(member, winner)), none],
      },
    },
    {
      way: [[both('The servers start, and vote.', '服务器启动，开始投票。')]],
      at: winner === undefined ? 'end' : { line: 'leaderActive', by: winner.id },
      hasLadder: true,
      headline:
        winner === undefined
          ? both('No server leads', '没有服务器成为 Leader')
          : both(`Server ${winner.id} leads`, `服务器 ${winner.id} 是 Leader`),
      says:
        winner === undefined
          ? both(
              'A leader needs the votes of more than half of all voters.',
              'Leader 需要全体投票者中过半数的选票（半数机制）。',
            )
          : both('', ''),
      scene: [],
    },
  ];
  return {
    name: GUESS,
    title,
    about: title,
    minutes: 1,
    parts: [{ name: GUESS, story: name, layers, steps }],
  };
}

function choiceOf({ id, isObserver, start, epoch, zxid }: Member, winner: Member | undefined): Choice {
  if (id === winner?.id)
    return right(
      id,
      `${id} has the best vote of the first quorum.`,
      `在最先凑齐的法定人数中，${id} 的选票最优。`,
    );
  if (isObserver)
    return wrong(id, `${id} is an observer, and cannot be elected.`, `${id} 是观察者，不能当选。`);
  if (start === 'never') return wrong(id, `${id} stays down.`, `${id} 没有启动。`);
  if (winner === undefined) return wrong(id, `${id} gets too few votes.`, `${id} 得到的票数不够。`);
  if (epoch < winner.epoch)
    return wrong(id, `${id} has an earlier epoch than ${winner.id}.`, `${id} 的纪元比 ${winner.id} 的旧。`);
  if (epoch === winner.epoch && zxid < winner.zxid)
    return wrong(id, `${id} has an older zxid than ${winner.id}.`, `${id} 的 zxid 比 ${winner.id} 的旧。`);
  if (epoch === winner.epoch && zxid === winner.zxid && id < winner.id)
    return wrong(
      id,
      `${id} has the same data as ${winner.id}, and a smaller id.`,
      `${id} 的数据和 ${winner.id} 的相同，但编号较小。`,
    );
  return wrong(
    id,
    `${id} has the better vote, but it did not count in this election.`,
    `${id} 的选票更优，但没有在这次选举中起作用。`,
  );
}
