/** Elections to pose as questions. A student's case depends on the names of the homework and the student alone, so a link can be marked anywhere. */
import { deriveStream, drawBelow } from '../../sim/index.ts';
import { DEFAULT_RELEASE } from '../../model/release.ts';
import type { Simulated } from '../text/simulated.ts';
import { type HandIn, type Rung, rungs } from './link/handIn.ts';

type Settings = Readonly<Record<string, string>>;

/** What the stories of homework and exercises simulate. */
export const TAUGHT: Simulated = { releases: [DEFAULT_RELEASE], bugs: 'fixed', variants: [] };

const SERVERS = [1, 2, 3, 4, 5];

/** Draws an election of five servers in which a chosen rung matters. @param random - Gives numbers from 0 to 1. @returns Settings, as in `--set`. */
export function randomExample(rung: Rung | 'round', random: () => number): Settings {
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
  const factsOf = (id: number): Settings => {
    const zxid = (ahead: number): Settings => ({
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

export interface Case {
  /** For the story `all-at-once`. */
  readonly settings: Settings;
  readonly servers: readonly {
    readonly id: number;
    readonly isRunning: boolean;
    readonly epoch: number;
    /** Its epoch and its counter. */
    readonly zxid: readonly [number, number];
  }[];
}

/** Case, spaces and the width of letters do not make another student. */
export const studentKey = (student: string): string =>
  student.normalize('NFKC').trim().replaceAll(/\s+/g, ' ').toLowerCase();

/** Links that were handed in are marked by later releases, so the draws must stay as they are. */
export function caseOf({ homework, student }: Pick<HandIn, 'homework' | 'student'>): Case {
  const stream = deriveStream(homework, studentKey(student), {});
  const rung = rungs[drawBelow(stream, rungs.length)] ?? 'sid';
  const settings = randomExample(rung, () => drawBelow(stream, 1_024) / 1_024);
  const servers = SERVERS.map((id) => {
    const [epoch = 0, counter = 0] = (settings[`zxid.${id}`] ?? '').split('.').map(Number);
    return {
      id,
      isRunning: settings[`start.${id}`] !== 'never',
      epoch: Number(settings[`epoch.${id}`] ?? epoch),
      zxid: [epoch, counter] as const,
    };
  });
  return { settings, servers };
}

/** All start together, so the best vote wins. @returns That server, and what sets it apart from the next best. */
export function answerTo({ servers }: Case): { readonly leader: number; readonly rung: Rung } {
  const [best, next] = servers
    .filter(({ isRunning }) => isRunning)
    .toSorted((a, b) => b.epoch - a.epoch || b.zxid[0] - a.zxid[0] || b.zxid[1] - a.zxid[1] || b.id - a.id);
  const rung =
    best?.epoch === next?.epoch ? (best?.zxid.join() === next?.zxid.join() ? 'sid' : 'zxid') : 'peerEpoch';
  return { leader: best?.id ?? 0, rung };
}
