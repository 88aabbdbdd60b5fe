/** One znode: its name, and what each server has in its place. */
import type { JSX } from 'preact';
import { dataText } from './dataText.ts';
import type { InspectedServer, NodeCell, NodeLine } from '../../trace/inspection.ts';
import type { DataWords } from '../../words/data.ts';

interface NodeRowProps {
  readonly own: DataWords;
  readonly servers: readonly InspectedServer[];
  readonly line: NodeLine;
  readonly id: string;
  readonly place: number;
  readonly topPx: number;
  readonly isActive: boolean;
  readonly isPicked: boolean;
  readonly pick: () => void;
  readonly toggle: () => void;
}

export function NodeRow(props: NodeRowProps): JSX.Element {
  const { own, servers, line, id, place, topPx, isActive, isPicked, pick, toggle } = props;
  const { name, level, children, isOpen, lifetime, cells, differsBelow } = line;
  const classes = ['nodeRow', isActive && 'active'].filter(Boolean).join(' ');
  return (
    <div
      role="row"
      id={id}
      class={classes}
      aria-rowindex={place + 2}
      aria-level={level}
      aria-expanded={children === 0 ? undefined : isOpen}
      aria-selected={isPicked}
      style={{ top: `${topPx}px`, '--level': level - 1 }}
      onClick={pick}
    >
      <span role="rowheader" class="name" title={name}>
        {children === 0 ? (
          <i class="leaf" aria-hidden="true" />
        ) : (
          // For the pointer: the keyboard and screen readers open the row itself.
          <i
            class={isOpen ? 'twisty open' : 'twisty'}
            aria-hidden="true"
            title={isOpen ? own.close({ name }) : own.open({ name })}
            onClick={(event) => {
              event.stopPropagation();
              toggle();
            }}
          />
        )}
        <span class="text">{name}</span>
        {lifetime === 'persistent' ? null : <small class="tag">{own.tags[lifetime]}</small>}
        {isOpen || differsBelow.length === 0 ? null : (
          <small class="tag below" title={own.differsBelow({ servers: differsBelow })}>
            {own.differsBelowSign}
          </small>
        )}
      </span>
      {servers.map((server, index) => (
        <Cell key={server.id} own={own} server={server} cell={cells[index] ?? null} cells={cells} />
      ))}
    </div>
  );
}

interface CellProps {
  readonly own: DataWords;
  readonly server: InspectedServer;
  readonly cell: NodeCell | null;
  readonly cells: readonly (NodeCell | null)[];
}

function Cell({ own, server, cell, cells }: CellProps): JSX.Element {
  if (!server.isUp) return <span role="gridcell" class="cell" />;
  // The newest tree is that of a server which runs, so one that agrees with it shows what it has.
  const isMissing = cell === null && cells.some((other) => other?.isDifferent === false);
  const isDifferent = isMissing || cell?.isDifferent === true;
  const data = cell?.data ?? '';
  const text = cell === null ? own.notHere : data === '' ? own.noDataHere : dataText(data);
  const sign = cell === null ? '–' : data === '' ? '·' : text;
  return (
    <span
      role="gridcell"
      class={isDifferent ? 'cell different' : 'cell'}
      title={isDifferent ? `${text} (${own.isDifferent})` : text}
    >
      <span class={data === '' ? 'quiet' : ''} aria-hidden={data === '' ? 'true' : undefined}>
        {sign}
      </span>
      {data === '' ? <span class="unseen">{text}</span> : null}
      {isDifferent ? <span class="unseen">, {own.isDifferent}</span> : null}
    </span>
  );
}
