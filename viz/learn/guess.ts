/** "Guess first": any run as a lesson of one question. */
import type { RunSummary } from '../app/protocol.ts';
import type { LeadingSpan, Overview } from '../trace/overview.ts';
import type { Lesson } from './lesson.ts';

export const GUESS = 'guess';

export const firstLeading = ({ leading }: Overview): LeadingSpan | undefined =>
  leading.find(({ established }) => established !== null);

/** @returns A lesson that asks who will lead. If no server does, the answer of the story says why. */
export function guessLesson({ name, title, answer, cast, overview }: RunSummary): Lesson {
  const first = firstLeading(overview)?.server;
  const choices = cast.servers.map(({ id }) => id);
  const none = { en: 'no server', 'zh-CN': '没有' };
  const both = (text: RunSummary['title']): Lesson['title'] => ({
    en: text?.en ?? '',
    'zh-CN': text?.['zh-CN'] ?? text?.en ?? '',
  });
  return {
    name: GUESS,
    story: name,
    title: { en: 'Guess first', 'zh-CN': '先猜一猜' },
    minutes: 1,
    steps: [
      {
        at: 'start',
        says: both(title),
        next: {
          asks: { en: 'Who will lead first?', 'zh-CN': '谁会最先领导？' },
          choices: [...choices, none],
          right: first === undefined ? choices.length : choices.indexOf(first),
        },
        seen: [],
      },
      { at: first === undefined ? 'end' : { line: 'leaderActive', by: first }, says: both(answer), seen: [] },
    ],
  };
}
