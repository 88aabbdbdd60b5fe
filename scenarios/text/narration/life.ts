/** How servers start: English. */
import { count, list } from '../format.ts';
import { who } from './party.ts';
import { type Observation, type Party, type Seen, zxid } from './words.ts';

const phases: Readonly<Record<Observation<'phaseChanged'>['phase'], string>> = {
  election: 'an election',
  discovery: 'discovery: the leader and a quorum agree on an epoch',
  synchronization: 'synchronisation: the leader brings the history of each follower in line with its own',
  broadcast: 'broadcast: the leader proposes, a quorum logs, the leader commits',
};

const snapshots: Readonly<Record<Observation<'snapshotTaken'>['reason'], string>> = {
  started: 'as it starts',
  leading: 'as it starts to lead',
  newLeader: 'before it accepts its leader',
  snapCount: 'to keep its log short (snapCount)',
};

export const lifeInEnglish = {
  'line.step': (p: { verb: string; process: Party }) => `Step: ${p.verb} ${who(p.process)}`,
  'line.diskLoaded': (p: Seen<'diskLoaded'>) => {
    const loaded = [
      ...(p.snapshot === null ? [] : [`snapshot ${zxid(p.snapshot)}`]),
      ...(p.replayed === 0 ? [] : [`${count(p.replayed, 'transaction')} from its log`]),
    ];
    const loads = loaded.length === 0 ? 'finds no data on disk' : `loads ${list(loaded, 'en')}`;
    const promised = p.acceptedEpoch === p.currentEpoch ? '' : `, and has promised epoch ${p.acceptedEpoch}`;
    return `${p.server} ${loads}: it is at ${zxid(p.zxid)}, in epoch ${p.currentEpoch}${promised}`;
  },
  'line.phaseChanged': (p: Seen<'phaseChanged'>) => `${p.server} starts ${phases[p.phase]}`,
  'line.snapshotTaken': (p: Seen<'snapshotTaken'>) =>
    `${p.server} writes snapshot ${zxid(p.zxid)} ${snapshots[p.reason]}`,
};
