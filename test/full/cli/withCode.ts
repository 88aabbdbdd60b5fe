/** For tests whose commands run programs and invariants. */
import { type Answer, answerOf, builtProgram, type Terminal } from '../../cli/host.ts';
import { zablab as ofModules } from '../../cli/terminal.ts';

/** Each command starts a new thread for the code of the user, and that loads the bundle much faster than the modules. */
export const bundled = async (argv: readonly string[], terminal?: Terminal): Promise<Answer> =>
  await answerOf(await builtProgram(), argv, terminal);

/** Runs `zablab` in this process: the bundle if the command names a module, and otherwise the code that other tests have warmed up. */
export const zablab = (argv: readonly string[], terminal?: Terminal): Promise<Answer> =>
  (argv.some((word) => /\.[cm]?[jt]s$/.test(word)) ? bundled : ofModules)(argv, terminal);
