/** Why did 3 win? The answer is loaded when it is opened. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Lab, Shown } from '../../app/lab.ts';
import { lazy } from '../../app/lazy.tsx';
import type { ElectionProps } from './ElectionDetails.tsx';
import { leadingAt } from '../../trace/leadership.ts';

const Details = lazy<ElectionProps>(() =>
  import('./ElectionDetails.tsx').then((room) => room.ElectionDetails),
);

interface ElectionBlockProps {
  readonly lab: Lab;
  readonly shown: Shown;
}

export function ElectionBlock({ lab, shown }: ElectionBlockProps): JSX.Element | null {
  const span = leadingAt(shown.replay.summary, shown.i);
  const [isOpen, setOpen] = useState(false);
  const isDecision = span?.from === shown.i;
  useEffect(() => {
    // Opens at the decision; only the user closes it.
    if (isDecision) setOpen(true);
  }, [isDecision]);
  if (span === null) return null;
  return (
    <details
      class="block election"
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{lab.words.value.rooms.why.whyDidWin({ leader: span.server })}</summary>
      {isOpen ? <Details lab={lab} shown={shown} span={span} /> : null}
    </details>
  );
}
