/** The setup of random runs, and why some cannot recover: English. */
import type { BootRefusal } from '../../model/index.ts';
import { answerInEnglish } from './answer.ts';
import type { MessageOf } from '../../scenarios/text/catalogue.ts';
import { count, list } from '../../scenarios/text/format.ts';
import type { Message } from '../../scenarios/text/message.ts';
import { moved, refusals, untrusted } from '../../scenarios/text/noLeader.ts';

export type DisturbanceName = keyof typeof disturbances;

/** A disturbance without a text is a single fault, and is called by its verb. */
export const namesIn = (
  texts: Readonly<Record<string, string>>,
  kinds: readonly string[],
): readonly string[] => kinds.map((kind) => texts[kind] ?? kind);

const disturbances = {
  partition: 'partition',
  isolateLeader: 'leader isolated',
  pauseLeader: 'leader paused',
  bridge: 'bridge',
  ring: 'ring',
  majoritiesRing: 'ring of majorities',
  cut: 'link cut',
  cutOneWay: 'link cut one way',
  cutFromLeader: 'link of the leader cut',
  flap: 'flapping link',
  reset: 'connections reset',
  delay: 'messages delayed',
  hold: 'messages held',
  kill: 'kill',
  powerOff: 'power failure',
  restart: 'restart',
  pause: 'pause',
  crashAgain: 'crash during recovery',
  crashNewLeader: 'crash of a new leader',
  allDown: 'all servers down',
  swizzle: 'links cut and healed in turn',
  privateWrites: 'writes to an isolated leader',
  clockDrift: 'clock drift',
  clockJump: 'clock jump',
  slowDisk: 'slow disk',
  failDisk: 'disk errors',
  fillDisk: 'full disk',
  flipByte: 'corrupted byte',
  loseDisk: 'lost disk',
  forget: 'connection forgotten by a firewall',
  dropPackets: 'packets lost',
  newAddress: 'new address',
  changingMajorities: 'a different majority in each round',
  rejoinsDuringWrites: 'restarts during slow writes',
  comeback: 'a leader that is replaced, comes back and leads again',
  movingClients: 'clients with watches that move',
  changesDuringSnapshots: 'changes during slow snapshots',
  readOnlyServer: 'clients of a read-only server',
  interruptedElections: 'elections that are interrupted one after another',
  slowRecovery: 'a slow recovery',
  unfinishedLeader: 'a leader that is never established',
  unfinishedChange: 'a write during a change of members',
  unfinishedGrowth: 'a restart while new servers are added',
  unfinishedSync: 'a synchronisation that is cut off',
  lateJoiner: 'a server that joins during writes',
  neededDisk: 'damage to a disk that the next leader needs',
  reconfiguration: 'reconfigurations',
  reconfigurationRounds: 'rounds of reconfigurations, faults and restarts',
  growByRestarts: 'one more server by a rolling restart',
  shortSessions: 'short sessions on servers that lag',
  clientAheadOfServer: 'clients that move to a server that is behind',
  faultInPhase: 'fault during recovery',
  fork: 'histories that differ',
};

export const fuzzInEnglish = {
  ...answerInEnglish,
  'fuzz.ownFaults': () => 'the story itself leaves no quorum, or cuts a server off',
  'fuzz.refused': (p: { refusing: readonly { server: number; refusal: BootRefusal }[] }) =>
    list(
      p.refusing.map(({ server, refusal }) => `${server} refuses to start: ${refusals[refusal]}`),
      'en',
    ),
  'fuzz.missingMembers': (p: { server: number; servers: readonly number[] }) =>
    `server ${p.server} has no quorum in its active or its pending configuration without ${p.servers.join(', ')}`,
  'fuzz.lostMember': () =>
    'no leader although all faults have ended, as in ZooKeeper: a voter that the quorum needs was restarted before it had learnt that it is a member, and refuses to start',
  'fuzz.exited': (p: { servers: readonly number[] }) =>
    `${list(p.servers, 'en')} exited and ${p.servers.length === 1 ? 'is' : 'are'} not restarted`,
  'fuzz.damaged': (p: { servers: readonly number[] }) =>
    `the files of ${list(p.servers, 'en')} cannot be read, and such a server takes no part in elections`,
  'fuzz.untrusted': untrusted,
  'fuzz.moved': moved,
  'fuzz.laterEpoch': (p: { server: number; promised: number; leader: number; epoch: number }) =>
    `${p.server} has promised epoch ${p.promised} and refuses ${p.leader}, the leader of epoch ${p.epoch}: it can join only after another election`,
  'fuzz.lostPacket': (p: { from: number; to: number; seconds: number }) =>
    `a packet from ${p.from} to ${p.to} was lost several times, and TCP sends it again only ${p.seconds} s later`,
  'fuzz.differentVotes': (p: { servers: readonly number[] }) =>
    `${p.servers.join(', ')} cannot join the leader, because the others send different votes for it (ZOOKEEPER-1732)`,
  'fuzz.lateLeader': (p: { leader: number }) =>
    `all follow ${p.leader}, but no write has reached it since it was elected`,
  'fuzz.badAddress': () => 'a server keeps a bad own address until it is restarted',
  'fuzz.unexplained': () => 'unknown reason',
  'swarm.ensemble': (p: { servers: number; observers: number; isWeighted: boolean }) => {
    const observers = p.observers === 0 ? '' : ` and ${count(p.observers, 'observer')}`;
    const weights = p.isWeighted ? ', in groups with weights' : '';
    return `${count(p.servers, 'server')}${observers}${weights}`;
  },
  'swarm.times': (p: { tickTime: number; initLimit: number; syncLimit: number }) =>
    `tickTime ${p.tickTime} ms, initLimit ${p.initLimit}, syncLimit ${p.syncLimit}`,
  'swarm.limits': (p: { snapCount: number | null; counterMax: number | null }) => {
    const parts = [
      ...(p.snapCount === null ? [] : [`a snapshot every ${p.snapCount} transactions`]),
      ...(p.counterMax === null ? [] : [`epochs of at most ${p.counterMax} transactions`]),
    ];
    return parts.length === 0 ? 'default snapshots and counters' : list(parts, 'en');
  },
  'swarm.latencies': (p: { network: string; sync: string; handOver: string }) =>
    `messages take ${p.network}, a disk sync ${p.sync}, a hand-over between threads ${p.handOver}`,
  'swarm.writes': (p: { clients: number; bursts: number; steadyMs: number | null }) =>
    `${count(p.clients, 'client')}, ${count(p.bursts, 'burst')} of writes${p.steadyMs === null ? '' : ` and one write every ${p.steadyMs} ms`}`,
  'swarm.faults': (p: { disturbances: number; kinds: readonly string[]; aimedPercent: number }) =>
    `${count(p.disturbances, 'fault')} (${namesIn(disturbances, p.kinds).join(', ')}), ${p.aimedPercent === 0 ? 'none' : `${p.aimedPercent} %`} of them right after an event`,
  'swarm.acts': (p: { busyMs: number; core: readonly number[] }) =>
    `after ${p.busyMs / 1_000} s the faults of ${list(p.core, 'en')} end`,
};

export type FuzzMessage = Message | MessageOf<typeof fuzzInEnglish>;
