/** All commands, in the order of the help page. An action is loaded when its command is run. */
import { type Command, commandOf } from './arguments/declaration.ts';
import { checkCommand } from './commands/check/declaration.ts';
import { checkHistoryCommand } from './commands/checkHistory/declaration.ts';
import { conformCommand } from './commands/conform/declaration.ts';
import { diagnoseCommand } from './commands/diagnose/declaration.ts';
import { diffCommand } from './commands/diff/declaration.ts';
import { explainCommand } from './commands/explain/declaration.ts';
import { exploreCommand } from './commands/explore/declaration.ts';
import { fuzzCommand } from './commands/fuzz/declaration.ts';
import { listCommand } from './commands/list/declaration.ts';
import { measureCommand } from './commands/measure/declaration.ts';
import { replayCommand } from './commands/replay/declaration.ts';
import { reportCommand } from './commands/report/declaration.ts';
import { runCommand } from './commands/run/declaration.ts';
import { serveCommand } from './commands/serve/declaration.ts';
import { shellCommand } from './commands/shell/declaration.ts';
import { shrinkCommand } from './commands/shrink/declaration.ts';
import { viewCommand } from './commands/view/declaration.ts';
import { workerCommand } from './commands/worker/declaration.ts';

export const commands: readonly Command[] = [
  commandOf(runCommand, async () => (await import('./commands/run.ts')).run),
  commandOf(diagnoseCommand, async () => (await import('./commands/diagnose.ts')).diagnose),
  commandOf(measureCommand, async () => (await import('./commands/measure.ts')).measure),
  commandOf(viewCommand, async () => (await import('./commands/view.ts')).view),
  commandOf(serveCommand, async () => (await import('./commands/serve.ts')).serve),
  commandOf(shellCommand, async () => (await import('./commands/shell.ts')).shell),
  commandOf(checkCommand, async () => (await import('./commands/check.ts')).check),
  commandOf(fuzzCommand, async () => (await import('./commands/fuzz.ts')).fuzz),
  commandOf(workerCommand, async () => (await import('./commands/worker.ts')).worker),
  commandOf(reportCommand, async () => (await import('./commands/report.ts')).report),
  commandOf(exploreCommand, async () => (await import('./commands/explore.ts')).explore),
  commandOf(replayCommand, async () => (await import('./commands/replay.ts')).replay),
  commandOf(explainCommand, async () => (await import('./commands/explain.ts')).explain),
  commandOf(shrinkCommand, async () => (await import('./commands/shrink.ts')).shrink),
  commandOf(checkHistoryCommand, async () => (await import('./commands/checkHistory.ts')).checkHistoryFile),
  commandOf(conformCommand, async () => (await import('./commands/conform.ts')).conform),
  commandOf(listCommand, async () => (await import('./commands/list.ts')).list),
  commandOf(diffCommand, async () => (await import('./commands/diff.ts')).diff),
];
