/** Recordings before format 3 have passwords. The digests of their runs depend on them, so they cannot be taken out. */
import type { RelayCommand } from '../../model/index.ts';
import { hasPassword } from '../../scenarios/story/inputs/withoutPasswords.ts';
import type { Context } from '../terminal/context.ts';
import { oneLine } from '../terminal/oneLine.ts';
import type { Scenario } from '../../scenarios/story/authored/scenario.ts';
import { resolveScenario } from '../../scenarios/story/resolve/resolve.ts';

/** For a command that makes a link or a trace of a story. @param path - Of its file, as typed. */
export function warnOfPasswords(story: Scenario, path: string, context: Context): void {
  if (story.recorded === undefined || (story.recording ?? 1) >= 3) return;
  const isWithPassword = (resolveScenario(story).run.inputs ?? []).some(({ fault }) => {
    const { message } = fault.kind === 'command' ? (fault.command as Partial<RelayCommand>) : {};
    return typeof message === 'object' && message.type === 'ask' && hasPassword(message.request);
  });
  if (isWithPassword)
    context.io.stderr.write(`${oneLine(context.text({ id: 'serve.oldPasswords', params: { path } }))}\n`);
}
