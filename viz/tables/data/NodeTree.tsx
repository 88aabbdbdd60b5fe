/** The znodes as a tree with a column for each server. Only the lines that are seen are asked for and drawn. */
import type { JSX } from 'preact';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { zxidAsPair } from '../../../model/zxid.ts';
import type { OfShown } from '../../state/lab.ts';
import { layout } from '../../state/layout.ts';
import { Badge } from '../../picture/Badge.tsx';
import {
  drawnRows,
  type ListBox,
  placeAfterKey,
  rowsSeen,
  scrollHeightPx,
  scrollToSee,
} from '../events/windowed.ts';
import { lookOf } from '../../trace/serverView.ts';
import type { Inspection } from '../../trace/inspection.ts';
import { NodeRow } from './NodeRow.tsx';
import { treeStep } from './treeStep.ts';

interface NodeTreeProps extends OfShown {
  readonly inspection: Inspection;
  /** Key of the node whose fields are shown. */
  readonly picked: string | null;
  /** Which lines are drawn: from `first` up to and without `end`. */
  readonly see: (first: number, end: number) => void;
  readonly pick: (key: string) => void;
  readonly toggle: (key: string) => void;
}

export function NodeTree(props: NodeTreeProps): JSX.Element {
  const { lab, inspection, picked, pick, toggle } = props;
  const { servers, count, lines, first } = inspection;
  const own = lab.words.value.rooms.data;
  const id = useId();
  const { body, box, active, goTo, onKey, onScroll, topPx } = useTree(props);
  return (
    <div
      class="nodeTree"
      role="treegrid"
      tabIndex={0}
      style={{ '--servers': servers.length }}
      aria-label={own.tree}
      aria-description={own.treeHelp}
      aria-rowcount={count + 1}
      aria-activedescendant={lines[active - first] === undefined ? undefined : `${id}-${active}`}
      onKeyDown={onKey}
    >
      <Head {...props} />
      <div
        role="rowgroup"
        class="nodeBody"
        ref={body}
        style={{ height: `${box.heightPx}px` }}
        onScroll={onScroll}
      >
        <div role="presentation" class="nodeAll" style={{ height: `${scrollHeightPx(box)}px` }}>
          {lines.map((line, index) => (
            <NodeRow
              key={line.key}
              own={own}
              servers={servers}
              line={line}
              id={`${id}-${first + index}`}
              place={first + index}
              topPx={topPx(first + index)}
              isActive={first + index === active}
              isPicked={line.key === picked}
              pick={() => {
                goTo(first + index);
                pick(line.key);
              }}
              toggle={() => toggle(line.key)}
            />
          ))}
        </div>
      </div>
    </div>
  );
}

function Head({ lab, shown, inspection }: NodeTreeProps): JSX.Element {
  const own = lab.words.value.rooms.data;
  return (
    <div role="rowgroup" class="nodeHead">
      <div role="row" class="nodeRow" aria-rowindex={1}>
        <span role="columnheader">{own.node}</span>
        {inspection.servers.map(({ id, isUp, lacks, lastZxid }) => {
          const view = shown.state.servers.find((server) => server.id === id);
          return (
            <span role="columnheader" key={id} class={lacks === null ? '' : 'late'}>
              <span class="who">
                {view === undefined ? null : <Badge look={lookOf(view)} />}
                <span class="unseen">{own.server({ id })}</span>
                <b aria-hidden="true">{id}</b>
              </span>
              <small>{isUp ? zxidAsPair(lastZxid) : own.down}</small>
            </span>
          );
        })}
      </div>
    </div>
  );
}

const ROW_PX = 28;
/** For fingers. */
const ROW_PX_NARROW = 44;
const ROWS_MAX = 12;

interface Tree {
  readonly body: { current: HTMLDivElement | null };
  readonly box: ListBox;
  /** Place of the line that keys act on. */
  readonly active: number;
  readonly goTo: (place: number) => void;
  readonly onKey: (event: KeyboardEvent) => void;
  readonly onScroll: (event: { readonly currentTarget: HTMLElement }) => void;
  readonly topPx: (place: number) => number;
}

function useTree({ inspection, picked, see, pick, toggle }: NodeTreeProps): Tree {
  const { count, lines, first } = inspection;
  const body = useRef<HTMLDivElement>(null);
  const [scrollPx, setScrollPx] = useState(0);
  const [place, setPlace] = useState(0);
  /** A key has led to this place, whose line is not here yet: it is picked once it has come. */
  const wanted = useRef<number | null>(null);
  const rowPx = layout.value === 'narrow' ? ROW_PX_NARROW : ROW_PX;
  const box: ListBox = { count, rowPx, heightPx: Math.min(count, ROWS_MAX) * rowPx };
  const drawn = drawnRows(box, scrollPx);
  useEffect(() => see(drawn.first, drawn.first + 2 * ROWS_MAX), [drawn.first]);
  const index = lines.findIndex(({ key }) => key === picked);
  const active = Math.min(index < 0 ? place : first + index, count - 1);
  const goTo = (to: number): void => {
    const next = Math.max(0, Math.min(count - 1, to));
    setPlace(next);
    const key = lines[next - first]?.key;
    wanted.current = key === undefined ? next : null;
    if (key !== undefined) pick(key);
    const scrolled = body.current === null ? null : scrollToSee(box, body.current.scrollTop, next);
    if (body.current !== null && scrolled !== null) body.current.scrollTop = scrolled;
  };
  useLayoutEffect(() => {
    const arrived = wanted.current === null ? undefined : lines[wanted.current - first]?.key;
    if (arrived === undefined) return;
    wanted.current = null;
    pick(arrived);
  }, [lines]);
  const onKey = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const step = treeStep(event.key, lines, active - first);
    const to = step === null ? placeAfterKey(event.key, active, count, rowsSeen(box)) : null;
    if (step?.type === 'toggle') toggle(step.key);
    else if (step?.type === 'goTo') goTo(first + step.index);
    else if (to !== null) goTo(to);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return {
    body,
    box,
    active,
    goTo,
    onKey,
    onScroll: ({ currentTarget }) => setScrollPx(currentTarget.scrollTop),
    topPx: (to) => drawn.offsetPx + (to - drawn.first) * rowPx,
  };
}
