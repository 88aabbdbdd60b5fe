/** Words of the picture: English. */
import { list } from '../../scenarios/text/format.ts';
import type { Look } from '../look/palette.ts';
import type { ClientStanding } from '../trace/clientView.ts';
import type { Standing } from '../trace/serverView.ts';
import { type ClientLabel, clientText } from '../trace/clientText.ts';
import type { Entry } from '../trace/entries.ts';
import type { SideStanding } from '../trace/members.ts';
import type { ClientOutcome } from '../trace/outcome.ts';
import type { Measure } from '../../scenarios/text/narration/words.ts';

const standings: Readonly<Record<Standing, string>> = {
  elected: 'elected, not established yet',
  established: 'established',
  deserted: 'lost its quorum',
};

const clientStandings: Readonly<Record<ClientStanding, (server: number | null) => string>> = {
  unconnected: () => 'not connected',
  connecting: (server) => `connecting to ${server}`,
  connected: (server) => `connected to ${server}`,
  expired: () => 'session expired',
  paused: () => 'paused',
  dead: () => 'dead',
};

const outcomes: Readonly<Record<ClientOutcome, string | null>> = {
  idle: null,
  waits: 'waiting for an answer',
  answered: 'answered',
  failed: 'error or no answer',
  expired: null,
  paused: null,
  dead: null,
};

export interface Tie {
  readonly clients: readonly string[];
  readonly path: string;
}

export const clusterInEnglish = {
  client: 'client',
  sessionExpired: 'expired',
  weight: (p: { weight: number }) => `weight ${p.weight}`,
  epoch: (p: { epoch: number }) => `epoch ${p.epoch}`,
  promised: (p: { epoch: number }) => `promised ${p.epoch}`,
  round: (p: { round: number }) => `round ${p.round}`,
  startsAt: (p: { time: string }) => `starts at ${p.time}`,
  starts: { never: 'stays down', later: 'starts later' },
  /** In two lines. */
  side: (p: SideStanding) => [
    p.weight === undefined ? `${p.running} of ${p.total}` : `weight ${p.weight.join('/')}`,
    p.hasQuorum ? 'quorum' : 'no quorum',
  ],
  quorum: 'quorum',
  onlyInMemory: '✗ not on disk',
  lacks: (entry: string) => `✗ no ${entry}`,
  noVote: 'no vote',
  quorums: {
    active: (p: Measure) => `quorum: ${p.needed} of ${p.total}${p.unit === 'groups' ? ' groups' : ''}`,
    pending: (p: Measure) => `and ${p.needed} of ${p.total}${p.unit === 'groups' ? ' groups' : ''}`,
  },
  voters: (p: { active: readonly number[]; pending: readonly number[] | null }) =>
    `; its voters: ${list(p.active, 'en')}${p.pending === null ? '' : `; proposed: ${list(p.pending, 'en')}`}`,
  actions: { kill: 'Kill', start: 'Start', write: 'Write' },
  actionAt: {
    kill: (p: { server: number }) => `Kill server ${p.server}`,
    start: (p: { server: number }) => `Start server ${p.server}`,
    write: (p: { server: number }) => `Write through server ${p.server}`,
  },
  value: (p: {
    path: string;
    value: string;
    servers: readonly number[];
    isEverywhere: boolean;
    isCommitted: boolean;
  }) =>
    `${p.path} = ${p.value} is ${p.isCommitted ? 'saved' : 'proposed'} on ${p.isEverywhere ? 'all servers' : list(p.servers, 'en')}`,
  holds: (p: Tie) => `${list(p.clients, 'en')} holds ${p.path}`,
  believes: (p: Tie) => `${list(p.clients, 'en')} has lost ${p.path} and does not know it`,
  watches: (p: Tie) => `${list(p.clients, 'en')} ${p.clients.length === 1 ? 'watches' : 'watch'} ${p.path}`,
  log: (entries: readonly Entry[]): string =>
    entries.length === 0
      ? ''
      : `; log: ${entries.map(({ label, standing }) => `${label} ${standing === 'truncated' ? 'removed' : standing}`).join(', ')}`,
  server: (p: {
    id: number;
    look: Look;
    state: string | null;
    standing: Standing | null;
    phase: string | null;
    epoch: number;
    promised: number | null;
    zxid: string;
    votesFor: number | null;
    tally: { count: number; needed: number } | null;
    electedBy: { count: number; total: number } | null;
    troubles: readonly string[];
  }): string =>
    [
      `Server ${p.id}`,
      p.look === 'ABSENT' ? 'not started' : p.look === 'CRASHED' ? 'down' : p.look,
      p.look === 'PAUSED' ? p.state : null,
      p.standing === null ? null : standings[p.standing],
      p.phase,
      `epoch ${p.epoch}`,
      p.promised === null ? null : `promised epoch ${p.promised}`,
      `last zxid ${p.zxid}`,
      p.votesFor === null ? null : `votes for ${p.votesFor}`,
      p.tally === null ? null : `has counted ${p.tally.count} of the ${p.tally.needed} votes needed`,
      p.electedBy === null ? null : `${p.electedBy.count} of ${p.electedBy.total} votes`,
      ...p.troubles,
    ]
      .filter((part) => part !== null)
      .join(', '),
  clientName: (p: {
    client: ClientLabel;
    server: number | null;
    standing: ClientStanding;
    outcome: ClientOutcome;
    result: string;
    holds: readonly string[];
    believes: readonly string[];
    watches: readonly string[];
  }): string =>
    [
      clientText(p.client, 'Client'),
      p.result === '' ? null : p.result,
      clientStandings[p.standing](p.server),
      outcomes[p.outcome],
      ...p.holds.map((path) => `holds ${path}`),
      ...p.believes.map((path) => `believes that it holds ${path}`),
      ...p.watches.map((path) => `watches ${path}`),
    ]
      .filter((part) => part !== null)
      .join(', '),
  partition: (p: {
    sides: readonly {
      members: readonly number[];
      running: number;
      total: number;
      hasQuorum: boolean;
    }[];
  }): string =>
    [
      'The network is partitioned.',
      ...p.sides.map(
        ({ members, running, total, hasQuorum }) =>
          `${members.length === 1 ? 'Server' : 'Servers'} ${list(members, 'en')}: ${running} of ${total}, ${hasQuorum ? 'a quorum' : 'no quorum'}.`,
      ),
    ].join(' '),
};

export type PictureWords = typeof clusterInEnglish;
