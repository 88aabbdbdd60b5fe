/** What `zablab diagnose` says of data directories. */
import type { DiscardedSpan } from '../../../apps/diagnose/disks/histories.ts';
import { hex } from '../../../apps/diagnose/disks/findings.ts';
import type { ServerDisk } from '../../../apps/diagnose/disks/serverDisk.ts';
import { count, list } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';
import { chinese } from './zh-CN/diskTexts.ts';

const labels = {
  servers: 'servers',
  damage: 'damage',
  unknown: 'not read',
  histories: 'histories',
  starts: 'if first',
  remedies: 'remedy',
  notes: 'notes',
};

export type Label = keyof typeof labels;
type Ids = readonly number[];

const en = (ids: Ids): string => list(ids, 'en');
const servers = (ids: Ids): string => `${ids.length === 1 ? 'Server' : 'Servers'} ${en(ids)}`;
const transactions = (amount: number): string =>
  `${count(amount, 'transaction')} ${amount === 1 ? 'is' : 'are'}`;
const epochIn = (disk: ServerDisk, file: 'currentEpoch' | 'acceptedEpoch'): string =>
  `${file} ${disk[file] ?? (disk.epochFiles.includes(file) ? 'unreadable' : 'missing')}`;

export const english = {
  'disks.label': (p: { of: Label }): string => labels[p.of],
  'disks.heading': (p: {
    directories: number;
    shown: number;
    starts: number;
    release: string;
    isNamed: boolean;
  }) =>
    `${count(p.directories, 'data directory', 'data directories')} · ${p.shown < p.starts ? `the worst ${p.shown} of ` : ''}${count(p.starts, 'smallest quorum')}, run in the model · rules of ${p.release}${p.isNamed ? '' : ' (--release names another)'}`,
  'disks.more': (p: { count: number }) => `and ${p.count} more; --json lists all`,
  'disks.sentences': (p: { all: readonly string[] }) => p.all.join('. '),
  'disks.server': (p: ServerDisk) =>
    `${p.id} (${p.name}): ${p.isEmpty ? 'empty' : `${epochIn(p, 'currentEpoch')}, ${epochIn(p, 'acceptedEpoch')}, last zxid ${hex(p.lastZxid)}`}; ${!p.isCertain ? 'its start is not certain' : p.wouldStart ? `would start${p.isEmpty ? ', and vote' : ''}` : 'would NOT start'}`,
  'disks.diverges': (p: DiscardedSpan & { leader: number; count: number }) =>
    `${en(p.holders)} and ${p.leader} diverge at ${hex(p.from)}: ${transactions(p.count)} only on ${en(p.holders)}, and ${p.mayBeAnswered ? 'may have been answered' : 'cannot have been answered'}`,
  'disks.behind': (p: { id: number; lastZxid: number; leader: number }) =>
    `${p.id} is only behind ${p.leader}: it ends at ${hex(p.lastZxid)}`,
  'disks.laterEpoch': (p: { id: number; lastZxid: number; leader: number; epoch: number }) =>
    `${p.id} ends at ${hex(p.lastZxid)}, but has accepted an epoch above ${p.epoch}, which ${p.leader} would lead`,
  'disks.start': (p: {
    first: Ids;
    leader: number | null;
    epoch: number | null;
    discarded: number;
    lost: number;
    cannotJoin: Ids;
  }) =>
    `${en(p.first)}: ${p.leader === null ? 'no leader' : `${p.leader} leads epoch ${p.epoch}; ${p.discarded === 0 ? 'nothing is discarded' : `${transactions(p.discarded)} discarded, ${p.lost === 0 ? 'none of them answered' : `${p.lost === p.discarded ? 'which' : `of which ${p.lost}`} may have been answered`}`}`}${p.cannotJoin.length === 0 ? '' : `; ${en(p.cannotJoin)} cannot join`}`,
  'disks.startFirst': (p: { first: Ids; lost: number }) =>
    `Start ${en(p.first)} first, or ${transactions(p.lost)} lost`,
  'disks.cannotJoin': (p: { first: Ids; cannotJoin: Ids }) =>
    `If ${en(p.first)} ${p.first.length === 1 ? 'starts' : 'start'} first, ${en(p.cannotJoin)} cannot join: ${p.cannotJoin.length === 1 ? 'it has' : 'they have'} accepted a later epoch than the leader's`,
  'disks.allJoin': (p: { first: Ids }) => `With ${en(p.first)} first, that does not happen`,
  'disks.keepStopped': (p: { ids: Ids }) =>
    `Keep ${en(p.ids)} stopped: with the present files, ${p.ids.length === 1 ? 'it' : 'they'} could win the next election, and the leader's transactions would be lost`,
  'disks.refill': (p: { first: Ids; ids: Ids }) =>
    `Once ${en(p.first)} ${p.first.length === 1 ? 'has started and serves' : 'have started and serve'}, move all files of ${en(p.ids)} out of version-2, in dataDir and dataLogDir, keep myid, and start ${en(p.ids)}. The leader sends its data`,
  'disks.repair': (p: { isAlternative: boolean }) =>
    `${p.isAlternative ? 'Or copy' : 'Copy'} the directories, repair the files as follows, and run diagnose again before any start: a repair can change which server is elected`,
  'disks.noLogs': (p: { ids: Ids }) =>
    `No start order can be recommended: there is no transaction log of ${en(p.ids)}. If there is a dataLogDir, pass it, too; if not, the results below are valid`,
  'disks.anyOrder': () => 'Any start order is safe: no answered transaction is lost',
  'disks.lossy': (p: { ids: Ids }) =>
    `Do not start ${en(p.ids)} yet: transactions are missing from what ${p.ids.length === 1 ? 'it' : 'they'} would load`,
  'disks.refusing': (p: { refusing: Ids }) => `${servers(p.refusing)} would not start`,
  'disks.damaged': (p: { ids: Ids }) =>
    `${servers(p.ids)} would start, but ${p.ids.length === 1 ? 'has' : 'have'} damaged files`,
  'disks.uncertain': (p: { ids: Ids }) => `Not known: the files do not show how ${en(p.ids)} would start`,
  'disks.unknownFiles': (p: { file: string; more: number }) =>
    `Not known: ${p.file}${p.more === 0 ? '' : ` and ${p.more} more`} may hold data, and would not be read`,
  'disks.needsMyid': (p: { ids: Ids }) =>
    `Not known: ${en(p.ids)} would not start unless the file myid is written first`,
  'disks.leaderless': (p: { first: Ids }) => `Not known: in the model, ${en(p.first)} elect no leader`,
  'disks.allEmpty': () =>
    'Not known: no directory has any data. If there should be some, check dataDir and dataLogDir',
  'disks.noneSafe': (p: { lost: number; holders: Ids }) =>
    `Do not start yet: in every order at least ${transactions(p.lost)} lost. Copy all directories, and repair ${en(p.holders)} first`,
  'disks.noQuorum': (p: { refusing: Ids }) => `No quorum can form: ${en(p.refusing)} would not start`,
  'disks.wouldLoad': () =>
    'These data would load. For an order of starts, pass the directories of all servers',
  'disks.noList': (p: { isEven: boolean }) =>
    `zablab assumes that these servers are all voters of the ensemble${p.isEven ? ' but one' : ''}. If it has more voters, or observers, pass zoo.cfg, too`,
  'disks.notGiven': (p: { missing: Ids }) =>
    `Not known: the directory of ${en(p.missing)} was not given, and may have later transactions`,
  'disks.noMyid': (p: { name: string; id: number }) =>
    `${p.name} has no file myid, and is taken for server ${p.id}`,
  'disks.nothing': (p: { name: string }) =>
    `${p.name}: this folder has no data directory (myid, version-2) and no log of a server`,
  'disks.badMyid': (p: { name: string }) =>
    `${p.name}: expected the number of the server in the file myid, and nothing else, not even a byte order mark`,
  'disks.idBeyondModel': (p: { name: string; id: string; most: number }) =>
    `${p.name}: its myid is ${p.id}, and zablab takes only 0 to ${p.most}. This limit is zablab's, not ZooKeeper's. In a copy, give the servers smaller ids in the same order`,
  'disks.extendedTypes': (p: { id: number }) =>
    `ZooKeeper allows the id ${p.id} only while extendedTypesEnabled is off, as it is by default`,
  'disks.tooManyLogs': (p: { name: string; logs: number; most: number }) =>
    `${p.name}: the directories have ${p.logs} transaction logs, and zablab reads at most ${p.most}. Pass copies with only the newest snapshots, the last log that begins before them, and all later logs`,
  'disks.sameMyid': (p: { name: string; other: string; id: number }) =>
    `${p.other} and ${p.name} both have the myid ${p.id}`,
  'disks.notListed': (p: { name: string; id: number }) =>
    `${p.name}: its myid, ${p.id}, is not in the list of servers`,
  'disks.tooMany': (p: { most: number }) => `at most ${p.most} servers can be compared`,
  'disks.hugeEpoch': (p: { name: string }) =>
    `${p.name}: its epoch is beyond two million, which the model cannot run`,
  'disks.noStory': (p: { path: string }) =>
    `--out ${p.path}: no quorum of these directories elects a leader, so there is no story`,
};

export const diskMessage = messagesOf(english, chinese);
