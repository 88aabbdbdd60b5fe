/** Words of the space-time diagram: English. */
import { count, list } from '../../scenarios/text/format.ts';
import type { ConeCounts } from '../trace/cones.ts';
import type { Scale } from '../tables/spaceTime/page.ts';

const events = (amount: number): string => count(amount, 'event');

const counts = (p: ConeCounts): string =>
  `${events(p.before)} happened before it, ${p.after} after, ${p.concurrent} concurrent`;

const who = (p: { kind: 'outside' | 'server' | 'client'; label: string }): string =>
  p.kind === 'outside' ? 'outside' : `${p.kind} ${p.label}`;

export const spaceTimeInEnglish = {
  diagram: 'Space-time diagram: each line is a process, each arrow a message',
  diagramHelp: 'Arrow keys move between events, Enter goes to the event, P pins it',
  outside: 'outside',
  who,
  scale: 'Time scale',
  scales: {
    shortened: 'shortened gaps',
    order: 'order of events',
    real: 'linear',
  } satisfies Record<Scale, string>,
  closer: 'Zoom in',
  wider: 'Zoom out',
  earlier: 'Earlier',
  later: 'Later',
  cones: 'Causality',
  conesHelp: 'Highlight possible causes and effects of an event',
  quiet: 'Pings',
  quietHelp: 'Also show pings and handshakes',
  folded: (p: { count: number }) => `(${count(p.count, 'ping')} hidden)`,
  counts,
  countsOfBreach: (p: ConeCounts) =>
    `${events(p.before)} could have caused the violation. ${p.concurrent} concurrent events could not.`,
  countsInPart: (p: ConeCounts) => `In the part shown, ${counts(p)}`,
  said: (p: { who: string; time: string; what: string; more: number }) =>
    `${p.time}, ${p.who}: ${p.what}${p.more === 0 ? '' : ` (and ${p.more} more)`}`,
  noText: 'no details',
  notHere: 'loading …',
  goThere: 'Go to this event',
  pin: 'Pin',
  unpin: 'Remove pins',
  pinned: (p: { who: string; time: string }) => `A: ${p.who}, ${p.time}. Pin another event to compare.`,
  leads: (p: { a: string; b: string; via: readonly string[] }) =>
    p.via.length === 0
      ? `A → B: yes, both on ${p.a}. A could have caused B.`
      : `A → B: yes, through ${list(p.via, 'en')}. A could have caused B.`,
  hop: (p: { what: string; from: string; to: string }) => `${p.what} from ${p.from} to ${p.to}`,
  message: 'a message',
  connection: 'a connection',
  actionOn: (p: { to: string }) => `a fault on ${p.to}`,
  separate: 'A and B are concurrent: neither could have caused the other.',
  asTable: 'As a table',
  tableCaption: (p: { count: number }) => `${events(p.count)} of the diagram, in order`,
  tableCut: (p: { count: number; all: number }) =>
    `${p.count} of the ${p.all} events of the diagram, around the cursor`,
  time: 'Time',
  process: 'Process',
  what: 'Event',
  sentTo: 'Sent to',
  receivedFrom: 'Received from',
  relation: 'Relative to the highlighted event',
  relations: { self: 'this one', before: 'before', after: 'after', concurrent: 'concurrent' },
  families: {
    notification: 'vote',
    discovery: 'discovery',
    sync: 'synchronisation',
    newLeader: 'NEWLEADER, UPTODATE',
    broadcast: 'PROPOSAL, ACK, COMMIT',
    client: 'client',
    quiet: 'ping, handshake',
    plain: 'message',
    outside: 'fault or story step',
  },
  lost: 'lost',
  waits: 'never arrives',
  legend: 'Legend',
};
