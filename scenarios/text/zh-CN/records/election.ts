/** The properties and variants of elections, epochs and discovery: Chinese. */
import type { PropertyTranslations, VariantTranslations } from './translations.ts';

export const properties = {
  'leadership uniqueness': {
    title: '领导者唯一',
    sentence:
      '在一个纪元中，只有一台服务器能得到法定人数的跟随承诺。未开启 reconfigEnabled 时，投票者列表不同的服务器不会各自接受写入。',
    damage: (p) => `服务器 {leaders} ${p.has('epoch') ? '都把纪元 {epoch} 当作自己的' : '都能各自接受写入'}`,
    consequence: '有两台服务器得到同一个纪元，或各自接受写入',
  },
  'epochs never decrease': {
    title: '纪元不减',
    sentence:
      '服务器承诺过的纪元，以及它承认其领导者的纪元，无论怎样崩溃都不会减小：服务器依赖它们之前，它们已经落盘。服务器对每个纪元只承诺一次，并且恰好拒绝低于其承诺的纪元。',
    damage: (p) =>
      p.why === 'belowPromise'
        ? '服务器 {server} 已承诺纪元 {before}，却跟随纪元 {after}'
        : `服务器 {server} ${p.why === 'unstored' ? '依赖 {epoch}Epoch {before}，存下的却是' : '的 {epoch}Epoch 从 {before} 退回到'} {after}`,
  },
  'a new epoch is higher': {
    title: '新纪元更高',
    sentence: '领导者提出的纪元，高于它自己承诺过的纪元，也高于在此之前前来的每台服务器所告知的已承诺纪元。',
    damage: '服务器 {leader} 提议纪元 {epoch}，而 {by} 已经承诺过纪元 {promised}',
  },
  'one elected leader per round': {
    title: '每轮只选出一个领导者',
    sentence: '同一轮中，不会有两台服务器同时担任领导者，且各有法定人数的选票支持。',
    damage: '服务器 {leaders} 在第 {round} 轮都当选了',
    consequence: '出现两个领导者',
  },
  'counted votes were cast': {
    title: '计票属实',
    sentence:
      '参与者据以作出决定的每一票，都确由其投票者投出；若投票者当时也在寻找领导者，则是在该轮投出。服务器只计每个投票者最新的一票，不会漏掉法定人数或更优的选票。',
    damage: (p) =>
      ({
        oldRound: '服务器 {server} 在第 {ownRound} 轮仍计入 {voter} 第 {round} 轮的选票',
        notOnce: '服务器 {server} 应把 {voter} 投给 {vote} 的选票恰好计一次，计入的却是：{votes}',
        quorumOverlooked: '服务器 {server} 已有法定人数（{voters}）投给 {vote} 的选票，却没有开始最后的等待',
        betterOverlooked: '{voter} 投给 {vote} 的选票更优，服务器 {server} 却仍在等待选定 {own}',
      })[p.why] ??
      '服务器 {server} 在第 {round} 轮把 {voter} 计入选票 {vote}，但 {voter} 在该轮并未选定这张选票',
  },
  'quorum behind a decision': {
    title: '领导者由法定人数选出',
    sentence: '服务器只有凭法定人数在它所处的那一轮中投出的选票，或通过重配置时的交接，才会成为领导者。',
    damage: (p) =>
      p.values['round'] === p.values['ownRound']
        ? '服务器 {leader} 未得到法定人数的选票就成了 Leader（选票来自：{voters}）'
        : '服务器 {leader} 处于第 {ownRound} 轮，却凭第 {round} 轮的选票成了 Leader',
  },
  'vote order is consistent': {
    title: '选票次序一致',
    sentence:
      '没有一张选票既优于又劣于另一张选票。更优的选票依次看纪元、zxid 和编号，较高者胜。服务器只回复落后的投票者。',
    damage: '服务器 {server} 推翻了先前的比较：投给 {votes} 的两张选票互相胜过对方',
  },
  'a leader counts itself': {
    title: '领导者把自己算在内',
    sentence:
      '服务器看到法定人数在本轮跟随自己就开始领导，参与选定纪元，并在连同自己在内的法定人数确认 NEWLEADER 后就开始服务。它的每一步都需要法定人数，且不计入比自己超前的学习者。',
    damage: (p) =>
      ({
        epochProposed: '服务器 {server} 选择纪元时没有计入自己',
        quorumSeen: '法定人数已经跟随服务器 {server}，它却仍在寻找领导者',
      })[p.why] ?? '法定人数已确认 NEWLEADER，服务器 {server} 却仍在等待',
  },
  'a leader is established': {
    title: '确立领导者',
    sentence: '彼此连通、不再受干扰且构成法定人数的服务器，会及时确立一个领导者，并始终保有领导者。',
    damage: '构成法定人数的服务器 {servers} 已没有故障，到 {deadlineUs} 却仍没有能工作的 Leader',
    consequence: '没有领导者',
  },
  'vote changed': { title: '改投选票', sentence: '一台服务器放弃自己的选票，改投更优的选票。' },
  'round adopted': { title: '采用更高的轮次', sentence: '一台服务器得知更高的轮次，并在其中重新开始。' },
  'last wait restarted': {
    title: '最后等待重新开始',
    sentence: '一条无关紧要的消息使服务器在决定之前再等一次。',
  },
  'last wait interrupted': { title: '最后等待被打断', sentence: '更优的选票恰在服务器即将作出决定时到来。' },
  'joined a running ensemble': {
    title: '加入运行中的集群',
    sentence: '一台服务器发现已有领导者在工作，无论自己的选票如何，都加入它。',
  },
  'connection left to the higher id': {
    title: '由编号较大者连接',
    sentence: '一台服务器放弃自己拨出的连接，因为编号更大的一方会回拨。',
  },
  'elected but not established': { title: '当选但未确立', sentence: '一台服务器当选，却在确立之前放弃。' },
  'stepped down': { title: '卸任', sentence: '已确立的领导者发现自己失去了法定人数，于是卸任。' },
  'zxid counter used up': {
    title: 'zxid 计数用尽',
    sentence: '领导者用尽了本纪元的计数，为开启新的纪元而卸任。',
  },
  'two servers are LEADING': {
    title: '两台服务器同处 LEADING',
    sentence: '一台服务器进入 LEADING，而另一台仍处于这一状态。',
  },
  'two leaders are established': {
    title: '两个领导者并存',
    sentence: '新的领导者已经确立，而旧纪元的领导者尚不知道自己已被取代。',
  },
  'epoch refused': { title: '拒绝纪元', sentence: '一台服务器找到的领导者，其纪元低于自己已承诺的纪元。' },
  'server ahead of its leader': {
    title: '服务器领先于领导者',
    sentence: '领导者发现来加入的服务器拥有的比自己更多，于是断开它。',
  },
} satisfies Partial<PropertyTranslations>;

