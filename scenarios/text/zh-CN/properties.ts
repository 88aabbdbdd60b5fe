/** What properties are called and what they mean: Chinese. In the order of the catalogue. */
import { type PropertyName, propertyTitle } from '../../../model/index.ts';
import type { Translation } from '../catalogue.ts';
import type { propertiesInEnglish } from '../properties.ts';
import type { propertySentencesInEnglish } from '../propertySentences.ts';

/** Title and sentence. */
type ChineseText = readonly [title: string, sentence: string];

const texts: Readonly<Record<PropertyName, ChineseText>> = {
  // The Zab paper
  'leadership uniqueness': [
    '领导者唯一',
    '一个纪元自始至终只有一个领导者：无论谁崩溃，都不会有第二台服务器在其中确立领导。',
  ],
  integrity: [
    '完整性',
    '服务器应用的事务，必由其 zxid 所属纪元的领导者提出过，或在运行之前已在某块磁盘上；每个事务只应用一次。',
  ],
  agreement: ['一致性', '任意两台正在服务的服务器中，必有一台已应用另一台所应用的一切。'],
  'total order': ['全序', '若一台服务器先应用一个事务、后应用另一个，则凡应用后者的服务器都是如此。'],
  'prefix consistency': ['前缀一致', '任意两台正在服务的服务器中，必有一台的应用序列是另一台的前缀。'],
  'local primary order': [
    '本地主序',
    '服务器应用某个领导者的提案时，必已先应用该领导者在此之前提出的一切提案。',
  ],
  'global primary order': ['全局主序', '服务器先应用较旧纪元的提案，再应用较新纪元的提案。'],
  'primary integrity': [
    '主完整性',
    '领导者在提出任何提案之前，已应用更旧纪元中任何服务器当时或日后应用的一切。',
  ],
  // Recovery
  'nothing answered is lost': [
    '已答复的写入不丢失',
    '凡已答复客户端的写入，都在其后确立的每一个领导者的历史之中。',
  ],
  'leader completeness': ['领导者完备', '确立的领导者拥有更旧纪元的领导者提交过的一切。'],
  'truncation durability': [
    '截断不失',
    'TRUNC 和 SNAP 都不会从跟随者或观察者那里移除它已应用的事务，或凭它自己的确认而提交的事务。',
  ],
  'history consistency': [
    '历史一致',
    '任意两台已承认同一纪元领导者的服务器中，必有一台的日志是另一台日志的前缀。',
  ],
  'one payload a zxid': ['一个 zxid 只有一个事务', '绝不会有两个不同的事务以同一个 zxid 提出。'],
  'log matching': ['日志匹配', '两份日志若各有一个 zxid 相同的事务，则二者是同一个事务。'],
  contiguity: [
    '连续性',
    '服务器应用的事务没有空缺：每个计数都比上一个大 1，或是更新纪元的第一个；它声称拥有的，它都拥有。',
  ],
  'restart equals memory': [
    '重启保留已确认的状态',
    '重启所能找回的，是已提交内容的一个前缀，其后是该服务器自己记录的内容，并且至少包含它确认过的一切。',
  ],
  'epochs never decrease': [
    '纪元不减',
    '服务器承诺过的纪元，以及它承认其领导者的纪元，无论怎样崩溃都不会减小。',
  ],
  'new epoch is later': [
    '新纪元更高',
    '领导者提出的纪元，高于它自己承诺过的纪元，也高于在此之前前来的每台服务器所告知的已承诺纪元。',
  ],
  'acknowledged is synced': ['先落盘后确认', '服务器只有在提案已写入磁盘并同步之后，才会确认它。'],
  'committed is on a quorum of disks': [
    '提交的事务已在法定人数的磁盘上',
    '领导者提交提案时，该提案已同步到构成法定人数的服务器的磁盘上。',
  ],
  'history before NEWLEADER': [
    '历史落盘后才确认 NEWLEADER',
    '跟随者只有在纪元和领导者的全部历史都已写入磁盘并同步之后，才会确认 NEWLEADER。',
  ],
  'history is applied before serving': [
    '先应用历史再服务',
    '跟随者只有在应用了已写入日志的历史之后，才会开始服务。',
  ],
  'no bad state': ['没有违反协议', '不会有服务器收到在各方都遵守协议时不可能出现的消息。'],
  // Election
  'one backed leader': [
    '每轮只选出一个领导者',
    '同一轮中，不会有两台服务器同时担任领导者，且各有法定人数的选票支持。',
  ],
  'honest tally': [
    '计票属实',
    '参与者据以作出决定的每一票，都确由其投票者投出；若投票者当时也在寻找领导者，则是在该轮投出。',
  ],
  'quorum behind a decision': [
    '领导者由法定人数选出',
    '服务器只有凭法定人数的选票，并且只在自己所处的那一轮中，才会成为领导者。',
  ],
  'order of votes': ['选票次序一致', '没有一张选票既优于又劣于另一张选票。'],
  // Znodes, sessions and watches
  'a leader counts itself': [
    '领导者把自己算在内',
    '服务器看到法定人数在本轮跟随自己就开始领导，参与选定纪元，并在连同自己在内的法定人数确认 NEWLEADER 后就开始服务。',
  ],
  'one configuration per version': ['每个版本一份配置', '同一个版本在所有服务器上表示相同的成员。'],
  'configuration never goes back': [
    '配置不会倒退',
    '服务器当前配置的版本只增不减，重启后也是如此，除非重写它的 zoo.cfg。',
  ],
  'configurations form a chain': [
    '配置构成一条链',
    '一份配置首先由领导者启用，接在最新的配置之后，且新旧配置各有法定人数确认。关闭重配置时，服务器不会更改成员。',
  ],
  'no leader under an older configuration': [
    '旧配置下不再有领导者',
    '一份配置在任何服务器上启用之后，同一纪元或之后的纪元不会在更旧的配置下确立领导者。',
  ],
  'a learner follows its configuration': [
    '学习者遵循其配置',
    '提供服务的学习者已启用领导者的配置以及同步期间提交的每次变更，其角色与配置一致。',
  ],
  'one change at a time': ['一次只做一项变更', '只有没有未完成的配置时，领导者才提出新的配置。'],
  'no commit after a hand-over': ['交接之后不再提交', '领导者指定继任者之后不再提交任何事务。'],
  'a change ends': ['变更终会结束', '故障结束后，有未完成配置的领导者会及时启用它或退位。'],
  'equal trees': ['数据树相同', '两台服务器应用了相同的事务，就有相同的 znode 和会话。'],
  'no ephemeral outlives its session': [
    '临时节点不比会话更长久',
    '服务器应用了会话的结束之后，不再有该会话的临时节点。',
  ],
  'a live session does not expire': [
    '活跃的会话不会过期',
    '只要客户端保持连接并发送心跳，且其服务器能联系到领导者，会话就不会过期。',
  ],
  'a session resumes if it is open': [
    '会话未结束才能恢复',
    '客户端重新连接时，会话若未结束则继续有效，若已结束则客户端得知它已过期。',
  ],
  'only a leader expires sessions': [
    '只有领导者使会话过期',
    '只有正在服务的领导者才会结束沉默客户端的会话。',
  ],
  'a new leader restarts each session timeout': [
    '新领导者为每个会话重新计时',
    '领导者开始服务时，其数据树中每个会话的超时都从头开始计时。',
  ],
  'no client sees an older state': [
    '客户端不会看到更旧的状态',
    '在同一会话中，无论由哪台服务器答复，后一个答复所依据的状态都不旧于前一个。',
  ],
  'an event comes before the data': [
    '事件先于数据',
    '客户端先收到监视事件，然后才会收到能反映该变化的答复。',
  ],

  // Liveness
  'answers are current': [
    '回复不落后',
    '回复的 zxid 不低于其中节点的 zxid；sync 的回复涵盖客户端请求时该纪元的领导者已提交的事务。',
  ],
  'replies match the reference': [
    '回复与参考服务器一致',
    '每个回复都与单台服务器按顺序执行已提交的请求、直到该回复的 zxid 时给出的回复相同。',
  ],
  'events match the reference': [
    '事件与参考服务器一致',
    '客户端收到的事件恰好是其监视和已提交的请求所应产生的事件，顺序一致，且先于来自更新状态的任何回复。',
  ],
  'writes keep their client order': [
    '写入保持客户端的顺序',
    '一个会话的写入按客户端发送的顺序生效，即使更换了连接也是如此。',
  ],
  'a leader is established': [
    '确立领导者',
    '彼此连通、不再受干扰且构成法定人数的服务器，会及时确立一个领导者，并始终保有领导者。',
  ],
  'a write is answered': [
    '写入得到答复',
    '在不再受干扰的集群中向服务器发出的写入，会及时提交并得到答复，除非该服务器拒绝它或断开客户端。不断重试的客户端终会得到答复。',
  ],
  'a write reaches everybody': [
    '写入到达每台服务器',
    '在不再受干扰的集群中提交的事务，会及时应用到其中每台服务器；只有承诺过比领导者更晚纪元的服务器例外。',
  ],
  'a watch fires': [
    '监视会触发',
    '故障结束后，只要被监视的 znode 发生了变化，保持连接的客户端就会及时收到事件。',
  ],
  'a silent session expires': [
    '沉默的会话会过期',
    '故障结束后，客户端保持沉默的会话会及时结束，且其结束会被提交。',
  ],
  // Situations in an election
  'vote changed': ['改投选票', '一台服务器放弃自己的选票，改投更优的选票。'],
  'round adopted': ['采用更高的轮次', '一台服务器得知更高的轮次，并在其中重新开始。'],
  'finalize wait renewed': ['最后等待重新开始', '一条无关紧要的消息使服务器在决定之前再等一次。'],
  'finalize wait broken': ['最后等待被打断', '更优的选票恰在服务器即将作出决定时到来。'],
  'joined a running ensemble': [
    '加入运行中的集群',
    '一台服务器发现已有领导者在工作，无论自己的选票如何，都加入它。',
  ],
  'challenge lost': ['由编号较大者连接', '一台服务器放弃自己拨出的连接，因为编号更大的一方会回拨。'],
  'elected in vain': ['当选但未确立', '一台服务器当选，却在确立之前放弃。'],
  'stepped down': ['卸任', '已确立的领导者发现自己失去了法定人数，于是卸任。'],
  'counter rolled over': ['zxid 计数用尽', '领导者用尽了本纪元的计数，为开启新的纪元而卸任。'],
  'two are LEADING': ['两台服务器同处 LEADING', '一台服务器进入 LEADING，而另一台仍处于这一状态。'],
  'two are established': ['两个领导者并存', '新的领导者已经确立，而旧纪元的领导者尚不知道自己已被取代。'],
  // Situations in synchronisation, broadcast and recovery
  'epoch refused': ['拒绝纪元', '一台服务器找到的领导者，其纪元低于自己已承诺的纪元。'],
  'learner ahead': ['服务器领先于领导者', '领导者发现来加入的服务器拥有的比自己更多，于是断开它。'],
  'synchronised by DIFF': ['经 DIFF 同步', '来加入的服务器收到自己所缺少的事务。'],
  'synchronised from disk': ['由磁盘日志同步', '来加入的服务器收到只有磁盘日志还保留着的事务。'],
  'synchronised by SNAP': ['经 SNAP 同步', '来加入的服务器收到整个数据库。'],
  'history truncated': ['截断历史', '一台服务器从日志中截去无人提交过的内容。'],
  'joined under load': ['负载之下加入', '一台服务器在提案往来之际加入，并在 NEWLEADER 之前收到这些提案。'],
  'observer up to date': ['观察者就绪', '一台观察者完成同步，开始服务。'],
  'ACK of NEWLEADER mistaken': [
    '迟到的 NEWLEADER ACK 未计入',
    '领导者把对提案的 ACK 当作对 NEWLEADER 的 ACK，因而没有计入（ZOOKEEPER-4685）。',
  ],
  'logged transactions applied': ['应用日志余项', '角色结束时，日志中的内容不论是否已提交，都进入数据树。'],
  'delivered before synced': ['先应用后落盘', '一台服务器应用了自己的磁盘上还没有的事务：其他服务器已有它。'],
  'snapshot by count': [
    '达到 snapCount 后写快照',
    '一台服务器记录的事务已足够多，于是写快照，并换用新的日志文件。',
  ],
  'slow follower dropped': ['断开缓慢的跟随者', '一台跟随者回应 ping，却没有及时确认提案：领导者断开了它。'],
  'a proposal survives its leader': ['提案幸存', '旧领导者提出而从未提交的事务，随新领导者的历史一同提交。'],
  'a proposal is lost': ['提案消失', '旧领导者提出而从未提交的事务，从一台服务器的日志或内存中被移除。'],
};

const textOf = (name: string): ChineseText | undefined =>
  Object.hasOwn(texts, name) ? (texts as Readonly<Record<string, ChineseText>>)[name] : undefined;

export const propertiesInChinese: Translation<typeof propertiesInEnglish> = {
  'property.name': ({ name }) => textOf(name)?.[0] ?? name,
};

export const propertySentencesInChinese: Translation<typeof propertySentencesInEnglish> = {
  'property.sentence': ({ name }) => textOf(name)?.[1] ?? '',
};

/** @returns Its title in Chinese, followed by the English one, which stories accept. */
export function propertyInChinese(name: string): string {
  // It is judged at the end of a run, and is not in the catalogue.
  const title = name === 'the ensemble has a leader' ? '集群有领导者' : textOf(name)?.[0];
  return title === undefined ? name : `${title}（${propertyTitle(name)}）`;
}
