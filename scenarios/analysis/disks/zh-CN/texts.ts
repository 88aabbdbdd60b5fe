import type { Translation } from '../../../text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'log.torn': (p) => `第 ${p.offset} 字节处的记录不完整，将被丢弃`,
  'log.checksum': (p) => `第 ${p.offset} 字节处的记录校验和错误`,
  'log.length': (p) => `第 ${p.offset} 字节处的记录长度不可能成立`,
  'log.header': () => '它的开头不是事务日志的文件头',
  'snapshot.cutShort': () => '它不完整，将被跳过',
  'snapshot.checksum': () => '它的校验和错误，将被跳过',
  'snapshot.header': () => '它的开头不是快照的文件头，将被跳过',
  noSnapshot: () => '没有完好的快照。如果是从 3.4 升级，请设置 snapshot.trust.empty',
  gap: (p) => `日志中缺少 ${p.from} 至 ${p.to}；3.9.4 起会拒绝启动`,
  noLog: () => '没有事务日志。如果 dataLogDir 在别处，请把它放进这个目录，否则最后的 zxid 会偏低',
  noNumber: (p) => `文件 ${p.file} 中没有数字`,
  currentTooLow: (p) => `currentEpoch 为 ${p.current}，低于最后一个 zxid 的纪元 ${p.zxidEpoch}`,
  acceptedTooLow: (p) => `acceptedEpoch 为 ${p.accepted}，低于 currentEpoch（${p.current}）`,
};
