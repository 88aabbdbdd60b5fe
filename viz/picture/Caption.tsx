/** What the picture shows, in a sentence or two: what is sent, and once it has arrived, what came of it. */
import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { Terms } from '../parts/Terms.tsx';
import type { Lab } from '../state/lab.ts';
import { verbosity } from '../state/preferences.ts';
import { captionAt } from './caption/captionAt.ts';
import { wordsIn } from './caption/fitted.ts';

interface CaptionProps {
  readonly lab: Lab;
  /** Of the second run of a comparison: it has no ids, and is not announced. */
  readonly isBeside?: boolean;
}

export function Caption({ lab, isBeside = false }: CaptionProps): JSX.Element | null {
  const hasArrived = useComputed(() => lab.flown.value >= 1).value;
  const [shown, motion] = [lab.shown.value, lab.motion.value];
  const { layers } = lab;
  const texts = shown && captionAt(lab, shown, motion);
  const length = motion && texts ? wordsIn([texts.action, texts.outcome, texts.warnings].join(' ')) : 0;
  useLayoutEffect(() => {
    if (!isBeside) lab.wordsShown.value = length;
  }, [lab, length, isBeside]);
  if (shown === null || texts === null) return null;
  const warnings = shown.i >= (motion?.parts[0].row ?? 0) ? texts.warnings : '';
  // A comparison can rest while a timeout runs down. What follows from it has not happened yet.
  const showsWaits = layers.value.has('clocks') || lab.screen.value === 'compare';
  const isWaiting = !hasArrived && showsWaits && motion !== null && motion.wait !== null;
  const hasTraffic = layers.value.has('traffic');
  return (
    // With all traffic, `Announcer` speaks.
    <div
      class="caption"
      tabIndex={0}
      aria-live={hasTraffic || isBeside || verbosity.value.value === 'off' ? 'off' : 'polite'}
    >
      <p id={isBeside ? undefined : 'action'} class={motion === null && !hasTraffic ? 'quiet' : ''}>
        <Terms lab={lab} text={isWaiting ? '' : texts.action} />
      </p>
      <p id={isBeside ? undefined : 'outcome'}>
        <Terms lab={lab} text={hasArrived ? texts.outcome : ''} />
        {warnings === '' ? null : <b class={`bugActs ${texts.role}`}>{warnings}</b>}
      </p>
    </div>
  );
}
