/** Asks the worker for what the panel shows, one question at a time: while it answers, only the newest question is kept. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Lab } from '../../state/lab.ts';
import type { Inspection, InspectionAsked } from '../../trace/inspection.ts';

interface Asking {
  isWaiting: boolean;
  /** Asked for while the worker was busy with another question. */
  next: InspectionAsked | null;
  isGone: boolean;
}

/** @returns The last answer, and whether it is the one to what is asked now. */
export function useInspection(
  { act }: Pick<Lab, 'act'>,
  asked: InspectionAsked,
): { readonly inspection: Inspection | null; readonly isCurrent: boolean } {
  const [answer, setAnswer] = useState<{ inspection: Inspection; key: string } | null>(null);
  const asking = useRef<Asking>({ isWaiting: false, next: null, isGone: false }).current;
  const key = JSON.stringify(asked);
  useEffect(() => {
    const ask = async (question: InspectionAsked): Promise<void> => {
      asking.isWaiting = true;
      const reply = await act.query('inspected', question);
      asking.isWaiting = false;
      if (asking.isGone) return;
      if ('answer' in reply && reply.answer !== null)
        setAnswer({ inspection: reply.answer, key: JSON.stringify(question) });
      const { next } = asking;
      asking.next = null;
      if (next !== null) void ask(next);
    };
    if (asking.isWaiting) asking.next = asked;
    else void ask(asked);
  }, [act, key]);
  useEffect(
    () => () => {
      asking.isGone = true;
    },
    [asking],
  );
  return { inspection: answer?.inspection ?? null, isCurrent: answer?.key === key };
}
