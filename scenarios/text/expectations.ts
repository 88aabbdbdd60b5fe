/** The expectations of a story as sentences: English. */
import type { ProbeFailure } from '../../model/server/portAnswers.ts';
import { clientText } from './narration/party.ts';
import { zxidAsPair } from '../../model/index.ts';
import { dataText, duration, list, moment } from './format.ts';
import { outagesInEnglish, type Reason } from './outages.ts';

/** A server, or all running servers. */
export type Whose = number | 'running' | 'leader' | 'a follower' | 'the rest';

/** An expectation that several servers share. */
export type Shared<Same> = Same & { readonly servers: readonly Whose[] };

type ModeOf = Shared<{ readonly mode: string }>;
type ZxidOf = Shared<{ readonly zxid: number }>;

/** Null where the story expects nothing. */
export type EpochsOf = Shared<{ readonly current: number | null; readonly accepted: number | null }>;

export type LogOf = Shared<{
  readonly endsAt: number | null;
  readonly holds: readonly number[];
  readonly lacks: readonly number[];
}>;

export type SessionState = 'connected' | 'disconnected' | 'expired' | 'closed';

/** A znode, as far as something is said of it. */
export interface NodeClaim {
  readonly server: Whose;
  readonly path: string;
  readonly exists: boolean;
  readonly data: string | null;
  readonly version: number | null;
  readonly children: readonly string[] | null;
}

const sessionStates: Readonly<Record<SessionState, string>> = {
  connected: 'is connected',
  disconnected: 'has no connection',
  expired: 'has expired',
  closed: 'is closed',
};

function node({ path, exists, data, version, children }: NodeClaim): string {
  if (!exists) return `no znode ${path}`;
  const parts = [
    ...(data === null ? [] : [`data ${dataText(data)}`]),
    ...(version === null ? [] : [`version ${version}`]),
    ...(children === null
      ? []
      : [children.length === 0 ? 'no children' : `children ${list(children, 'en')}`]),
  ];
  return parts.length === 0 ? `a znode ${path}` : `a znode ${path} with ${list(parts, 'en')}`;
}

const groups = {
  running: 'every running server',
  leader: 'the leader',
  'a follower': 'every follower',
  'the rest': 'every running server but the leader',
};

const who = (server: Whose): string => (typeof server === 'number' ? String(server) : groups[server]);

const all = (servers: readonly Whose[]): string => list(servers.map(who), 'en');

const verb = (servers: readonly Whose[], one: string, many: string): string =>
  servers.length === 1 ? one : many;

/** Clauses about different servers, each with its own verb. */
const inTurn = (clauses: readonly string[]): string => {
  const last = clauses.at(-1) ?? '';
  return clauses.length < 2 ? last : `${clauses.slice(0, -1).join(', ')}, and ${last}`;
};

function mode({ mode: value, servers }: ModeOf): string {
  const is = verb(servers, 'is', 'are');
  if (value === 'looking' && servers.includes('running')) return 'no running server serves clients';
  if (value === 'looking') return `${all(servers)} ${verb(servers, 'does', 'do')} not serve clients`;
  if (value === 'down') return `${all(servers)} ${is} down`;
  if (value === 'standalone') return `${all(servers)} ${verb(servers, 'runs', 'run')} alone`;
  return `${all(servers)} ${verb(servers, 'serves', 'serve')} clients as ${value}`;
}

const zxid = ({ zxid: last, servers }: ZxidOf): string =>
  `${all(servers)} ${verb(servers, 'is', 'are')} at zxid ${zxidAsPair(last)}`;

function epochs({ servers, current, accepted }: EpochsOf): string {
  const parts = [
    ...(current === null ? [] : [`currentEpoch ${current}`]),
    ...(accepted === null ? [] : [`acceptedEpoch ${accepted}`]),
  ];
  return `${all(servers)} ${verb(servers, 'has', 'have')} ${list(parts, 'en')}`;
}

function log({ servers, endsAt, holds, lacks }: LogOf, index: number): string {
  const zxids = (some: readonly number[]): string => list(some.map(zxidAsPair), 'en');
  const parts = [
    ...(endsAt === null
      ? []
      : [
          endsAt === 0
            ? verb(servers, 'is empty', 'are empty')
            : `${verb(servers, 'ends', 'end')} at ${zxidAsPair(endsAt)}`,
        ]),
    ...(holds.length === 0 ? [] : [`${verb(servers, 'has', 'have')} ${zxids(holds)}`]),
    ...(lacks.length === 0 ? [] : [`${verb(servers, 'lacks', 'lack')} ${zxids(lacks)}`]),
  ];
  const logs = index === 0 ? verb(servers, 'the log', 'the logs') : verb(servers, 'that', 'those');
  return `${logs} of ${all(servers)} ${list(parts, 'en')}`;
}

