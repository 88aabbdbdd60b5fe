/** Disks that no real ensemble can have together. */
import { epochOf, type Zxid, zxidAsPair } from '../../model/zxid.ts';
import type { LocalText } from '../text/language.ts';
import type { ResolvedScenario } from './resolve/resolved.ts';
import { impossibleText } from './impossibleTexts.ts';

export interface Posed {
  readonly id: number;
  readonly isObserver: boolean;
  readonly epoch: number;
  readonly zxid: Zxid;
}

export const posedOf = ({
  id,
  role,
  disk,
}: ResolvedScenario['run']['ensemble']['servers'][number]): Posed => ({
  id,
  isObserver: role === 'observer',
  epoch: disk?.currentEpoch ?? Math.max(0, epochOf(disk?.zxid ?? 0)),
  zxid: disk?.zxid ?? 0,
});

/** @returns Why they are impossible; null if no reason is known. */
export function impossibleIn(servers: readonly Posed[]): Required<LocalText> | null {
  const voters = servers.filter(({ isObserver }) => !isObserver);
  const half = Math.floor(voters.length / 2);
  // A server enters an epoch only with the history of its leader, and that leader has all that a majority had logged before.
  for (const { id, epoch, zxid } of servers) {
    const older = voters.filter((voter) => voter.epoch < epoch).map((voter) => voter.zxid);
    const ofMajority = older.toSorted((a, b) => b - a)[half] ?? 0;
    if (ofMajority > Math.max(0, zxid))
      return impossibleText('lacksLogged', { id, epoch, zxid: zxidAsPair(ofMajority) });
  }
  // Empty disks may have been replaced.
  const isPossible = (epoch: number): boolean =>
    voters.filter((voter) => voter.epoch >= epoch || voter.epoch === 0).length > half;
  const ahead = servers.find(({ zxid }) => zxid > 0 && !isPossible(epochOf(zxid)));
  if (ahead === undefined) return null;
  const [zxid, epoch] = [zxidAsPair(ahead.zxid), epochOf(ahead.zxid)];
  return impossibleText('ahead', { id: ahead.id, epoch, zxid });
}
