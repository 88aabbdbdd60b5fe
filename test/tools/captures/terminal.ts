import { compareCaptures } from '../../../tools/captures/command.ts';
import { type Answer, answerOf, type Terminal } from '../../cli/host.ts';

/** Types `npm run captures --` and these arguments, in this process. */
export const captures = (argv: readonly string[], terminal: Terminal = {}): Promise<Answer> =>
  answerOf((words, io) => Promise.resolve(compareCaptures(words, io)), argv, terminal);
