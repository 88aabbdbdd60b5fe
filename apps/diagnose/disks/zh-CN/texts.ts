import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

const tooLarge = (p: { readonly bytes: number; readonly bytesMax: number }): string =>
  `有 ${p.bytes} 字节，而服务器最多读取 ${p.bytesMax} 字节。使用 -Djute.maxbuffer=${p.bytes} 或更大的值即可读取该文件`;

export const chinese: Translation<typeof english> = {
  'log.torn': (p) => `第 ${p.offset} 字节处的记录不完整，将被丢弃`,
  'log.hidden': (p) => `服务器把第 ${p.offset} 字节当作它的结尾，并丢弃其后的数据`,
  'log.checksum': (p) => `第 ${p.offset} 字节处的记录校验和错误`,
  'log.length': (p) => `第 ${p.offset} 字节处的记录长度不可能成立`,
  'log.tooLarge': (p) => `第 ${p.offset} 字节处的记录完好，但${tooLarge(p)}`,
  'log.type': (p) => `第 ${p.offset} 字节处的记录类型为 ${p.type}，${p.release} 无法读取`,
  'log.header': () => '它的开头不是事务日志的文件头',
  'log.empty': () => '它是空文件（例如磁盘写满之后）',
  'log.noFile': () => '它的名称像事务日志，但它不是文件',
  'log.deleted': () => '它是空文件，服务器会删除它',
  'log.twin': () => '另一个日志的名称中有相同的 zxid，结果取决于先读哪一个。请把副本移出 version-2',
  'snapshot.cutShort': () => '它不完整，将被跳过',
  'snapshot.checksum': () => '它的校验和错误，将被跳过',
  'snapshot.header': () => '它的开头不是快照的文件头，将被跳过',
  'snapshot.malformed': () => '它的内容已损坏，将被跳过',
  'snapshot.noFile': () => '它不是文件，将被跳过',
  'snapshot.inTheWay': () => '没有数据的服务器启动时，可能需要写入同名的文件',
  'snapshot.crash': () => '它的内容已损坏，服务器会因此退出，不再尝试更早的快照',
  'snapshot.twin': () =>
    '它的内容已损坏，而另一个完好快照的名称中有相同的 zxid。如果服务器先读到它，就会退出。请把它移出 version-2',
  'snapshot.old': (p) =>
    `它的内容比名称所示的更旧：其中缺少 ${p.zxid}，而加载它的服务器不会从日志重放该事务。请把它移出 version-2`,
  'snapshot.packing': () => '它的压缩数据已损坏：服务器可能加载它、跳过它或退出。请把它移出 version-2',
  'snapshot.tooLarge': (p) => `它完好，但将被跳过：一个 znode ${tooLarge(p)}`,
  noSnapshot: () => '有日志，但没有快照',
  noSoundSnapshot: () => '没有完好的快照',
  startsEmpty: () => '既没有完好的快照，也没有日志，启动后将没有原来的数据',
  gap: (p) =>
    `日志中缺少 ${p.from} 至 ${p.to}${p.isRefused ? '；3.9.4 起服务器会因缺口而拒绝启动' : '，它会在缺少这些事务的情况下启动'}`,
  moreGaps: (p) => `日志中还有 ${p.count} 处缺口`,
  outOfOrder: () => '日志的名称使事务顺序错乱，3.9.4 起会拒绝启动',
  noLog: () => '没有事务日志。如果 dataLogDir 在别处，请把它放进这个目录，否则最后的 zxid 会偏低',
  misplaced: () => '它放错了目录：设置 dataLogDir 后，所有日志都必须在其中，而快照不能在其中',
  misplacedIgnored: () => '它放错了目录，因此服务器不会读取它',
  suffixIgnored: () => '后缀不能让服务器忽略它。要让文件被忽略，请把它移出 version-2',
  blankInMyid: () => 'myid 文件中的数字旁有空白字符',
  noNumber: (p) => `文件 ${p.file} 中没有数字`,
  blankInEpoch: (p) => `文件 ${p.file} 中的数字旁有空白字符，服务器不接受这种写法`,
  notOnlyNumber: (p) => `文件 ${p.file} 的内容不是纪元`,
  currentTooLow: (p) => `currentEpoch 为 ${p.current}，低于最后一个 zxid 的纪元 ${p.zxidEpoch}`,
  epochAdopted: (p) => `它在保存纪元时停止。它会发现 ${p.file}，并把 currentEpoch 设为 ${p.current}`,
  adoptedTooLow: (p) =>
    `它从 currentEpoch.tmp 取得 ${p.current}，低于最后一个 zxid 的纪元 ${p.zxidEpoch}。模型无法运行这种情况`,
  acceptedTooLow: (p) => `acceptedEpoch 为 ${p.accepted}，低于 currentEpoch（${p.current}）`,
  'remedy.write': (p) => `在 ${p.file} 中只写入 ${p.value}`,
  'remedy.myid': () => '删除 myid 中的空白字符',
  'remedy.moveOut': () => '把它移出 version-2',
  'remedy.moveOver': () =>
    '如果是日志，把它移到 dataLogDir 的 version-2；如果是快照，移到 dataDir 的 version-2',
  'remedy.cut': (p) => `从备份恢复它。万不得已时把它截断为 ${p.offset} 字节，此后的记录会丢失`,
  'remedy.restoreLog': () => '从备份恢复它。万不得已时把它移出 version-2，其中的记录会丢失',
  'remedy.maxBuffer': (p) => `在所有服务器上设置 -Djute.maxbuffer=${p.bytes} 或更大的值`,
  'remedy.release': () => '用写入该日志的版本启动服务器',
  'remedy.snapshot': () => '从备份恢复一个快照及其后的所有日志',
  'remedy.trustEmpty': () =>
    '如果是从 3.4 升级，请设置 snapshot.trust.empty=true（3.5.6 起）；否则从备份恢复一个快照',
  'remedy.gap': () => '从备份恢复缺少的日志，或恢复一个晚于最后一处缺口的快照',
  'remedy.names': () => '按第一个 zxid 为每个日志命名，并把副本移出 version-2',
};
