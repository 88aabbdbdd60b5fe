/** Why a client outside loses its connection or gets no session, where it cannot tell by itself. */
import type { Configuration } from '../../model/configuration/configuration.ts';
import type { ZabObservation } from '../../model/index.ts';
import { replyBytes } from '../../model/znodes/requests/frameBytes.ts';
import type { Excess, ReadOnlyRefusal } from '../../model/server/sessions/observation.ts';
import type { SeenObservation } from '../../sim/index.ts';

export type RefusalNews =
  | ({ readonly kind: 'limit'; readonly server: number } & Omit<Excess, 'peer'>)
  | { readonly kind: 'readOnlyRefused'; readonly server: number; readonly reason: ReadOnlyRefusal }
  /** A server exits at its start, because its configuration does not list it. */
  | { readonly kind: 'notAMember'; readonly server: number };

export function refusalIn(
  { kind, process, data }: SeenObservation,
  config: Configuration,
): RefusalNews | null {
  if (kind === 'startRefused' && (data as { readonly reason: string }).reason === 'notAMember')
    return { kind: 'notAMember', server: process };
  if (kind !== 'relayed' && kind !== 'limitExceeded' && kind !== 'readOnlyRefused') return null;
  const row = data as ZabObservation;
  if (row.kind === 'readOnlyRefused') return { kind: row.kind, server: process, reason: row.reason };
  if (row.kind === 'limitExceeded') {
    const { what, peer, size, max } = row;
    return { kind: 'limit', server: what === 'reply' ? (peer ?? 0) : process, what, size, max };
  }
  if (row.kind !== 'relayed' || row.message.type !== 'answer') return null;
  const size = replyBytes(row.message.reply);
  const max = config.process.clientRules.replyBytesMax;
  return size > max ? { kind: 'limit', server: row.server, what: 'reply', size, max } : null;
}
