/** The state of the election, and what decided the last comparison of votes. */
import type { JSX } from 'preact';
import type { Lab, OfShown } from '../../state/lab.ts';
import { tabPanel } from '../../parts/Panel.tsx';
import { type Standing, type VoteRow, votesView } from './votesView.ts';
import { VoteTable } from './VoteTable.tsx';
import './votes.css';
import { useState } from 'preact/hooks';
import { lazy } from '../../parts/lazy.tsx';
import type { OutsideProps } from './OutsideTable.tsx';

export const VotesPanel = tabPanel('votes', Votes, 'seenInLab');

function Votes({ lab, shown }: OfShown): JSX.Element {
  const { replay, state, i } = shown;
  const { cast } = replay.summary;
  const selection = lab.selection.value;
  const isServer = selection?.kind === 'process' && cast.servers.some(({ id }) => id === selection.id);
  const selected = isServer ? selection.id : null;
  const { rows, standing, comparison } = votesView(state, selected);
  return (
    <>
      <StandingTold lab={lab} standing={standing} i={i} />
      <VoteTable lab={lab} rows={rows} selected={selected} />
      {comparison === null ? null : (
        <p class="standing lastCompared">
          {lab.speech.value.tell({ id: 'line.voteCompared', params: comparison })}{' '}
          <button type="button" onClick={() => lab.act.goTo(comparison.row)}>
            {lab.words.value.rooms.votes.toComparison}
          </button>
        </p>
      )}
      <OutsideBlock lab={lab} rows={rows} />
    </>
  );
}

function StandingTold({
  lab,
  standing,
  i,
}: {
  readonly lab: Lab;
  readonly standing: Standing;
  readonly i: number;
}): JSX.Element {
  const words = lab.words.value.rooms.votes;
  switch (standing.kind) {
    case 'looking':
      return <p class="standing">{words.looking(standing)}</p>;
    case 'nothing':
      return <p class="standing">{words.nothing}</p>;
    case 'decided': {
      const { row, leader, voters, round } = standing.election;
      const isHere = row === i;
      return (
        <div class="standing">
          <p>{words.elected({ leader, voters, round, isHere })}</p>
          {isHere ? null : (
            <button type="button" onClick={() => lab.act.goTo(row)}>
              {words.toElection}
            </button>
          )}
        </div>
      );
    }
  }
}

const Table = lazy<OutsideProps>(() => import('./OutsideTable.tsx').then((room) => room.OutsideTable));

/** Votes of servers that already have a leader. A server that joins late finds its leader by them. */
function OutsideBlock({ lab, rows }: { readonly lab: Lab; readonly rows: readonly VoteRow[] }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const votes = rows.flatMap(({ id, outside }) => outside.map((vote) => ({ id, ...vote })));
  const summary = lab.words.value.rooms.votes.outside({ count: votes.length });
  return (
    <details class="outside" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen ? <Table lab={lab} label={summary} votes={votes} /> : null}
    </details>
  );
}
