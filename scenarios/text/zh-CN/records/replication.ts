/** The properties and variants of synchronisation, broadcast and recovery: Chinese. */
import type { Facts } from '../../../../model/properties/harm.ts';
import type { PropertyTranslations, VariantTranslations } from './translations.ts';

const place = (p: Facts, key: string): string => (p.has(key) ? `紧接在 {${key}:zxid} 之后` : '是第一个事务');
const twoPayloads = '服务器 {server} 上出现了另一个同样使用 zxid {zxid} 的不同事务';

export const properties = {
  integrity: {
    title: '完整性',
    sentence:
      '服务器应用的事务，必由其 zxid 所属纪元的领导者提出过，或在运行之前已在某块磁盘上；每个事务只应用一次。',
    damage: (p) =>
      p.why === 'again'
        ? '服务器 {server} 两次应用了 {entry}'
        : '服务器 {server} 应用了 {entry}，而该 epoch 的领导者从未提议过它',
  },
  agreement: {
    title: '一致性',
    sentence: '任意两台正在服务的服务器中，必有一台已应用另一台所应用的一切。',
    damage: '服务器 {server} 应用了 {entry}，而已应用的最长历史中没有它',
    consequence: '出现服务器之间的不一致',
  },
  'total order': {
    title: '全序',
    sentence: '若一台服务器先应用一个事务、后应用另一个，则凡应用后者的服务器都是如此。',
    damage: (p) =>
      `服务器 {server} 应用的 {entry} ${place(p, 'after')}，而在已应用的最长历史中它${place(p, 'expected')}`,
  },
  'prefix consistency': {
    title: '前缀一致',
    sentence: '任意两台正在服务的服务器中，必有一台的应用序列是另一台的前缀。',
    damage: (p) =>
      `服务器 {server} 的历史与已应用的最长历史不同${p.has('found') && p.has('expected') ? '：应为 {expected:zxid} 的位置是 {found:zxid}' : ''}`,
    consequence: '出现服务器之间的不一致',
  },
  'local primary order': {
    title: '本地主序',
    sentence: '服务器应用某个领导者的提案时，必已先应用该领导者在此之前提出的一切提案。',
    damage: (p) => `服务器 {server} 应用 {entry} 的顺序不对：它${place(p, 'last')}`,
  },
  'global primary order': {
    title: '全局主序',
    sentence: '服务器先应用较旧纪元的提案，再应用较新纪元的提案。',
    damage: '服务器 {server} 在纪元更新的 {after:zxid} 之后应用了 {entry}',
  },
  'primary integrity': {
    title: '主完整性',
    sentence: '领导者在提出任何提案之前，已应用更旧纪元中任何服务器当时或日后应用的一切。',
    damage: '服务器 {leader} 成为 Leader，却没有已被应用过的 {entry}',
  },
  'nothing answered is lost': {
    title: '已应答的写入不丢失',
    sentence: '凡已应答客户端的写入，都在其后确立的每一个领导者的历史之中。',
    damage: (p) =>
      p.has('epoch')
        ? `领导者 {leader} 没有${p.why === 'before' ? '运行之前已提交' : '已应答'}的 {entry}`
        : '服务器 {server} 用来应答客户端的历史与已应用的最长历史不同',
    consequence: '丢失已应答的写入',
  },
  'leader completeness': {
    title: '领导者完备',
    sentence: '确立的领导者拥有更旧纪元的领导者提交过的一切。',
    damage: (p) =>
      p.has('newest')
        ? '服务器 {leader} 提交了 {entry}，而纪元 {newest} 的领导者没有它'
        : '服务器 {leader} 成为 Leader，却没有已提交的 {entry}',
    consequence: '丢失已提交的写入',
  },
  'truncation durability': {
    title: '截断不失',
    sentence: 'TRUNC 和 SNAP 都不会从跟随者或观察者那里移除它已应用的事务，或凭它自己的确认而提交的事务。',
    damage: '服务器 {server} 被要求删除已提交的 {entry}',
    consequence: '丢失已提交的写入',
  },
  'history consistency': {
    title: '历史一致',
    sentence:
      '任意两台已承认同一纪元领导者的服务器中，必有一台的日志是另一台日志的前缀。领导者向每个学习者发送它缺少的内容。',
    damage: (p) => {
      const isLog = p.values['where'] === 'log';
      if (!p.has('zxid')) return '服务器 {server} 的历史与其领导者 {leader} 不同';
      if (p.values['server'] === p.values['leader'])
        return '领导者 {server} 的日志里有 {entry}，它发出的历史里却没有';
      return `服务器 {server} 的${isLog ? '日志' : '数据树'}里有 {entry}，其领导者 {leader} 的历史在此处却${p.has('expected') ? '是 {expected:zxid}' : '没有'}`;
    },
  },
  'one transaction per zxid': {
    title: '一个 zxid 只有一个事务',
    sentence: '绝不会有两个不同的事务以同一个 zxid 提出，且每个 zxid 都高于其领导者已应用的事务。',
    damage: (p) =>
      p.why === 'low' ? '领导者 {server} 已应用 {last:zxid}，却以 zxid {zxid} 提出事务' : twoPayloads,
  },
  'applied is committed': {
    title: '先提交后应用',
    sentence: '正在服务的服务器（只读服务器除外）只有在领导者提交某个事务之后，才会应用它或应答该写入。',
    damage: (p) =>
      `服务器 {server} ${{ answered: '应答了', serves: '开始服务时带有' }[p.why] ?? '应用了'} {entry}，而领导者只提交到 {committed:zxid}`,
  },
  'log matching': {
    title: '日志匹配',
    sentence: '两份日志若各有一个 zxid 相同的事务，则二者是同一个事务。',
    damage: twoPayloads,
  },
  contiguity: {
    title: '连续性',
    sentence:
      '服务器应用的事务没有空缺：每个计数都比上一个大 1，或是更新纪元的第一个；它声称拥有的，它都拥有。',
    damage: (p) =>
      p.has('claimed')
        ? '服务器 {server} 位于 {lastProcessedZxid:zxid}，但到该 zxid 的 {claimed} 个事务中它只有 {has} 个'
        : `服务器 {server} 应用的事务不连续：{entry} ${place(p, 'after')}`,
  },
  'restart preserves acknowledged state': {
    title: '重启保留已确认的状态',
    sentence:
      '重启所能找回的，是已提交内容的一个前缀，其后是该服务器自己记录的内容，并且至少包含它确认过的一切。',
    damage: (p) =>
      p.has('acked')
        ? `服务器 {server} 确认过 {acked:zxid}，${p.has('lacks') ? '重启后却会缺少 {lacks:zxid}：其磁盘只能完整地恢复到' : '重启后却位于'} {found:zxid}`
        : `服务器 {server} 从磁盘加载时，{entry} ${place(p, 'after')}，${p.why === 'misplaced' ? `而它本应${place(p, 'expected')}` : '而它不该在那里'}`,
    consequence: '有服务器丢失它已确认的写入',
  },
  'proposals are synced before their ACK': {
    title: '先落盘后确认',
    sentence: '服务器只有在提案已写入磁盘并同步之后，才会确认它。',
    damage: '服务器 {server} 在 {entry} 落盘之前就确认了它，其磁盘止于 {synced:zxid}',
  },
  'committed is on a quorum of disks': {
    title: '提交的事务已在法定人数的磁盘上',
    sentence:
      '领导者提交提案时，该提案已同步到构成法定人数的服务器的磁盘上。法定人数一确认，领导者就按顺序提交。',
    damage: '服务器 {server} 提交了 {entry}，但拥有它的磁盘不够法定人数（拥有它的服务器：{voters}）',
  },
  'history is synced before the ACK of NEWLEADER': {
    title: '历史落盘后才确认 NEWLEADER',
    sentence:
      '跟随者只有在纪元和领导者的全部历史都已写入磁盘并同步之后，才会确认 NEWLEADER。它先保存历史，再保存纪元。',
    damage: (p) =>
      p.why === 'epochFirst'
        ? '服务器 {server} 保存了 currentEpoch {epoch}，而其磁盘止于 {synced:zxid}，还没有领导者 {leader} 的 {entry}'
        : `${p.has('zxid') ? '{entry}' : '纪元 {epoch}'} 尚未落盘，服务器 {server} 就接受了领导者 {leader}`,
  },
  'history is applied before serving': {
    title: '先应用历史再服务',
    sentence: '跟随者只有在应用了已写入日志的历史之后，才会开始服务。',
    damage: '服务器 {server} 还没有应用 {entry} 就开始服务',
  },
  'no protocol violation': {
    title: '没有违反协议',
    sentence: '不会有服务器收到在各方都遵守协议时不可能出现的消息，也不会有服务器以不成立的理由放弃。',
    damage: (p) =>
      ({
        proposalGap: '服务器 {server} 收到 {peer} 的 PROPOSAL {zxid}，而它等待的是 {expected:zxid}',
        commitMismatch:
          '服务器 {server} 收到 {peer} 的 COMMIT {zxid}，而它最早的待提交提案是 {expected:zxid}',
        commitWithoutProposal: '服务器 {server} 收到 {peer} 的 COMMIT {zxid}，而它没有待提交的提案',
        ackUnknown: '服务器 {server} 收到 {peer} 的 ACK {zxid}，而它没有这个提案',
        newLeaderAckOfOtherEpoch:
          '服务器 {server} 收到 {peer} 的 ACK {zxid}，而它等待的是 NEWLEADER 的 ACK（{expected:zxid}）',
        truncToUnknown: '服务器 {server} 收到 {peer} 的 TRUNC {zxid}，却无法在该处截断日志',
        committedLogGap: '服务器 {server} 即将应用 {zxid}，却缺少它之前的事务',
      })[p.why] ?? '服务器 {server} 收到来自 {peer} 的消息，却无法处理',
  },
  'a request is answered': {
    title: '请求得到应答',
    sentence:
      '在不再受干扰的集群中，每个请求都会及时得到应答，除非服务器断开客户端。即使客户端已经离开，领导者也会提交每个提案，否则就退位。不断重试的客户端终会得到应答。',
    damage: (p) =>
      `没有任何故障在起作用，${
        {
          uncommitted: '领导者 {server} 从 {sinceUs} 起既没有提交 {entry}，也没有退位',
          held: '服务器 {server} 从 {sinceUs} 起一直压着一个请求不应答',
        }[String(p.values['what'])] ?? '客户端 {client} 从 {sinceUs} 起一直在等服务器 {server} 应答请求'
      }`,
  },
  'a write reaches every server': {
    title: '写入到达每台服务器',
    sentence:
      '在不再受干扰的集群中提交的事务，会及时应用到其中每台服务器；例外是承诺过比领导者更晚纪元的服务器，以及因操作流程中止而投票者列表不同的服务器。',
    damage: '到 {deadlineUs}，已提交的写入 {entry} 仍没有到达服务器 {servers}',
  },
  'synchronised by DIFF': { title: '经 DIFF 同步', sentence: '来加入的服务器收到自己所缺少的事务。' },
  'synchronised from disk': {
    title: '由磁盘日志同步',
    sentence: '来加入的服务器收到只有磁盘日志还保留着的事务。',
  },
  'synchronised by SNAP': { title: '经 SNAP 同步', sentence: '来加入的服务器收到整个数据库。' },
  'history truncated': { title: '截断历史', sentence: '一台服务器从日志中截去无人提交过的内容。' },
  'joined under load': {
    title: '负载之下加入',
    sentence: '一台服务器在提案往来之际加入，并在 NEWLEADER 之前收到这些提案。',
  },
  'observer up to date': { title: '观察者就绪', sentence: '一台观察者完成同步，开始服务。' },
  'late NEWLEADER ACK not counted': {
    title: '迟到的 NEWLEADER ACK 未计入',
    sentence: '领导者把对提案的 ACK 当作对 NEWLEADER 的 ACK，因而没有计入（ZOOKEEPER-4685）。',
  },
  'logged transactions applied': {
    title: '应用日志余项',
    sentence: '角色结束时，日志中的内容不论是否已提交，都进入数据树。',
  },
  'applied before synced': {
    title: '先应用后落盘',
    sentence: '一台服务器应用了自己的磁盘上还没有的事务：其他服务器已有它。',
  },
  'snapshot after snapCount transactions': {
    title: '达到 snapCount 后写快照',
    sentence: '一台服务器记录的事务已足够多，于是写快照，并换用新的日志文件。',
  },
  'slow follower dropped': {
    title: '断开缓慢的跟随者',
    sentence: '一台跟随者回应 ping，却没有及时确认提案：领导者断开了它。',
  },
  'a proposal survives its leader': {
    title: '提案幸存',
    sentence: '旧领导者提出而从未提交的事务，随新领导者的历史一同提交。',
  },
  'a proposal is lost': {
    title: '提案消失',
    sentence: '旧领导者提出而从未提交的事务，从一台服务器的日志或内存中被移除。',
  },
} satisfies Partial<PropertyTranslations>;

