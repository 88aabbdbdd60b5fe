/** The ladder of the election at the cursor, with the rung that decided lit. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Lab } from '../app/lab.ts';
import { electionLadder, type ElectionLadder } from './election.ts';
import './experiment.css';

export function CurrentLadder({ lab }: { readonly lab: Lab }): JSX.Element | null {
  void lab.arrivals.value; // Draws again when a window has come.
  const shown = lab.shown.value;
  const last = shown?.state.lastElection ?? null;
  const isOver =
    last !== null &&
    shown?.state.servers.some(({ id, state }) => id === last.leader && state === 'LEADING') === true;
  const isHere = !isOver || shown.replay.store.has(last.row);
  useEffect(() => {
    if (!isHere) lab.act.fetch(last.row);
  }, [isHere, last]);
  if (shown === null || !isHere) return null;
  const { store, summary } = shown.replay;
  const state = isOver ? store.stateAfter(last.row) : shown.state;
  const ladder = electionLadder(state, summary.cast.config, isOver ? last.leader : null);
  if (ladder === null || (!isOver && ladder.candidates.length < 2)) return null;
  const absent = summary.cast.servers
    .filter(({ id, isObserver }) => !isObserver && !ladder.candidates.includes(id))
    .map(({ id }) => id);
  return <Ladder lab={lab} ladder={ladder} absent={absent} isOver={isOver} />;
}

interface LadderProps {
  readonly lab: Lab;
  readonly ladder: ElectionLadder;
  /** Voters that have no part in it. */
  readonly absent: readonly number[];
  readonly isOver: boolean;
}

function Ladder({ lab, ladder: { candidates, best, rungs }, absent, isOver }: LadderProps): JSX.Element {
  const own = lab.words.value.rooms.settings;
  const lit = rungs.filter(({ standing }) => standing === 'levels' || (isOver && standing === 'decides'));
  const sentences = [
    ...lit.map(({ name, behind }) => own.decides[name]({ best, behind })),
    ...(isOver ? [] : [own.bestSoFar({ best })]),
    ...(isOver && absent.length > 0 ? [own.absent({ servers: absent })] : []),
  ];
  return (
    <div class={`electionLadder${candidates.length > 6 ? ' many' : ''}`} data-decided={lit.at(-1)?.name}>
      <table>
        <thead>
          <tr>
            <th scope="col">{own.compared}</th>
            {candidates.map((id) => (
              <th scope="col" key={id} class={id === best ? 'best' : ''}>
                {id}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rungs.map(({ name, standing, cells }) => (
            <tr key={name} class={standing === 'decides' && !isOver ? 'narrows' : standing}>
              <th scope="row">
                {own.rungs[name]}
                {standing === 'decides' && isOver ? <span> ◀ {own.deciding}</span> : null}
                {standing === 'levels' ? <span> ◀ {own.levelling}</span> : null}
              </th>
              {cells.map(({ text, standing: place }, at) => (
                <td key={candidates[at]} class={place}>
                  {place === 'behind' ? <s>{text}</s> : text}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>{lab.words.value.oneAfterTheOther(sentences)}</p>
    </div>
  );
}
