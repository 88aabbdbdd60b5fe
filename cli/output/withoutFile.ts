/** A user who changes a built-in story asks what happens, and has no file to edit. */
import type { RunResult } from '../../scenarios/run/runResult.ts';
import type { ResolvedScenario } from '../../scenarios/story/resolve/resolved.ts';
import { type Entry, verdictOf, warning } from '../../scenarios/run/account/account.ts';
import { writeIntervention } from '../../scenarios/story/intervention/writeIntervention.ts';

/** @returns The result with advice for a command line. That nothing has used a link is an answer, unless the command is strict. */
export function withoutFile(result: RunResult, { asked }: ResolvedScenario, mode?: 'strict'): RunResult {
  const account = result.account.map((entry): Entry => {
    if (entry.outcome !== 'missed' || entry.isOptional || !('id' in entry.text)) return entry;
    const { id, params } = entry.text;
    if (id === 'account.neverServed') return { ...entry, text: { id, params: { ...params, isTyped: true } } };
    if (id === 'account.allDown') return { ...entry, text: { id: 'account.noneRuns', params: {} } };
    const own = asked?.steps[Number(entry.path?.[1])];
    if (id !== 'account.step' || own === undefined || !('behind' in own)) return entry;
    const { behind: _, ...typed } = own;
    const step = `"${writeIntervention(typed)}"`;
    return params.why === 'noPacket' && mode !== 'strict'
      ? warning(step, { id: 'account.unusedLink', params: { step } })
      : { ...entry, text: { id, params: { ...params, step, isTyped: true } } };
  });
  const verdict = verdictOf(account);
  return { ...result, account, verdict, isOk: verdict === 'passed' };
}
