/** What is wrong with a data directory. */
import { sayInEach } from '../../text/translated.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  'log.torn': (p: { offset: number }) => `the record at byte ${p.offset} is incomplete, and is dropped`,
  'log.checksum': (p: { offset: number }) => `the record at byte ${p.offset} has a wrong checksum`,
  'log.length': (p: { offset: number }) => `the record at byte ${p.offset} has an impossible length`,
  'log.header': () => 'it does not begin like a transaction log',
  'snapshot.cutShort': () => 'it is cut short, and is skipped',
  'snapshot.checksum': () => 'its checksum is wrong, and it is skipped',
  'snapshot.header': () => 'it does not begin like a snapshot, and is skipped',
  noSnapshot: () => 'it has no sound snapshot. After an upgrade from 3.4, set snapshot.trust.empty',
  gap: (p: { from: string; to: string }) =>
    `its logs lack ${p.from} to ${p.to}; since 3.9.4 it refuses to start`,
  noLog: () =>
    'it has no transaction log. If dataLogDir is elsewhere, put that folder into this one, or the last zxid is too low',
  noNumber: (p: { file: string }) => `its file ${p.file} holds no number`,
  currentTooLow: (p: { current: number; zxidEpoch: number }) =>
    `currentEpoch is ${p.current}, below the epoch of its last zxid, ${p.zxidEpoch}`,
  acceptedTooLow: (p: { accepted: number; current: number }) =>
    `acceptedEpoch is ${p.accepted}, below currentEpoch, ${p.current}`,
};

export const damageText = sayInEach(english, chinese);
