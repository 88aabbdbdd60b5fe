/** Kill, Start, Write, Cut and Heal in the picture: the interventions for each, and how far the changed run plays. */
import { momentAt } from '../../scenarios/story/intervention/moments.ts';
import type { ProcessId } from '../../sim/index.ts';
import { colourNames } from '../look/palette.ts';
import { sidesOf } from '../trace/clusterState.ts';
import { timeAt } from '../trace/columns.ts';
import type { Happening } from '../trace/happening.ts';
import { leadershipAt } from '../trace/leadership.ts';
import { momentOf } from '../trace/moments.ts';
import type { RunSummary } from '../trace/protocol.ts';
import { leadersIn } from '../trace/leaders.ts';
import type { Motion } from '../trace/motions.ts';
import type { HandAction, Shown } from './lab.ts';
import { valuesWritten, WRITTEN_PATH } from './requests.ts';

/** Time enough to open a session. */
const OPENING_US = 50_000;
/** An action comes this much later: a later Write can open a session before it, and it does not join the motion that has just ended. */
const DELAY_US = OPENING_US + 1_000;

const at = (us: number, words: string): string => `${momentAt(1_000 * Math.ceil(us / 1_000)).at} ${words}`;

/** @param done - The interventions of the run. @returns Those to add; the last is the action itself. */
export function interventionsFor(
  action: HandAction,
  shown: Shown,
  done: readonly string[],
): readonly string[] {
  const laterUs = shown.row.t + DELAY_US;
  switch (action.kind) {
    case 'write':
      return writing(action.server, shown, done);
    case 'heal':
      return [at(laterUs, 'heal all')];
    case 'cut': {
      const sides = sidesOf(shown.state)
        .flatMap((side) =>
          [true, false].map((isIn) => side.filter((id) => action.side.includes(id) === isIn)),
        )
        .filter((side) => side.length > 0);
      return sides.length === sidesOf(shown.state).length
        ? []
        : [at(laterUs, `partition ${sides.join('|')}`)];
    }
    default: {
      const isUp = shown.state.servers.some(({ id, isUp: runs }) => id === action.server && runs);
      return isUp === (action.kind === 'kill') ? [at(laterUs, `${action.kind} ${action.server}`)] : [];
    }
  }
}

/**
 * Each Write has a client of its own. A real client tries again during an election, so it waits until its server will serve. Without a quorum no session
 * can be opened, so that is done before the fault.
 */
function writing(
  id: ProcessId,
  { replay, state, row, i }: Shown,
  done: readonly string[],
): readonly string[] {
  const { cast, overview } = replay.summary;
  const value = colourNames[valuesWritten(done).length % colourNames.length];
  const client = 1 + Math.max(0, ...cast.clientLabels.filter((label) => typeof label === 'number'));
  const write = `write ${id} ${WRITTEN_PATH}=${value} client ${client}`;
  const leader = leadersIn(state).find(
    ({ server, followers, isEstablished }) => isEstablished && (server.id === id || followers.includes(id)),
  );
  const isServing = state.servers.some((one) => one.id === id && one.isServing);
  if (isServing && (cast.isStandalone || leader?.isBacked === true)) return [at(row.t + DELAY_US, write)];
  const next = overview.looks.find((look) => look.server === id && look.isServing && look.row > i);
  if (next !== undefined && (leader === undefined || !isServing))
    return [at(timeAt(replay.columns, next.row) + OPENING_US, write)];
  const open = overview.troubles.filter(({ from, to }) => from <= i && (to === null || to > i));
  const faultUs = Math.max(0, ...open.map(({ from }) => timeAt(replay.columns, from)));
  if (!isServing || faultUs < OPENING_US) return [at(row.t + DELAY_US, write)];
  return [
    at(faultUs - OPENING_US, `open ${id} client ${client}`),
    at(row.t + DELAY_US, `${write} session kept`),
  ];
}

/**
 * @param from - The row of the action.
 * @returns The row at which its outcome can be told. A cut waits at once, so that both sides can be written to. Nothing but a write, which may have to wait,
 * plays on through another fault.
 */
export function outcomeRow(
  action: HandAction,
  from: number,
  motions: readonly Motion[],
  summary: RunSummary,
): number {
  const later = motions.filter(({ to }) => to >= from);
  const has = (isWanted: (part: Happening) => boolean) =>
    later.findIndex(({ parts }) => parts.some(isWanted));
  if (action.kind === 'write') {
    // A proposal is the outcome if it can reach no quorum, or needs none.
    const isOwn = ({ row, zxid, kind, operation, line, node, shares, isBlocked }: Happening): boolean =>
      row >= from &&
      ((summary.proposals.get(zxid ?? 0)?.written?.path === WRITTEN_PATH &&
        (kind === 'commit' || shares?.[0]?.hasQuorum !== true)) ||
        (isBlocked === true && operation?.type === 'set' && operation.path === WRITTEN_PATH) ||
        (line?.id === 'line.clientFails' && node === summary.cast.clients.at(-1)));
    // A leader with a bug may commit it all the same.
    const next = later.slice(has(isOwn)).slice(0, 3);
    const commit = next.find(({ parts }) => parts.some((one) => one.kind === 'commit' && isOwn(one)));
    return (commit ?? next[0])?.to ?? from;
  }
  const hasLed = action.kind === 'kill' && leadershipAt(summary.leaders, from - 1).leader === action.server;
  if (action.kind === 'cut' || (action.kind === 'kill' && !hasLed)) return later[0]?.to ?? from;
  const fault = has(
    ({ row, line }) => row > (later[0]?.to ?? 0) && line !== null && momentOf(line).kind === 'fault',
  );
  // A new leader is the outcome together with the followers that it brings up to date.
  const own = fault < 0 ? later : later.slice(0, fault);
  const settled = own.findLast(({ parts }) =>
    parts.some(
      ({ line }) => hasLed && (line?.id === 'line.leaderEstablished' || line?.id === 'line.learnerReady'),
    ),
  );
  return (settled ?? own.at(-1))?.to ?? from;
}
