/** Why a server was elected, and what would have changed the result. */
import type { JSX } from 'preact';
import { duration } from '../../../scenarios/text/format.ts';
import type { Lab, OfShown } from '../../state/lab.ts';
import type { LeadingSpan } from '../../trace/overview.ts';
import type { WhatIf } from '../../trace/protocol.ts';
import { type Election, electionOf, isFirstEstablished, winsOf } from './election.ts';
import { RowButton } from './RowButton.tsx';
import { useEffect } from 'preact/hooks';
import type { Replay } from '../../trace/replay.ts';
import { measureOf } from '../../trace/tally.ts';
import type { Words } from '../../words/words.ts';

export interface ElectionProps extends OfShown {
  readonly span: LeadingSpan;
}

export function ElectionDetails({ lab, shown, span }: ElectionProps): JSX.Element | null {
  const { replay } = shown;
  const election = useElection(lab, replay, span.from);
  const { rooms } = lab.words.value;
  if (election === null) return <p class="quiet">{rooms.why.loading}</p>;
  const own = rooms.election;
  const { leader, row, quorumRow, comparisons } = election;
  const isOpenToChange =
    isFirstEstablished(replay, span) && replay.summary.capsule?.fidelity.kind !== 'byMeaning';
  return (
    <>
      <p class="answer">{reasonOf(election, replay, lab.words.value)}</p>
      <div class="momentList">
        {quorumRow === null ? null : (
          <>
            <span class="quiet">{own.firstCounted}</span>
            <RowButton lab={lab} shown={shown} row={quorumRow} />
          </>
        )}
        <span class="quiet">{own.decidedThen}</span>
        <RowButton lab={lab} shown={shown} row={row} />
      </div>
      <h4>{own.comparisons}</h4>
      <ul class="momentList">
        {comparisons.map((comparison) => (
          <li key={comparison.voter}>
            {comparison.row === null ? (
              <span class="nothing">{own.comparedNothing({ server: comparison.voter })}</span>
            ) : (
              <RowButton lab={lab} shown={shown} row={comparison.row} />
            )}
          </li>
        ))}
      </ul>
      {isOpenToChange ? <Alternatives lab={lab} leader={leader} /> : null}
    </>
  );
}

function Alternatives({ lab, leader }: { readonly lab: Lab; readonly leader: number }): JSX.Element {
  const { whatIf, words, act } = lab;
  const own = words.value.rooms.election;
  const answer = whatIf.value;
  if (answer === null)
    return (
      <button type="button" class="strong wonder" onClick={() => act.askWhatIf(leader)}>
        {own.whatIf}
      </button>
    );
  return (
    <div class="alternatives" aria-live="polite" aria-busy={answer === 'asked'}>
      <h4>{own.whatIf}</h4>
      {answer === 'asked' ? <p>{own.whatIfRuns}</p> : <Answer lab={lab} leader={leader} answer={answer} />}
    </div>
  );
}

interface AnswerProps {
  readonly lab: Lab;
  readonly leader: number;
  readonly answer: WhatIf;
}

function Answer({ lab, leader, answer: { starts, withoutWinner, seeds } }: AnswerProps): JSX.Element {
  const { words, act } = lab;
  const own = words.value.rooms.election;
  const changing = starts.filter((outcome) => outcome.leader !== leader);
  const otherwise = seeds.filter((outcome) => outcome.leader !== leader);
  return (
    <>
      {changing.length === 0 ? <p class="quiet">{own.noOtherStart}</p> : null}
      <ul class="momentList">
        {changing.map(({ start: { server, atUs }, leader: other, request }) => (
          <li key={server}>
            <button type="button" onClick={() => act.ask(request)}>
              {own.hadStarted({ server, time: duration(atUs), leader: other })}
            </button>
          </li>
        ))}
        {withoutWinner === null ? null : (
          <li key="without">
            <button type="button" onClick={() => act.ask(withoutWinner.request)}>
              {own.hadNotStarted({ server: leader, leader: withoutWinner.leader })}
            </button>
          </li>
        )}
        {otherwise.map(({ leader: other, request }) => (
          <li key={`seed ${request.seed ?? ''}`}>
            <button type="button" onClick={() => act.ask(request)}>
              {own.withSeed({ seed: request.seed ?? '', leader: other })}
            </button>
          </li>
        ))}
      </ul>
      {seeds.length === 0 ? null : <p>{own.otherSeeds({ seeds: seeds.length, wins: winsOf(seeds) })}</p>}
      <p class="quiet">{own.executed}</p>
    </>
  );
}

/**
 * An election for a component, and why it ended as it did in plain sentences.
 * @param row - Where the leader decided.
 * @returns Null until its rows have come.
 */
function useElection(lab: Lab, replay: Replay, row: number): Election | null {
  void lab.arrivals.value; // Draws again when a window has come.
  const election = electionOf(replay, row);
  const missing = typeof election === 'number' ? election : null;
  useEffect(() => {
    if (missing !== null) lab.act.fetch(missing);
  }, [lab, replay, missing]);
  return typeof election === 'number' ? null : election;
}

function reasonOf({ leader, row, voters }: Election, replay: Replay, words: Words): string {
  const { servers } = replay.store.stateAfter(row);
  const { quorum } = servers.find(({ id }) => id === leader) ?? replay.summary.cast;
  const late = servers
    .filter(({ id, isUp }) => id > leader && !isUp && quorum.voters.includes(id))
    .map(({ id }) => id);
  const measure = measureOf(quorum);
  return words.rooms.election.answer({ leader, voters, late, measure });
}
