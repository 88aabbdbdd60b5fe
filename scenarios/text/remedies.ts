/** What would have shortened an outage: English. */
import { duration } from './format.ts';

/** What a change does to the time that clients had to wait. */
export interface Effect {
  readonly beforeUs: number;
  readonly afterUs: number;
  /** Servers that had a leader and did not serve; empty if writes were unavailable. */
  readonly late: readonly number[];
}

export interface RemedySetting extends Effect {
  /** As `zoo.cfg` has it. */
  readonly key: string;
  readonly value: number | string;
  readonly better: number | string;
  /** Its value in milliseconds, if it counts ticks. */
  readonly valueMs: number | null;
  readonly betterMs: number | null;
}

/** Tenths of a second are enough here. */
export const roughly = (us: number): string => duration(Math.round(us / 100_000) * 100_000);

/** `13 (26s)`. */
const amount = (value: number | string, ms: number | null): string =>
  `${value}${ms === null ? '' : ` (${duration(ms * 1_000)})`}`;

const waited = ({ beforeUs, afterUs, late }: Effect): string =>
  late.length === 0
    ? `writes are unavailable for ${roughly(afterUs)} instead of ${roughly(beforeUs)}`
    : `${late.length === 1 ? `server ${late.join('')} waits` : `servers ${late.join(', ')} wait`} ${roughly(afterUs)} instead of ${roughly(beforeUs)}`;

export const remediesInEnglish = {
  'remedy.setting': (p: RemedySetting) =>
    typeof p.value === 'number' && p.value < 0
      ? `Set ${p.key}, which is off, to ${amount(p.better, p.betterMs)}: ${waited(p)}`
      : `Change ${p.key} from ${amount(p.value, p.valueMs)} to ${amount(p.better, p.betterMs)}: ${waited(p)}`,
  'remedy.restarts': (p: Effect & { readonly everyUs: number; readonly betterUs: number }) =>
    `Wait until a restarted server serves before you restart the next one. With ${duration(p.betterUs)} between restarts instead of ${duration(p.everyUs)}, ${waited(p)}`,
  'remedy.server': (p: Effect & { readonly server: number; readonly group: number | null }) =>
    p.group === null
      ? `Add another server, at a third site if you have two: with server ${p.server}, ${waited(p)}`
      : `Add a third group at a third site, so that losing one site leaves a quorum: with server ${p.server} in group ${p.group}, ${waited(p)}`,
  'remedy.release': (p: Effect & { readonly release: string; readonly better: string }) =>
    `Upgrade from ${p.release} to ${p.better}: ${waited(p)}`,
  'remedy.safety': (p: { readonly key: string; readonly better: string }) =>
    p.key === 'db.autocreate'
      ? `Set ${p.key} to ${p.better}: then no data are lost, because servers with an empty database have no vote`
      : `Set ${p.key} to ${p.better}: then no data are lost`,
  'remedy.none': (p: { readonly isQuorumMissing: boolean }): string =>
    p.isQuorumMissing
      ? 'No setting helps: too few servers were running and connected'
      : 'None of the settings that were tried helps',
  'remedy.droppedPackets': (p: Effect) =>
    `In format 1 a healed link delivers at once. If packets were dropped, TCP resends them later, and ${waited(p)}: --set partitions=drop`,
  'remedy.notNeeded': (): string => 'None needed',
  'remedy.tooLong': (): string => 'Search for a fix skipped: this run has too many events',
};
