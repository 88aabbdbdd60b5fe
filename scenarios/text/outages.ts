/** Why no write could succeed: English. */
import { list, moment } from './format.ts';

const laterText = ({ how, leader, atUs }: LaterCause): string =>
  `; at ${moment(atUs)}, leader ${leader} ${how === 'stopped' ? 'stopped' : 'was paused'}`;

const furtherCauses = ({ withoutQuorumUs: us, isOpen, later = [] }: Lasting): string =>
  later.map(laterText).join('') +
  (us < 50_000
    ? ''
    : `; ${isOpen === true ? '' : `for ${moment(us, 1)} `}too few servers were running and connected`);

export interface LaterCause {
  readonly how: 'stopped' | 'paused';
  readonly leader: number;
  readonly atUs: number;
}

export interface Lasting {
  /** How long no quorum was running and connected. */
  readonly withoutQuorumUs: number;
  /** That lasts to the end of the run, so its length says nothing. */
  readonly isOpen?: boolean;
  readonly later?: readonly LaterCause[];
}

export interface OfLeader extends Lasting {
  readonly leader: number;
}

/** Running servers that cannot log: their disks are full, their logs cannot be written, or the threads that write them hang. */
export interface Unable {
  readonly why: 'full' | 'failing' | 'hung';
  readonly servers: readonly number[];
}

/** One shape for several sentences, so that a file of results can be checked. */
export interface Reason extends OfLeader {
  readonly id: Exclude<
    keyof typeof outagesInEnglish,
    `outage.${'notLogged' | 'onlyServer' | 'rivalLeaders'}`
  >;
  readonly missing: readonly number[];
}

const OBSTACLES = { full: 'a full disk', failing: 'a disk error', hung: 'a hung thread' };

export const outagesInEnglish = {
  'outage.firstElection': (p: Lasting) => `no leader took writes yet${furtherCauses(p)}`,
  'outage.leaderStopped': (p: OfLeader) => `leader ${p.leader} stopped${furtherCauses(p)}`,
  'outage.leaderPaused': (p: OfLeader) => `leader ${p.leader} was paused${furtherCauses(p)}`,
  'outage.learnersHung': (p: OfLeader) =>
    `leader ${p.leader} takes no clients, and a thread hung on each other server${furtherCauses(p)}`,
  'outage.noClients': (p: OfLeader) => `leader ${p.leader} takes no clients, and no other server serves`,
  'outage.hung': (p: OfLeader) => `a thread of server ${p.leader} hung${furtherCauses(p)}`,
  'outage.steppedDown': (p: OfLeader) => `leader ${p.leader} stepped down${furtherCauses(p)}`,
  'outage.handedOver': (p: OfLeader) => `leader ${p.leader} handed over${furtherCauses(p)}`,
  'outage.writesWait': (p: OfLeader) =>
    `leader ${p.leader} waited for a quorum to acknowledge a write${furtherCauses(p)}`,
  'outage.quorumLost': (p: OfLeader & { readonly missing: readonly number[] }) =>
    `leader ${p.leader} lost its quorum, and was without ${list(p.missing, 'en')}${furtherCauses(p)}`,
  'outage.changing': (p: OfLeader & { readonly missing: readonly number[] }) =>
    `leader ${p.leader} lacked at least one of the two quorums that a change of members needs, and was without ${list(p.missing, 'en')}${furtherCauses(p)}`,
  'outage.notLogged': (
    p: OfLeader & { readonly unable: readonly Unable[]; readonly lost: readonly number[] },
  ) =>
    p.unable
      .map(({ why, servers }) => `${OBSTACLES[why]} stopped ${list(servers, 'en')} from logging writes`)
      .join('; ') +
    `${p.lost.length === 0 ? '' : `; leader ${p.leader} was without ${list(p.lost, 'en')}`}${furtherCauses(p)}`,
  'outage.onlyServer': (p: { readonly how: 'leaderStopped' | 'leaderPaused' | 'writesWait' }) =>
    `the only server ${{ leaderStopped: 'stopped', leaderPaused: 'was paused', writesWait: 'waited for a write to be committed' }[p.how]}`,
  'outage.rivalLeaders': (p: { readonly leaders: readonly number[] }) =>
    `${list(p.leaders, 'en')} served as leader at the same time`,
};
