/** Words of the picture: English. */
import { list } from '../../scenarios/text/format.ts';
import type { Look } from '../app/style/palette.ts';
import type { ClientStanding } from '../trace/clientView.ts';
import type { Standing } from '../trace/serverView.ts';
import { type ClientLabel, clientText } from '../app/words/clientText.ts';
import type { Outcome } from './outcome.ts';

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

const outcomes: Readonly<Record<Outcome, string | null>> = {
  idle: null,
  waits: 'waiting for an answer',
  answered: 'answered',
  failed: 'no answer',
  expired: null,
  paused: null,
  dead: null,
};

export const clusterInEnglish = {
  toolbar: 'Zoom',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  fit: 'Show all',
  quiet: 'Pings',
  quietHelp: 'Also show pings and handshakes',
  table: 'As a table',
  server: (p: {
    id: number;
    look: Look;
    state: string | null;
    standing: Standing | null;
    phase: string | null;
    epoch: number | null;
    promised: number | null;
    zxid: string | null;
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
      p.epoch === null ? null : `epoch ${p.epoch}`,
      p.promised === null ? null : `promised epoch ${p.promised}`,
      p.zxid === null ? null : `last zxid ${p.zxid}`,
      p.votesFor === null ? null : `votes for ${p.votesFor}`,
      p.tally === null ? null : `${p.tally.count} of the ${p.tally.needed} votes it needs`,
      p.electedBy === null ? null : `${p.electedBy.count} of ${p.electedBy.total} votes`,
      ...p.troubles,
    ]
      .filter((part) => part !== null)
      .join(', '),
  clientName: (p: {
    client: ClientLabel;
    server: number | null;
    standing: ClientStanding;
    outcome: Outcome;
  }): string =>
    [clientText(p.client, 'Client'), clientStandings[p.standing](p.server), outcomes[p.outcome]]
      .filter((part) => part !== null)
      .join(', '),
  partition: (p: {
    sides: readonly {
      name: string;
      members: readonly number[];
      running: number;
      total: number;
      hasQuorum: boolean;
    }[];
    waiting: number;
  }): string =>
    [
      'The network is partitioned.',
      ...p.sides.map(
        ({ name, members, running, total, hasQuorum }) =>
          `Side ${name}, servers ${list(members, 'en')}: ${running} of ${total}, ${hasQuorum ? 'a quorum' : 'no quorum'}.`,
      ),
      p.waiting === 1 ? '1 message is blocked.' : `${p.waiting} messages are blocked.`,
    ].join(' '),
};
