/** The causes of a failure. They are its steps: Next goes from one to the next. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { moment } from '../../scenarios/text/format.ts';
import type { OfLab } from '../state/lab.ts';
import { endOfMotion, SIGNS } from '../state/motionsShown.ts';
import { scrollToCurrent } from '../tables/why/MomentList.tsx';

export function CauseList({ lab }: OfLab): JSX.Element | null {
  const { museum: own, captions } = lab.words.value.rooms;
  const hasBreach = lab.replay.value?.summary.breach !== null;
  const causes = lab.causes.value;
  const ends = (causes ?? []).map((cause) => endOfMotion(lab.motions.value, cause));
  const reached = ends.findLast((end) => end <= (lab.motion.value?.to ?? lab.shown.value?.i ?? 0));
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    if (list.current !== null) scrollToCurrent(list.current);
  }, [reached]);
  if (causes === null) return hasBreach ? <p aria-busy="true">{lab.words.value.computing}</p> : null;
  return (
    <ol class="momentList causeList" aria-label={own.causes} ref={list}>
      {causes.map(({ kind, atUs, text }, at) => (
        <li key={at}>
          <button
            type="button"
            aria-current={ends[at] === reached ? 'step' : undefined}
            onClick={() => lab.act.goTo(ends[at] ?? 0)}
          >
            <span data-cause={kind} aria-hidden="true">
              {SIGNS[kind]}
            </span>
            <span class="time">{moment(atUs)}</span>
            <span class={kind}>
              {own.kinds[kind] && <b>{own.kinds[kind]}</b>} {captions.spelledOut(text)}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