export const variants = {
  'ZOOKEEPER-2845': '选举后内存与日志不一致',
  'ZOOKEEPER-3911': '历史写入日志前就确认 NEWLEADER',
  'ZOOKEEPER-4643': '先存纪元后存历史',
  'ZOOKEEPER-4646': '历史仍在写入时就确认 NEWLEADER',
  'ZOOKEEPER-1282': '到 UPTODATE 才存纪元',
  'log-writer-first': '事务先于 NEWLEADER 被确认',
  'ZOOKEEPER-4394': 'UPTODATE 之前的 COMMIT 找不到提议',
  'ZOOKEEPER-3023': '跟随者尚未应用历史就开始服务',
  'ZOOKEEPER-4712': '写日志的线程比角色活得更久',
  'ZOOKEEPER-3642': 'SNAP 中断后内存超前于磁盘',
  'ZOOKEEPER-2355': 'DIFF 未完就采用领导者的 zxid',
  'ZOOKEEPER-962': '进行中的事务不发给新加入者',
  'ZOOKEEPER-1154': '历史不同仍发送 DIFF',
  'ZOOKEEPER-1156': 'TRUNC 多删一个事务',
  'ack-outlives-log': '事务被截断后其 ACK 仍有效',
  'ZOOKEEPER-4882': '日志写不进时内存超前',
  'deleted-log-stays-open': '写入进了已删除的日志',
  'leads-without-epoch': '领导者没有存下纪元就继续',
  'ZOOKEEPER-5094': 'TRUNC 中断后内存超前于日志',
  'trunc-of-committed': '已提交的事务被截断后重发',
  'ZOOKEEPER-1549': '快照带回已截断的事务',
  'trunc-keeps-next': 'TRUNC 留下一条记录',
  'ZOOKEEPER-1319': '空的学习者被当作最新',
  'ZOOKEEPER-2099': '从日志发送有空洞的历史',
  'trunc-after-snap': 'SNAP 之后的 TRUNC 使进程退出',
  'snap-keeps-log': '已丢弃的事务留在日志里',
  'ZOOKEEPER-1136': 'NEWLEADER 超过历史先到',
  'ZOOKEEPER-1551': '观察者同步时漏掉提交',
  'no-trunc': '学习者从不截断日志',
  'skip-initial-history': '不发送以前纪元的历史',
  'ack-before-sync': '落盘前就确认提议',
  'own-ack-at-proposal': '领导者落盘前就计入自己的确认',
  'commit-out-of-order': '提议不按顺序提交',
  'observers-count': '观察者的确认也计入',
  'no-rollover': '计数器用尽后领导者不退位',
  'epoch-not-in-zxid': '新 zxid 中没有纪元',
  'no-step-down': '失去法定人数的领导者仍在领导',
  'ZOOKEEPER-2247': '写不了日志的领导者仍在领导',
  'deliver-at-proposal': '提交前就应用事务',
  'commit-queue-survives': '旧的提交在下一角色中应用',
  'apply-twice': '同步时的事务被应用两次',
} satisfies Partial<VariantTranslations>;