export const variants = {
  'ZOOKEEPER-1419': '投票的大小关系成环',
  'ZOOKEEPER-975': '收齐投票就决定，即使投票不一致',
  'ZOOKEEPER-1514': '旧一轮的投票也能选出领导者',
  'ZOOKEEPER-480': '当选的服务器等待自己的确认',
  'half-is-a-quorum': '半数投票者就算法定人数',
  'decide-without-quorum': '一票就足以决定',
  'count-any-round': '旧一轮的投票也计入',
  'never-change-vote': '服务器从不改投',
  'ignore-higher-rounds': '忽略更高的轮次',
  'no-finalize-wait': '不再等待更好的投票',
  'ignore-decided-servers': '忽略已经跟随或领导的服务器的投票',
  'keep-every-connection': '保留重复的选举连接',
  'ZOOKEEPER-335': '不记录已接受的纪元',
  'ZOOKEEPER-1343': '两个领导者可能提出同一纪元',
  'ZOOKEEPER-1192': '纪元未被接受仍继续领导',
  'ZOOKEEPER-2959': '观察者计入纪元的法定人数',
  'ZOOKEEPER-1144': '领导者自己的 ACK 不能使其开始服务',
  'ZOOKEEPER-1270': '选定纪元时没有算上领导者',
  'ZOOKEEPER-596': '残缺的记录被当作已写入日志',
  'promise-twice': '同一纪元被承诺两次',
  'forget-accepted-epoch': '已接受的纪元不写入磁盘',
  'forget-current-epoch': '当前纪元不写入磁盘',
  'epoch-is-round': '用选举轮次当纪元',
  'bump-zxid-before-quorum': 'zxid 过早使用新纪元',
  'vote-ignores-zxid': '投票不看历史长短',
  'vote-by-id': '编号最大者总是获胜',
} satisfies Partial<VariantTranslations>;