const quoted = (names: readonly string[]): string =>
  list(
    names.map((name) => `"${name}"`),
    'en',
  );

const passing = {
  serving: ['serve', ''],
  srvr: ['report', ' a mode'],
  ruok: ['answer', ' ruok'],
  port: ['accept', ' connections'],
} as const;

/** Servers that fail a probe for the same reason. */
type Probed = {
  readonly why: ProbeFailure;
  readonly servers: readonly number[];
};

function probed({ why, servers }: Probed): string {
  const [are, answer] = servers.length === 1 ? ['is', 'answers'] : ['are', 'answer'];
  const notServing = `${answer} "not currently serving requests"`;
  const texts = {
    paused: `${are} paused`,
    loading: `${are} still loading data`,
    notServing,
    leaderServes: `${notServing}, as a leader with leaderServes=no always does`,
  };
  return `${list(servers, 'en')} ${texts[why]}`;
}

export const expectationsInEnglish = {
  'expect.leader': (p: { leader: number }) => `${p.leader} leads`,
  'expect.noLeader': () => 'no server leads',
  'expect.anyLeader': () => 'a server leads',
  'expect.firstQuorum': (p: { leader: number; servers: readonly number[]; isQuorumAlone: boolean }) =>
    `${p.leader} leads: the best vote of ${list(p.servers, 'en')}, ${p.isQuorumAlone ? 'the first quorum to start' : 'which start in time'}`,
  'expect.firstQuorumUnknown': () => 'the server with the best vote of the first quorum to start leads',
  'expect.states': (p: {
    states: readonly { readonly state: string; readonly servers: readonly Whose[] }[];
  }) =>
    list(
      p.states.map(({ state, servers }) => `${all(servers)} ${verb(servers, 'is', 'are')} ${state}`),
      'en',
    ),
  'expect.everyoneElseFollows': (p: { servers: readonly number[]; leader: number }) =>
    p.servers.length === 0
      ? `there is no other server to follow ${p.leader}`
      : `${list(p.servers, 'en')} ${p.servers.length === 1 ? 'follows' : 'follow'} ${p.leader}`,
  'expect.running': (p: { state: string }) => `every running server is ${p.state}`,
  'expect.followers': (p: { servers: readonly number[] }) =>
    `${list(p.servers, 'en')} ${p.servers.length === 1 ? 'follows' : 'follow'} the leader`,
  'expect.everyoneElse': () => 'every other running server follows the leader',
  'expect.established': (p: { leader: number }) =>
    `${p.leader} is an established leader (accepted by a quorum)`,
  'expect.anyEstablished': () => 'there is an established leader (accepted by a quorum)',
  'expect.noneEstablished': () => 'there is no established leader (accepted by a quorum)',
  'expect.modes': (p: { modes: readonly ModeOf[] }) => inTurn(p.modes.map(mode)),
  'expect.value': (p: { server: Whose; path: string; is: string }) =>
    `${who(p.server)} has ${dataText(p.is)} at ${p.path}`,
  'expect.noValue': (p: { server: Whose; path: string }) => `${who(p.server)} has no node ${p.path}`,
  'expect.node': (p: NodeClaim) =>
    p.server === 'running' && !p.exists
      ? `no running server has a znode ${p.path}`
      : `${who(p.server)} has ${node(p)}`,
  'expect.sessions': (p: {
    sessions: readonly { readonly client: number | string; readonly state: SessionState }[];
  }) =>
    inTurn(p.sessions.map(({ client, state }) => `${clientText(client)}'s session ${sessionStates[state]}`)),
  'expect.zxids': (p: { zxids: readonly ZxidOf[] }) => inTurn(p.zxids.map(zxid)),
  'expect.epochs': (p: { epochs: readonly EpochsOf[] }) => inTurn(p.epochs.map(epochs)),
  'expect.logs': (p: { logs: readonly LogOf[] }) => inTurn(p.logs.map(log)),
  'expect.sync': (p: { learner: number; mode: string; rule: string | null }) =>
    `the last sync of ${p.learner} was a ${p.mode}`,
  'expect.answered': (p: { paths: readonly string[] }) =>
    `${p.paths.length === 1 ? 'the write' : 'the writes'} to ${list(p.paths, 'en')} ${p.paths.length === 1 ? 'was' : 'were'} answered`,
  'expect.unanswered': (p: { paths: readonly string[] }) =>
    `${p.paths.length === 1 ? 'the write' : 'the writes'} to ${list(p.paths, 'en')} ${p.paths.length === 1 ? 'was' : 'were'} not answered`,
  'expect.allAnswered': () => 'every write was answered',
  'expect.noneAnswered': () => 'no write was answered',
  'expect.outage': (p: { atMostUs: number | null; atLeastUs: number | null }) => {
    const limits = [
      ...(p.atLeastUs === null ? [] : [`at least ${duration(p.atLeastUs)}`]),
      ...(p.atMostUs === null ? [] : [`at most ${duration(p.atMostUs)}`]),
    ];
    return `the longest outage lasts ${list(limits, 'en')}`;
  },
  'expect.reached': (p: { properties: readonly string[] }) => `reached: ${quoted(p.properties)}`,
  'expect.breaks': (p: { properties: readonly string[] }) =>
    `${quoted(p.properties)} ${p.properties.length === 1 ? 'is' : 'are'} violated`,
  'expect.holds': (p: { properties: readonly string[] }) =>
    `${quoted(p.properties)} ${p.properties.length === 1 ? 'holds' : 'hold'}`,
  'expect.broken': (p: { property: string }) => `"${p.property}" is violated`,
  'expect.notBroken': (p: { property: string }) =>
    `the story expects a violation of "${p.property}", but none occurred in this run`,

  'found.outage': (p: { longestUs: number; reason?: Reason; limitUs?: number; isOpen?: boolean }) =>
    (p.longestUs === 0 ? 'no outage' : `an outage of ${p.isOpen ? 'at least ' : ''}${moment(p.longestUs)}`) +
    (p.reason ? `: ${outagesInEnglish[p.reason.id](p.reason)}` : '') +
    (p.limitUs ? `; syncLimit × tickTime is ${duration(p.limitUs)}` : ''),
  'expect.serving': (p: { servers: readonly number[] | null; gate?: 'srvr' | 'ruok' | 'port' | 'none' }) => {
    if (p.gate === 'none') return 'no health check is made';
    const [verb, what] = passing[p.gate ?? 'serving'];
    const who = p.servers === null ? 'all running servers' : list(p.servers, 'en');
    return `${who} ${verb}${p.servers?.length === 1 ? 's' : ''}${what}`;
  },
  'expect.reconfigured': () => 'the change of members is committed, and writes can succeed',
  'found.notServing': (p: { down: readonly number[]; idle: readonly number[]; probed?: readonly Probed[] }) =>
    [
      p.down.length === 0 ? [] : `${list(p.down, 'en')} ${p.down.length === 1 ? 'is' : 'are'} down`,
      p.idle.length === 0 ? [] : `no write can succeed through ${list(p.idle, 'en')}`,
      p.probed?.map(probed) ?? [],
    ]
      .flat()
      .join(', and '),
  'found.voters': (p: { voters: readonly number[] }) => `the voters are ${list(p.voters, 'en')}`,
  'found.noSync': (p: { learner: number }) => `${p.learner} was not synchronised`,
  'found.answeredOf': (p: { asked: number; answered: number }) =>
    `${p.answered} of ${p.asked} writes were answered`,
  'found.notAsked': (p: { paths: readonly string[] }) => `no client wrote to ${list(p.paths, 'en')}`,

  'unjudged.quorumStarted': (p: { quorum: readonly number[] }) =>
    `a quorum had started by then: ${list(p.quorum, 'en')}`,
  'unjudged.noQuorumYet': () => 'no quorum had started by then',
  'unjudged.startsUnknown': () => 'the start times are known only in the run',
  'unjudged.disturbed': () => 'the story does more than start servers before the election',
  'unjudged.variants': () => 'a bug is injected',
  'unjudged.race': (p: { server: number }) =>
    `${p.server} has a better vote and starts while the others decide: the outcome depends on the seed`,
  'unjudged.slowNetwork': () =>
    'messages take longer than the finalize wait of an election: the outcome depends on the seed',
  'unjudged.tooEarly': () => 'the election may still be running then',
  'unjudged.notExercised': (p: { properties: readonly string[] }) =>
    `${quoted(p.properties)} had nothing to check`,
  'unjudged.outageLasts': () => 'an outage had not ended yet',
  'unjudged.noRole': (p: { isLeader: boolean }) => `no server ${p.isLeader ? 'leads' : 'follows'}`,
  'unjudged.noneRuns': () => 'no server was running',
  'unjudged.refused': (p: { paths: readonly string[] }) => `each write to ${p.paths.join(', ')} was refused`,
  'unjudged.empty': () => 'it is empty',
  'unjudged.down': (p: { server: number }) => `${p.server} was down`,
  'unjudged.neverCame': () => 'its event or its time did not come before the end',
};
