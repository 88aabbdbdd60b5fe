/** "Guess first" and "Ask the class": any run as a lesson of one question. It shows the disks and start times, and hides the result. */
import type { Language } from '../../scenarios/text/language.ts';
import type { Member, RunSummary } from '../trace/protocol.ts';
import { type Choice, type Lesson, right, wrong } from './lesson.ts';
import { english } from './guessWords.ts';
import { chinese } from './zh-CN/guessWords.ts';

/** Earlier releases set homework as a guess. */
export const isGuess = (name: string): boolean => name === 'guess' || name === 'homework';

export function guessLesson(
  name: string,
  { name: story, members, overview }: RunSummary,
  language: Language,
): Lesson {
  const words = language === 'en' ? english : chinese;
  const first = overview.leading.find(({ established }) => established !== null)?.server;
  const winner = members.find(({ id }) => id === first);
  const layers = [
    'votes',
    'epochs',
    ...(members.some(({ round }) => round > 1) ? (['rounds'] as const) : []),
  ] as const;
  const none =
    winner === undefined ? right(words.noServer, words.noQuorum) : wrong(words.noServer, words.enoughVoters);
  const steps: Lesson['parts'][number]['steps'] = [
    {
      at: 'start',
      // The table has the values. The picture has no room for those of many servers.
      layers: [],
      hasValues: true,
      headline: words.headline,
      says: '',
      scene: [],
      asks: words.asks,
      choices: [...members.map((member) => choiceOf(member, winner, words)), none],
    },
    {
      at: winner === undefined ? 'end' : { line: 'leaderEstablished', by: winner.id },
      hasLadder: true,
      headline: winner === undefined ? words.noLeader : words.leads(winner.id),
      says: winner === undefined ? words.needsQuorum : '',
      scene: [],
    },
  ];
  return {
    name,
    title: words.title,
    about: words.title,
    minutes: 1,
    parts: [{ name, story, layers, steps }],
  };
}

function choiceOf(
  { id, isObserver, start, epoch, zxid }: Member,
  winner: Member | undefined,
  words: typeof english,
): Choice {
  if (id === winner?.id) return right(id, words.best(id));
  if (isObserver) return wrong(id, words.observer(id));
  if (start === 'never') return wrong(id, words.staysDown(id));
  if (winner === undefined) return wrong(id, words.tooFewVotes(id));
  if (epoch < winner.epoch) return wrong(id, words.earlierEpoch(id, winner.id));
  if (epoch === winner.epoch && zxid < winner.zxid) return wrong(id, words.olderZxid(id, winner.id));
  if (epoch === winner.epoch && zxid === winner.zxid && id < winner.id)
    return wrong(id, words.smallerId(id, winner.id));
  return wrong(id, words.tooLate(id));
}
