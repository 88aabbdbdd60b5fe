/** Words of the panel Servers: English. */
import { type ClientLabel, clientText } from '../trace/clientText.ts';
import type { SimpleOperation } from '../trace/clientView.ts';
import type { TimerName } from '../trace/timerView.ts';

function request(operation: SimpleOperation): string {
  switch (operation.type) {
    case 'set':
    case 'get':
      return `${operation.type} ${operation.path}`;
    case 'sync':
      return 'sync';
    case 'createSession':
      return 'open a session';
    case 'closeSession':
      return 'close its session';
  }
}

const waits: Readonly<Record<TimerName, string>> = {
  poll: 'for votes, then resends its own',
  finalize: 'for a better vote',
  rendezvous: 'for a quorum',
  leaderRead: 'for a message from its leader',
  learnerRead: 'for a message from a learner',
};

export const serversInEnglish = {
  serversCaption: 'State of each server at this moment',
  lastZxid: 'Last zxid',
  epochPromised: (p: { current: number; accepted: number }) => `${p.current}, promised ${p.accepted}`,
  followed: (p: { leader: number }) => `, follows ${p.leader}`,
  comma: ', ',
  paused: 'paused',
  clientsCaption: 'Last request of each client, and its answer',
  clientHeading: 'Client',
  connectedTo: 'Connected to',
  dials: (p: { server: number }) => `connecting to ${p.server}`,
  lastRequest: 'Last request',
  answer: 'Answer',
  request,
  waitsForAnswer: 'none yet',
  manyWait: (p: { waiting: number; answered: number }) => `${p.waiting} waiting, ${p.answered} answered`,
  found: (p: { value: string | null }) => (p.value === null ? 'no data' : p.value),
  done: 'done',
  answeredAt: (p: { found: string; zxid: string }) => `${p.found}, at ${p.zxid}`,
  refusedWith: (p: { error: string }) => `refused: ${p.error}`,
  failures: { refused: 'could not connect', connectionLoss: 'connection lost, outcome unknown' },
  vote: 'Votes for',
  waits: 'Waiting',
  wait: (p: { name: TimerName; left: string; whole: string }): string =>
    `${waits[p.name]}: ${p.left} of ${p.whole} left`,
  overdue: (p: { name: TimerName; whole: string }): string => `${waits[p.name]}: ${p.whole} have passed`,
  disk: 'Disk',
  times: (p: { count: number }): string => `${p.count} ×`,
  select: (p: { server: number }): string => `Select server ${p.server}`,
  selectClient: (p: { client: ClientLabel }): string => `Select ${clientText(p.client, 'client')}`,
  messages: 'Messages in flight',
  noMessages: 'None.',
  between: (p: { from: string; to: string }): string => `from ${p.from} to ${p.to}`,
  client: (p: { client: ClientLabel }): string => clientText(p.client, 'client'),
  states: { flies: '', held: 'held', stuck: 'blocked by a cut link' },
  more: (p: { count: number }): string => `and ${p.count} more`,
  votesFor: (p: { leader: string }): string => `a vote for ${p.leader}`,
  quiet: { ping: 'ping', handshake: 'handshake' },
};
