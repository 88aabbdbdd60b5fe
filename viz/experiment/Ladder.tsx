/** The ladder of the election at the cursor, with the rung that decided lit. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Lab } from '../state/lab.ts';
import { electionLadder, type ElectionLadder } from './election.ts';
import { Terms } from '../parts/Terms.tsx';
import { isCut } from '../trace/networkState.ts';
import { ServerName } from '../parts/ServerName.tsx';
import { markingServers, withServers } from '../words/serverNames.ts';
import './experiment.css';

export function CurrentLadder({ lab }: { readonly lab: Lab }): JSX.Element | null {
  const found = useLadder(lab);
  return found === null ? null : <Ladder lab={lab} {...found} />;
}

export function useLadder(lab: Lab): Election | null {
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
  const ladder = electionLadder(state, summary, isOver ? last.leader : null);
  if (ladder === null || (!isOver && ladder.candidates.length < 2)) return null;
  const absent = state.servers.flatMap(({ id, isObserver, isUp, lives }): readonly Absent[] => {
    if (isObserver || ladder.candidates.includes(id)) return [];
    const isApart = isCut(state.network, id, ladder.best) || isCut(state.network, ladder.best, id);
    return [{ id, why: lives === 0 ? 'notStarted' : !isUp ? 'down' : isApart ? 'cutOff' : 'late' }];
  });
  return { ladder, absent, isOver };
}

const reasons = ['notStarted', 'down', 'cutOff', 'late'] as const;

interface Absent {
  readonly id: number;
  readonly why: (typeof reasons)[number];
}

/** Of more candidates, those are shown that stay in longest. */
const COLUMNS_MAX = 9;

interface Election {
  readonly ladder: ElectionLadder;
  /** Voters that have no part in it. */
  readonly absent: readonly Absent[];
  readonly isOver: boolean;
}

const litIn = ({ ladder, isOver }: Election): ElectionLadder['rungs'] =>
  ladder.rungs.filter(({ standing }) => standing === 'levels' || (isOver && standing === 'decides'));

/** @returns A sentence for each rung on which candidates drop out, so that each loser is named. */
export function reasonsOf(lab: Lab, { best, weightless, rungs }: ElectionLadder): readonly string[] {
  const { settings, election } = lab.words.value.rooms;
  const decides = markingServers(settings.decides);
  return [
    ...(weightless.length === 0 ? [] : [withServers(election.weightless, { servers: weightless })]),
    ...rungs.flatMap(({ name, behind }) =>
      name === 'round' || behind.length === 0 ? [] : decides[name]({ best, behind }),
    ),
  ];
}

export function ladderText(lab: Lab, { ladder, absent, isOver }: Election): string {
  const { candidates, best, moved, rungs } = ladder;
  const own = markingServers(lab.words.value.rooms.settings);
  const inLowerRounds = rungs.find(({ name }) => name === 'round')?.behind ?? [];
  const sentences = [
    ...[true, false].flatMap((hasMoved) => {
      const servers = inLowerRounds.filter((id) => moved.includes(id) === hasMoved);
      return servers.length === 0 ? [] : withServers(own.decides.round, { servers, hasMoved });
    }),
    ...(isOver ? reasonsOf(lab, ladder) : [own.bestSoFar({ best })]),
    ...(isOver ? reasons : []).flatMap((why) => {
      const servers = absent.filter((one) => one.why === why).map(({ id }) => id);
      return servers.length === 0 ? [] : [own.absent({ servers, why })];
    }),
    ...(candidates.length > COLUMNS_MAX ? [own.notShown({ count: candidates.length - COLUMNS_MAX })] : []),
  ];
  return lab.words.value.oneAfterTheOther(sentences);
}

function Ladder({ lab, ...election }: Election & { readonly lab: Lab }): JSX.Element {
  const {
    ladder: { candidates, best, rungs },
    isOver,
  } = election;
  const own = markingServers(lab.words.value.rooms.settings);
  const rungsIn = (at: number): number => rungs.filter(({ cells }) => cells[at]?.standing !== 'out').length;
  const places = candidates
    .map((_, at) => at)
    .toSorted(
      (a, b) =>
        Number(candidates[b] === best) - Number(candidates[a] === best) || rungsIn(b) - rungsIn(a) || b - a,
    )
    .slice(0, COLUMNS_MAX);
  return (
    <div
      class={`electionLadder${places.length > 5 ? ' many' : ''}`}
      data-decided={litIn(election).at(-1)?.name}
    >
      <table>
        <thead>
          <tr>
            <th scope="col">{own.compared}</th>
            {candidates.map((id, at) =>
              !places.includes(at) ? null : (
                <th scope="col" key={id} class={id === best ? 'best' : ''}>
                  <ServerName lab={lab} id={id} />
                </th>
              ),
            )}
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
              {cells.map(({ text, standing: place }, at) =>
                !places.includes(at) ? null : (
                  <td key={candidates[at]} class={place}>
                    {place === 'out' ? (
                      own.out
                    ) : place === 'behind' && name !== 'round' ? (
                      <s>{text}</s>
                    ) : (
                      text
                    )}
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        <Terms lab={lab} text={ladderText(lab, election)} />
      </p>
    </div>
  );
}
