/** The znodes of all servers side by side, the sessions, and the watches. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { zxidAsPair } from '../../../model/zxid.ts';
import type { ProcessId } from '../../../sim/index.ts';
import type { Lab, OfShown } from '../../state/lab.ts';
import { tabPanel } from '../../parts/Panel.tsx';
import type { Inspection, TransactionRange } from '../../trace/inspection.ts';
import { NodeDetails } from './NodeDetails.tsx';
import { NodeTree } from './NodeTree.tsx';
import { Sessions, Watches } from './SessionTables.tsx';
import { picked } from './picked.ts';
import { useInspection } from './useInspection.ts';
import type { Range } from '../../words/data.ts';
import './data.css';

/** It outlasts the panel: another tab and back, and the same znodes are open. */
const open = signal<readonly string[]>(['/']);

export const DataPanel = tabPanel('data', Data, 'seenInLab');

/** Before the height of the list is known. */
const FIRST_LINES = { first: 0, end: 40 };

function Data({ lab, shown }: OfShown): JSX.Element {
  const [range, setRange] = useState(FIRST_LINES);
  const { inspection, isCurrent } = useInspection(lab, {
    digest: shown.replay.summary.digest,
    row: shown.i,
    open: open.value,
    picked: picked.value,
    ...range,
  });
  if (inspection === null)
    return (
      <p class="waiting" aria-busy="true">
        {lab.words.value.computing}
      </p>
    );
  const selection = lab.selection.value;
  const only = inspection.servers.find(({ id }) => selection?.kind === 'process' && selection.id === id);
  const tables = { lab, shown, inspection, only: only?.id ?? null };
  return (
    <div aria-busy={!isCurrent}>
      <Comparison lab={lab} inspection={inspection} />
      <NodeTree
        lab={lab}
        shown={shown}
        inspection={inspection}
        picked={picked.value}
        see={(first, end) => {
          if (first !== range.first || end !== range.end) setRange({ first, end });
        }}
        pick={(key) => {
          picked.value = key;
        }}
        toggle={toggle}
      />
      <NodeDetails lab={lab} shown={shown} inspection={inspection} />
      <Sessions {...tables} />
      <Watches {...tables} />
    </div>
  );
}

function toggle(key: string): void {
  const others = open.value.filter((other) => other !== key);
  open.value = others.length < open.value.length ? others : [...others, key];
}

interface ComparisonProps {
  readonly lab: Lab;
  readonly inspection: Inspection;
}

/** Which servers are behind the newest tree, in words. */
function Comparison({ lab, inspection: { servers } }: ComparisonProps): JSX.Element {
  const own = lab.words.value.rooms.data;
  const running = servers.filter(({ isUp }) => isUp);
  const sentences = running.flatMap(({ id, lacks, hasAlone }) => [
    ...(lacks === null ? [] : [own.lacks({ id, range: rangeText(lacks) })]),
    ...(hasAlone === null ? [] : [own.hasAlone({ id, range: rangeText(hasAlone) })]),
  ]);
  return (
    <div class="comparison">
      {sentences.length === 0 ? (
        <p class="quiet">{agreement(running, own)}</p>
      ) : (
        sentences.map((sentence) => <p key={sentence}>{sentence}</p>)
      )}
    </div>
  );
}

function agreement(
  running: readonly { readonly id: ProcessId }[],
  own: Lab['words']['value']['rooms']['data'],
): string {
  const [first] = running;
  if (first === undefined) return own.noneRuns;
  return running.length === 1 ? own.oneRuns(first) : own.allEqual;
}

const rangeText = ({ count, first, last }: TransactionRange): Range => ({
  count,
  first: zxidAsPair(first),
  last: zxidAsPair(last),
});
