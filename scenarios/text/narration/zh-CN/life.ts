/** How servers start: Chinese. */
import type { Translation } from '../../catalogue.ts';
import { who } from './party.ts';
import type { lifeInEnglish } from '../life.ts';
import { type Observation, zxid } from '../words.ts';

const phases: Readonly<Record<Observation<'phaseChanged'>['phase'], string>> = {
  election: '选举',
  discovery: '发现阶段：领导者与法定人数就纪元达成一致',
  synchronization: '同步阶段：领导者使每个跟随者的历史与自己的一致',
  broadcast: '广播阶段：领导者提出提案，法定人数记录日志，领导者提交',
};

const snapshots: Readonly<Record<Observation<'snapshotTaken'>['reason'], string>> = {
  started: '启动时',
  leading: '开始领导时',
  newLeader: '接受领导者之前',
  snapCount: '为缩短日志（snapCount）',
};

export const lifeInChinese: Translation<typeof lifeInEnglish> = {
  'line.step': (p) => `步骤：${p.verb} ${who(p.process)}`,
  'line.diskLoaded': (p) => {
    const loaded = [
      ...(p.snapshot === null ? [] : [`快照 ${zxid(p.snapshot)}`]),
      ...(p.replayed === 0 ? [] : [`日志中的 ${p.replayed} 个事务`]),
    ];
    const loads = loaded.length === 0 ? '在磁盘上没有找到数据' : `载入${loaded.join('，以及')}`;
    const promised = p.acceptedEpoch === p.currentEpoch ? '' : `，已承诺纪元 ${p.acceptedEpoch}`;
    return `服务器 ${p.server} ${loads}：它在 ${zxid(p.zxid)}，处于纪元 ${p.currentEpoch}${promised}`;
  },
  'line.phaseChanged': (p) => `服务器 ${p.server} 进入${phases[p.phase]}`,
  'line.snapshotTaken': (p) => `服务器 ${p.server} ${snapshots[p.reason]}写下快照 ${zxid(p.zxid)}`,
};
