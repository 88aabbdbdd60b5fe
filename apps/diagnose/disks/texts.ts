/** What is wrong with a data directory. */
import { sayInEach } from '../../../scenarios/text/translated.ts';
import { chinese } from './zh-CN/texts.ts';

interface At {
  readonly offset: number;
}

interface TooLarge {
  readonly bytes: number;
  readonly bytesMax: number;
}

const tooLarge = (p: TooLarge): string =>
  `has ${p.bytes} bytes, and the server reads at most ${p.bytesMax}. The file can be read with -Djute.maxbuffer=${p.bytes} or more`;

export const english = {
  'log.torn': (p: At) => `the record at byte ${p.offset} is incomplete, and is dropped`,
  'log.hidden': (p: At) => `the server takes byte ${p.offset} for its end, and drops the data that follow`,
  'log.checksum': (p: At) => `the record at byte ${p.offset} has a wrong checksum`,
  'log.length': (p: At) => `the record at byte ${p.offset} has an impossible length`,
  'log.tooLarge': (p: At & TooLarge) => `the record at byte ${p.offset} is sound, but ${tooLarge(p)}`,
  'log.type': (p: At & { type: number; release: string }) =>
    `the record at byte ${p.offset} has the type ${p.type}, which ${p.release} cannot read`,
  'log.header': () => 'it does not begin like a transaction log',
  'log.empty': () => 'it is empty, as after a full disk',
  'log.noFile': () => 'it has the name of a transaction log, but is not a file',
  'log.deleted': () => 'it is empty, and the server deletes it',
  'log.twin': () =>
    'another log has the same zxid in its name, and the result depends on which is read first. Move the copy out of version-2',
  'snapshot.cutShort': () => 'it is cut short, and is skipped',
  'snapshot.checksum': () => 'its checksum is wrong, and it is skipped',
  'snapshot.header': () => 'it does not begin like a snapshot, and is skipped',
  'snapshot.malformed': () => 'its content is damaged, and it is skipped',
  'snapshot.noFile': () => 'it is not a file, and is skipped',
  'snapshot.inTheWay': () => 'a server that starts without data may have to write a file of this name',
  'snapshot.crash': () => 'its content is damaged so that the server exits, and tries no older snapshot',
  'snapshot.twin': () =>
    'its content is damaged, and a sound snapshot has the same zxid in its name. The server exits if it reads this one first. Move it out of version-2',
  'snapshot.old': (p: { zxid: string }) =>
    `it is older than its name says: it lacks ${p.zxid}, which a server that loads it does not replay from its log. Move it out of version-2`,
  'snapshot.packing': () =>
    'its compression is damaged: the server may load it, skip it, or exit. Move it out of version-2',
  'snapshot.tooLarge': (p: TooLarge) => `it is sound, but is skipped: a znode ${tooLarge(p)}`,
  noSnapshot: () => 'it has logs, but no snapshot',
  noSoundSnapshot: () => 'it has no sound snapshot',
  startsEmpty: () => 'it has no sound snapshot and no log, and starts without its data',
  gap: (p: { from: string; to: string; isRefused: boolean }) =>
    `its logs lack ${p.from} to ${p.to}${p.isRefused ? '; since 3.9.4 a server refuses a gap' : ', and it starts without them'}`,
  moreGaps: (p: { count: number }) => `further gaps in its logs: ${p.count}`,
  outOfOrder: () => 'the names of its logs put their transactions out of order, which is refused since 3.9.4',
  noLog: () =>
    'it has no transaction log. If dataLogDir is elsewhere, put that folder into this one, or the last zxid is too low',
  misplaced: () => 'it is in the wrong folder: with a dataLogDir, all logs must be there, and no snapshot',
  misplacedIgnored: () => 'it is in the wrong folder, so the server does not read it',
  suffixIgnored: () =>
    'its suffix does not hide it from the server. To hide a file, move it out of version-2',
  blankInMyid: () => 'its file myid has white space beside the number',
  noNumber: (p: { file: string }) => `its file ${p.file} holds no number`,
  blankInEpoch: (p: { file: string }) =>
    `its file ${p.file} has white space beside the number, which the server does not accept`,
  notOnlyNumber: (p: { file: string }) => `its file ${p.file} holds something other than an epoch`,
  currentTooLow: (p: { current: number; zxidEpoch: number }) =>
    `currentEpoch is ${p.current}, below the epoch of its last zxid, ${p.zxidEpoch}`,
  epochAdopted: (p: { file: string; current: number }) =>
    `it has stopped while it stored an epoch. It finds ${p.file}, and sets currentEpoch to ${p.current}`,
  adoptedTooLow: (p: { current: number; zxidEpoch: number }) =>
    `it takes ${p.current} from currentEpoch.tmp, below the epoch of its last zxid, ${p.zxidEpoch}. The model cannot run that`,
  acceptedTooLow: (p: { accepted: number; current: number }) =>
    `acceptedEpoch is ${p.accepted}, below currentEpoch, ${p.current}`,
  'remedy.write': (p: { file: string; value: number }) => `write ${p.value}, and nothing else, to ${p.file}`,
  'remedy.myid': () => 'remove the white space from myid',
  'remedy.moveOut': () => 'move it out of version-2',
  'remedy.moveOver': () =>
    'move it to the version-2 of dataLogDir if it is a log, or of dataDir if it is a snapshot',
  'remedy.cut': (p: At) =>
    `restore it from a backup. As a last resort, cut it to ${p.offset} bytes, which loses the records from there on`,
  'remedy.restoreLog': () =>
    'restore it from a backup. As a last resort, move it out of version-2, which loses its records',
  'remedy.maxBuffer': (p: { bytes: number }) => `set -Djute.maxbuffer=${p.bytes} or more on all servers`,
  'remedy.release': () => 'start the server with the release that wrote this log',
  'remedy.snapshot': () => 'restore a snapshot from a backup, with all logs since then',
  'remedy.trustEmpty': () =>
    'after an upgrade from 3.4, set snapshot.trust.empty=true (since 3.5.6). Otherwise restore a snapshot from a backup',
  'remedy.gap': () =>
    'restore the missing logs, or a snapshot that is later than the last gap, from a backup',
  'remedy.names': () => 'name each log after its first zxid, and move copies out of version-2',
};

export const damageText = sayInEach(english, chinese);
