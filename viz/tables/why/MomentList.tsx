/** Key moments as buttons that move the cursor. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Line } from '../../../scenarios/run/narration/line.ts';
import { moment } from '../../../scenarios/text/format.ts';
import type { Lab } from '../../state/lab.ts';
import { momentOf } from '../../trace/moments.ts';
import { shownMoments, momentText } from './momentTexts.ts';
import './why.css';

interface MomentButtonProps {
  readonly lab: Lab;
  readonly line: Line;
  readonly isCurrent?: boolean;
}

export function MomentButton({ lab, line, isCurrent = false }: MomentButtonProps): JSX.Element {
  const isFault = ['fault', 'broken'].includes(momentOf(line).kind);
  return (
    <button
      type="button"
      aria-current={isCurrent ? 'step' : undefined}
      onClick={() => lab.act.goTo(line.row)}
    >
      <span class="time">{moment(line.atUs)}</span>
      <span class={isFault ? 'sentence fault' : 'sentence'}>{momentText(line, lab.speech.value)}</span>
    </button>
  );
}

interface MomentListProps {
  readonly lab: Lab;
  /** Ascending. */
  readonly lines: readonly Line[];
  /** The cursor. */
  readonly i: number;
  /** What it is a list of, for those who hear it. */
  readonly label: string;
}

/** Of thousands only those around the cursor are there. */
export function MomentList({ lab, lines, i, label }: MomentListProps): JSX.Element {
  const list = useRef<HTMLOListElement>(null);
  const current = lines.findLastIndex(({ row }) => row <= i);
  const { first, end } = shownMoments(lines.length, current);
  useLayoutEffect(() => {
    if (list.current === null) return;
    if (current < 0) list.current.scrollTop = 0;
    else scrollToCurrent(list.current);
  }, [current, lines]);
  const own = lab.words.value.rooms.why;
  const leadingTo = (line: Line | undefined, key: string, text: string): JSX.Element | undefined =>
    line && (
      <li key={key}>
        <button type="button" onClick={() => lab.act.goTo(line.row)}>
          {text}
        </button>
      </li>
    );
  return (
    <ol class="momentList" aria-label={label} ref={list}>
      {leadingTo(lines[first - 1], 'before', own.earlierMoments({ count: first }))}
      {lines.slice(first, end).map((line, index) => (
        <li key={first + index}>
          <MomentButton lab={lab} line={line} isCurrent={first + index === current} />
        </li>
      ))}
      {leadingTo(lines[end], 'behind', own.laterMoments({ count: lines.length - end }))}
    </ol>
  );
}

/** Shows the current items of a list; one step can have several. `scrollIntoView` would move the page as well. */
export function scrollToCurrent(list: HTMLElement): void {
  const current = [...list.querySelectorAll<HTMLElement>('[aria-current]')];
  const [first, last] = [current[0], current.at(-1)];
  if (first === undefined || last === undefined) return;
  const [top, bottom] = [first.offsetTop, last.offsetTop + last.offsetHeight];
  const isSeen = top >= list.scrollTop && bottom <= list.scrollTop + list.clientHeight;
  if (!isSeen) list.scrollTop = top - Math.max(0, list.clientHeight - (bottom - top)) / 2;
  if (followed.has(list)) return;
  followed.add(list);
  // What appears beside the list takes room from it, such as the answer in class.
  new ResizeObserver(() => scrollToCurrent(list)).observe(list);
}

const followed = new WeakSet<HTMLElement>();
