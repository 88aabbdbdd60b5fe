/** Draws an election of five servers in which a chosen rung matters. */
import type { RungName } from './election.ts';

const SERVERS = [1, 2, 3, 4, 5];

/** @param random - Gives numbers from 0 to 1. @returns Settings, as in `--set`. */
export function randomExample(rung: RungName, random: () => number): Readonly<Record<string, string>> {
  const upTo = (count: number): number => Math.floor(random() * count);
  const shuffled = SERVERS.map((id) => ({ id, place: random() }))
    .toSorted((a, b) => a.place - b.place)
    .map(({ id }) => id);
  const running = shuffled.slice(upTo(3));
  const largest = Math.max(...running);
  const others = running.filter((id) => id !== largest);
  // The largest id loses, unless the ids are to decide.
  const [winner = largest, rival = largest] = rung === 'sid' ? others : [others[0], largest];
  const [epoch, counter] = [1 + upTo(4), 4 + upTo(5)];
  const factsOf = (id: number): Readonly<Record<string, string>> => {
    const zxid = (ahead: number): Readonly<Record<string, string>> => ({
      zxid: `${epoch}.${counter + ahead}`,
    });
    if (rung === 'peerEpoch')
      return id === winner ? { ...zxid(0), epoch: String(epoch + 1) } : zxid(id === rival ? 1 : 0);
    if (rung === 'sid') return zxid(id === winner || id === rival ? 0 : -upTo(3));
    const own = zxid(id === winner ? 0 : -1 - upTo(2));
    return rung === 'round' ? { ...own, round: String(id === rival ? 6 + upTo(3) : 1 + upTo(4)) } : own;
  };
  return Object.fromEntries(
    SERVERS.flatMap((id) => {
      const facts = { ...factsOf(id), ...(running.includes(id) ? {} : { start: 'never' }) };
      return Object.entries(facts).map(([fact, value]) => [`${fact}.${id}`, value]);
    }),
  );
}
