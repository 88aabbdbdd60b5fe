/** Asks the worker about the run that is shown. */
import { useAwaited } from '../parts/useAwaited.ts';
import type { Lab } from '../state/lab.ts';
import type { AnswerTo, Asked } from '../trace/protocol.ts';

/** @returns Null until the answer has come, or if nothing is asked. */
export function useAnswer<Kind extends 'evidence' | 'causes'>(
  lab: Lab,
  kind: Kind,
  asked: Omit<Asked<Kind>, 'digest'> | null,
): AnswerTo<Kind> | null {
  const digest = lab.replay.value?.summary.digest;
  const ask = () =>
    asked === null || digest === undefined ? null : lab.act.query(kind, { ...asked, digest });
  const reply = useAwaited(ask, [digest, JSON.stringify(asked)]);
  return reply !== null && 'answer' in reply ? reply.answer : null;
}
