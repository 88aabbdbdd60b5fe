/** Words of the panel Votes: English. */
import { list } from '../../scenarios/text/format.ts';
import type { Ladder, RungName } from '../tables/votes/ladder.ts';

const rungs: Readonly<Record<RungName, string>> = {
  round: 'round',
  weight: 'weight',
  peerEpoch: 'peerEpoch',
  zxid: 'zxid',
  sid: 'sid',
};

function outcome({ server, from, mine, theirs, outcome, decidedBy, rungs: all }: Ladder): string {
  const rung = all.find(({ standing }) => standing === 'decides');
  const [better, worse] = outcome === 'mine' ? [rung?.mine, rung?.theirs] : [rung?.theirs, rung?.mine];
  const numbers = rung === undefined ? '' : ` (${better ?? '–'} against ${worse ?? '–'})`;
  switch (outcome) {
    case 'same':
      return `Both votes are for ${theirs}: ${server} keeps its vote and counts ${from} as a voter for ${theirs}.`;
    case 'kept':
      return `The received vote is better, but a variant makes ${server} keep its own.`;
    case 'theirs':
      if (mine === null)
        return `${server} is an observer and proposes no server, so any vote is better: it takes the vote for ${theirs}.`;
      if (theirs === mine)
        return `The received vote is better${numbers}: ${server} adopts it and still votes for ${theirs}.`;
      return `The received vote is better${numbers}: ${server} now votes for ${theirs} instead of ${mine}.`;
    case 'mine':
      if (decidedBy === 'round')
        return `The received vote is from an older round${numbers}, so it is ignored.`;
      if (decidedBy === 'weight0') return `${theirs} has weight 0, so no server may vote for it.`;
      return `Its own vote is better${numbers}: ${server} still votes for ${mine ?? 'none'}.`;
  }
}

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

  // The ladder.
  ladder: 'Last comparison of votes',
  ladderOf: (p: { server: number; from: number }) =>
    `Server ${p.server} compares its own vote with the one from ${p.from}`,
  noLadder: (p: { server: number | null }) =>
    p.server === null ? 'No votes have been compared yet.' : `Server ${p.server} has compared no votes yet.`,
  fresh: (p: { server: number; round: string }) =>
    `${p.server} has just moved to round ${p.round}: it drops the votes it had and proposes itself again.`,
  compared: 'Compared',
  mine: (p: { server: number }) => `own (${p.server})`,
  theirs: (p: { from: number }) => `received (${p.from})`,
  result: 'Result',
  rungs,
  standings: {
    equal: 'equal, compare the next',
    notLookedAt: 'not compared',
    passedOver: 'differs, but a variant ignores it',
  },
  decided: {
    theirs: 'decides: the received vote is better',
    mine: 'decides: its own vote is better',
    kept: 'decides: the received vote is better, but a variant ignores it',
    same: 'equal',
  },
  outcome,
  toComparison: 'Go to this comparison',
  atComparison: 'This comparison is the current row',
  previous: (p: { server: number }) => `Server ${p.server}: previous comparison`,
  next: (p: { server: number }) => `Server ${p.server}: next comparison`,

  // outofelection.
  outside: (p: { count: number }) =>
    `outofelection: votes of servers that already have a leader (${p.count})`,
};
