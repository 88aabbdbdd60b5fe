/** Words of the timeline as text: English. */
import { count, list } from '../../scenarios/text/format.ts';
import type { TroubleKind } from '../trace/overview.ts';

const until = (to: string | null): string => (to === null ? 'until the end' : `until ${to}`);

export const runTextInEnglish = {
  summary: (p: { leaders: number; outages: number; epochs: number; troubles: number; violations: number }) =>
    `${count(p.leaders, 'election')} won, ${count(p.outages, 'outage')}, ${count(p.epochs, 'epoch')}, ${count(p.troubles, 'fault')}, ${count(p.violations, 'violated property', 'violated properties')}.`,
  leaders: 'Leaders',
  led: (p: {
    server: number;
    epoch: number | null;
    from: string;
    established: string | null;
    to: string | null;
  }) =>
    p.established === null
      ? `Server ${p.server}, elected at ${p.from}, never established, ${until(p.to)}`
      : `Server ${p.server}, elected at ${p.from}, established at ${p.established}${p.epoch === null ? '' : ` in epoch ${p.epoch}`}, ${until(p.to)}`,
  overlap: (p: { servers: readonly number[]; from: string; to: string }) =>
    `${list(p.servers, 'en')} both lead from ${p.from} to ${p.to}`,
  outages: 'Outages',
  outage: (p: { why: string; from: string; to: string | null }) =>
    `No write could succeed from ${p.from} ${until(p.to)}: ${p.why}`,
  epochs: 'Epochs',
  epochFrom: (p: { epoch: number; from: string }) => `Epoch ${p.epoch} from ${p.from}`,
  troubles: 'Faults',
  kinds: {
    down: 'down',
    paused: 'paused',
    cut: 'cut',
    slow: 'slow link',
    disk: 'disk',
    held: 'message held',
    clock: 'clock',
  } satisfies Record<TroubleKind, string>,
  trouble: (p: { what: string; servers: readonly number[]; from: string; to: string | null }) =>
    `${p.what}: ${p.servers.join(' → ')}, from ${p.from} ${until(p.to)}`,
  violations: 'Violated properties',
  violation: (p: { at: string }) => `At ${p.at}`,
  more: (p: { count: number }) => `… and ${p.count} more`,
  signs: 'Legend',
  ofClients: {
    request: 'a request',
    disconnected: 'a client loses its connection',
    expired: 'a session expires',
    watch: 'a watch fires',
  },
  tracks:
    'The bar of a server is high while it leads, half as high while it follows, and thin while it looks for a leader. The bar of a session is thin while its client is disconnected. A jagged gap is compressed time.',
  signOf: {
    leading: 'leads, established',
    overlap: 'two leaders at once',
    broken: 'violated property',
    outage: 'outage: no write could succeed',
  },
};
