/** Discovery: a leader and a quorum agree on an epoch. English. */
import { asQuorum, have, names } from './phrases.ts';
import {
  aside,
  type Brief,
  type Counted,
  type Seen,
  zxid,
  isTooFew,
  remark,
  type Remarked,
} from './words.ts';

const history = ({ currentEpoch, zxid: last }: { currentEpoch: number; zxid: number }): string =>
  `epoch ${currentEpoch}, up to ${zxid(last)}`;

/** @param highest - The highest epoch that any of the connected servers had promised before. */
function promises(epoch: number, highest: number): string {
  if (highest === 0) return 'none of them reports an earlier promise';
  return highest >= epoch
    ? `the highest promise that they report is already epoch ${highest}`
    : `the highest promise that they report is epoch ${highest}`;
}

export const discoveryInEnglish = {
  'line.leaderStarts': (p: Seen<'leaderStarts'>) =>
    `${p.server} starts as leader (history: ${history(p)}) and waits for followers`,
  'line.learnerConnects': (p: Seen<'learnerConnects'>) => `${p.server} connects to its leader ${p.leader}`,
  'line.connectFailed': (p: Seen<'connectFailed'>) =>
    `${p.server} cannot connect to ${p.leader}: ${p.triesLeft === 0 ? 'that was the last attempt' : `it retries, ${p.triesLeft} left`}`,
  'line.learnerRegistered': (p: Seen<'learnerRegistered'>) =>
    `${p.server} registers ${p.learnerType === 'observer' ? `observer ${p.learner}` : p.learner}, which reports ${p.acceptedEpoch === 0 ? 'no promise yet' : `a promise of epoch ${p.acceptedEpoch}`}`,
  'line.epochProposed': (p: { server: number; epoch: number; highest: number } & Counted) =>
    `${p.server} proposes epoch ${p.epoch}: ${
      p.voters.length === 1 && !isTooFew(p)
        ? `${names(p.voters)} alone is a quorum`
        : `${names(p.voters)} ${asQuorum(p)} ${have(p.voters)} registered`
    }, and ${promises(p.epoch, p.highest)}`,
  'line.ackEpochSent': (p: Seen<'ackEpochSent'> & Remarked<'ackEpochSent'>) =>
    p.currentEpoch === null
      ? `${p.server} has already promised epoch ${p.epoch}: it reports that to ${p.leader}, and makes no new promise`
      : `${p.server} promises ${p.leader} epoch ${p.epoch}${remark(p, 'stored', ', stores that on disk')} and reports its history: ${history({ ...p, currentEpoch: p.currentEpoch })}`,
  'line.epochRefused': (p: Seen<'epochRefused'>) =>
    `${p.server} refuses ${p.leader} as leader of epoch ${p.epoch}: it has already promised epoch ${p.acceptedEpoch}`,
  'line.ackEpochReceived': (p: Seen<'ackEpochReceived'> & Remarked<'ackEpochReceived'>) =>
    p.counted
      ? `${p.server} counts ${p.learner}'s promise${remark(p, 'notNewer', `: ${p.learner}'s history is not newer`)}`
      : `${p.server} does not count ${p.learner}'s promise`,
  'line.learnerAhead': (p: Brief & Seen<'learnerAhead'>) =>
    `${p.server} rejects ${p.learner}: it finds ${p.learner}'s history (${history(p.theirs)}) newer than its own${aside(p, ` (${history(p.ours)})`)}`,
  'line.epochEstablished': (
    p: { server: number; epoch: number } & Counted & Remarked<'epochEstablished'>,
  ) => {
    const voters = `${names(p.voters)} ${asQuorum(p)}`;
    return `${p.server} takes epoch ${p.epoch}: ${remark(p, 'promised', `${voters} ${have(p.voters)} promised to follow no older leader`, `it counts ${voters}`)}`;
  },
};
