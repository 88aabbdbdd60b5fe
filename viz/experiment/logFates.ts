/** What becomes of the logs of the servers that lose a posed election. */
import type { ProcessId } from '../../sim/index.ts';
import type { Member } from '../trace/protocol.ts';

const logFates = ['removes', 'receives', 'keeps'] as const;

function fateOf(loser: Member, winner: Member): (typeof logFates)[number] {
  const [last, winnersLast] = [loser.history.at(-1)?.to, winner.history.at(-1)?.to];
  if (last === winnersLast) return 'keeps';
  const isBehind = last === undefined || winner.history.some(({ from, to }) => from <= last && last <= to);
  return isBehind ? 'receives' : 'removes';
}

/** @returns The losers that run, by the fate of their logs. A fate that no log has is left out. */
export function losersByFate(members: readonly Member[], leader: ProcessId) {
  const winner = members.find(({ id }) => id === leader);
  if (winner === undefined) return [];
  const losers = members.filter((member) => member !== winner && member.start !== 'never');
  return logFates.flatMap((fate) => {
    const servers = losers.filter((loser) => fateOf(loser, winner) === fate).map(({ id }) => id);
    return servers.length === 0 ? [] : [{ fate, servers }];
  });
}
