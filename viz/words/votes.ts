/** Words of the panel Votes: English. */
import { list } from '../../scenarios/text/format.ts';

export const votesInEnglish = {
  looking: (p: { servers: readonly number[] }) =>
    p.servers.length === 1
      ? `${p.servers[0] ?? ''} is looking for a leader.`
      : `${list(p.servers, 'en')} are looking for a leader.`,
  elected: (p: { leader: number; voters: readonly number[]; round: number; isHere: boolean }) =>
    `No server is looking for a leader. ${p.isHere ? `${p.leader} was just elected` : `The last election was won by ${p.leader}`} in round ${p.round}, with the votes of ${list(p.voters, 'en')}.`,
  nothing: 'No server is looking for a leader, and there was no election yet.',
  toElection: 'Go to the last election',
  caption: 'State of the election',
  region: 'Votes of all servers',
  select: (p: { server: number }) => `Select server ${p.server}`,
  columns: {
    server: {
      name: 'Server',
      help: 'Its state (LOOKING, FOLLOWING, LEADING, OBSERVING) is the first field of a notification: ServerState.',
    },
    round: {
      name: 'Round',
      help: 'electionEpoch in a notification; logicalclock in the server. Votes of different rounds are not counted together. A round is not an epoch.',
    },
    leader: { name: 'Votes for', help: 'leader in a notification: the id of the proposed server.' },
    zxid: {
      name: 'Its zxid',
      help: 'zxid in a notification: the last transaction of the proposed server, as epoch.counter.',
    },
    peerEpoch: {
      name: 'Its epoch',
      help: 'peerEpoch in a notification: the current epoch of the proposed server.',
    },
    recvset: {
      name: 'Received',
      help: 'recvset in the server, not sent: the votes this server has received in this round, as voter→proposed. A frame and = mark those that equal its own vote.',
    },
    tally: {
      name: 'Agree',
      help: 'Not sent: how many voters agree with this server, and how many make a quorum.',
    },
    waits: {
      name: 'Waiting',
      help: 'Timers of the server: once it sees a quorum, it waits 200 ms for a better vote; before that, until it resends its vote.',
    },
  },
  wire: 'These fields in ZooKeeper',
  observes: 'does not vote',
  none: '–',
  agrees: 'agrees',
  heardFrom: (p: { from: number; leader: number; agrees: boolean }) =>
    `${p.from} votes for ${p.leader}${p.agrees ? ', as this server does' : ''}`,
  tally: (p: { count: number; total: number }) => `${p.count}/${p.total}`,
  need: (p: { needed: number; unit: 'voters' | 'groups' }) =>
    p.unit === 'voters' ? `need ${p.needed}` : p.needed === 1 ? 'need 1 group' : `need ${p.needed} groups`,
  weightOf: (p: { group: number; weight: number; total: number }) =>
    `group ${p.group}: weight ${p.weight} of ${p.total}`,
  quorum: 'quorum',
  waitsFor: {
    better: (p: { time: string }) => `for a better vote until ${p.time}; has a quorum`,
    votes: (p: { time: string }) => `for votes; resends its own at ${p.time}`,
  },

  toComparison: 'Go to this comparison',

  // outofelection.
  outside: (p: { count: number }) =>
    `outofelection: votes of servers that already have a leader (${p.count})`,
};
