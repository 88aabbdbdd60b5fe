/** All commands, in the order of the help page. An action is loaded when its command is run. */
import { type Command, commandOf } from './arguments/declaration.ts';
import { checkCommand } from './check/declaration.ts';
import { checkHistoryCommand } from './checkHistory/declaration.ts';
import { conformCommand } from './conform/declaration.ts';
import { diagnoseCommand } from './diagnose/declaration.ts';
import { diffCommand } from './diff/declaration.ts';
import { explainCommand } from './explain/declaration.ts';
import { exploreCommand } from './explore/declaration.ts';
import { fuzzCommand } from './fuzz/declaration.ts';
import { listCommand } from './list/declaration.ts';
import { measureCommand } from './measure/declaration.ts';
import { replayCommand } from './replay/declaration.ts';
import { reportCommand } from './report/declaration.ts';
import { runCommand } from './run/declaration.ts';
import { serveCommand } from './serve/declaration.ts';
import { shellCommand } from './shell/declaration.ts';
import { shrinkCommand } from './shrink/declaration.ts';
import { viewCommand } from './view/declaration.ts';
import { workerCommand } from './worker/declaration.ts';

export const commands: readonly Command[] = [
  commandOf(runCommand, async () => (await import('./run/run.ts')).run),
  commandOf(listCommand, async () => (await import('./list/list.ts')).list),
  commandOf(viewCommand, async () => (await import('./view/view.ts')).view),
  commandOf(shellCommand, async () => (await import('./shell/shell.ts')).shell),
  commandOf(diffCommand, async () => (await import('./diff/diff.ts')).diff),
  commandOf(serveCommand, async () => (await import('./serve/serve.ts')).serve),
  commandOf(checkCommand, async () => (await import('./check/check.ts')).check),
  commandOf(
    checkHistoryCommand,
    async () => (await import('./checkHistory/checkHistory.ts')).checkHistoryFile,
  ),
  commandOf(diagnoseCommand, async () => (await import('./diagnose/diagnose.ts')).diagnose),
  commandOf(measureCommand, async () => (await import('./measure/measure.ts')).measure),
  commandOf(fuzzCommand, async () => (await import('./fuzz/fuzz.ts')).fuzz),
  commandOf(explainCommand, async () => (await import('./explain/explain.ts')).explain),
  commandOf(shrinkCommand, async () => (await import('./shrink/shrink.ts')).shrink),
  commandOf(replayCommand, async () => (await import('./replay/replay.ts')).replay),
  commandOf(exploreCommand, async () => (await import('./explore/explore.ts')).explore),
  commandOf(reportCommand, async () => (await import('./report/report.ts')).report),
  commandOf(workerCommand, async () => (await import('./worker/worker.ts')).worker),
  commandOf(conformCommand, async () => (await import('./conform/conform.ts')).conform),
];
