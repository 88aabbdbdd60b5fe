/** The properties and variants of znodes, sessions and watches: Chinese. */
import type { PropertyTranslations, VariantTranslations } from './translations.ts';

export const properties = {
  'equal trees': {
    title: '数据树相同',
    sentence: '两台服务器应用了相同的事务，就有相同的 znode 和会话。',
    damage: '服务器 {server} 和 {other} 应用了到 {zxid} 为止的相同事务，数据树却不同',
  },
  'no ephemeral outlives its session': {
    title: '临时节点不比会话更长久',
    sentence: '服务器应用了会话的结束之后，不再有该会话的临时节点。',
    damage: '会话已经结束，服务器 {server} 却还保留着它的临时节点 {path}',
  },
  'a live session does not expire': {
    title: '活跃的会话不会过期',
    sentence: '只要客户端保持连接并发送心跳，且其服务器能联系到领导者，会话就不会过期。',
    damage: '客户端 {client} 一直连接着，服务器 {server} 却让它的会话过期了',
  },
  'a session resumes if it is open': {
    title: '会话未结束才能恢复',
    sentence: '客户端重新连接时，会话若未结束则继续有效，若已结束则客户端得知它已过期。',
    damage: (p) =>
      `客户端 {client} 的会话${p.why === 'connected' ? '已经结束，服务器 {server} 却恢复了它' : '仍然有效，服务器 {server} 却说它已过期'}`,
  },
  'only a leader expires sessions': {
    title: '只有领导者使会话过期',
    sentence: '只有正在服务的领导者才会结束沉默客户端的会话，本地会话除外。',
    damage: '服务器 {server} 不是正在服务的 Leader，却结束了一个会话',
  },
  'a new leader restarts each session timeout': {
    title: '新领导者为每个会话重新计时',
    sentence: '领导者开始服务时，其数据树中每个会话的超时都从头开始计时。',
    damage: '领导者 {server} 没有为每个会话重新计算超时',
  },
  'no client sees an older state': {
    title: '客户端不会看到更旧的状态',
    sentence: '在同一会话中，无论由哪台服务器应答，后一个应答所依据的状态都不旧于前一个。',
    damage: '客户端 {client} 见过 {before:zxid} 的数据，服务器 {server} 之后却给它看 {zxid} 的数据',
  },
  'an event comes before the data': {
    title: '事件先于数据',
    sentence: '客户端先收到监视事件，然后才会收到能反映该变化的应答。',
    damage: (p) =>
      `客户端 {client} 在收到监视事件之前就从服务器 {server} 看到了 ${p.has('path') ? '{path}' : '{entry}'} 的变化`,
  },
  'answers are current': {
    title: '回复不落后',
    sentence: '回复的 zxid 不低于其中节点的 zxid；sync 的回复涵盖客户端请求时该纪元的领导者已提交的事务。',
    damage:
      '服务器 {server} 回复客户端 {client} 的 {request} 时给出的 zxid 是 {zxid}，而它至少应为 {expected:zxid}',
  },
  'replies match the reference': {
    title: '回复与参考服务器一致',
    sentence: '每个回复都与单台服务器按顺序执行已提交的请求、直到该回复的 zxid 时给出的回复相同。',
    damage: (p) =>
      ({
        otherZxid: '服务器 {server} 回复 {request} 时给出的 zxid 是 {zxid}，而这不是该写入的 zxid',
        unknownZxid: '服务器 {server} 回复 {request} 时给出的 zxid 是 {zxid}，而没有任何事务使用它',
      })[p.why] ??
      `服务器 {server} ${p.has('request') ? '对 {request} 的回复' : '的提案 {entry} '}与单台服务器的不同：应为 {expected}，实为 {got}`,
  },
  'events match the reference': {
    title: '事件与参考服务器一致',
    sentence:
      '客户端收到的事件恰好是其监视和已提交的请求所应产生的事件，顺序一致，且先于来自更新状态的任何回复。',
    damage: '服务器 {server} 发出的事件与客户端 {client} 的监视不符：应为 {expected}，实为 {got}',
  },
  'writes keep their client order': {
    title: '写入保持客户端的顺序',
    sentence: '一个会话的写入按客户端发送的顺序生效，即使更换了连接也是如此。',
    damage: '服务器 {server} 先应用了同一客户端较晚发出的写入，然后才应用 {entry}',
  },
  'a watch fires': {
    title: '监视会触发',
    sentence: '故障结束后，只要被监视的 znode 发生了变化，保持连接的客户端就会及时收到事件。',
    damage: '客户端 {client} 监视的 znode 变了，它到 {deadlineUs} 仍没有收到服务器 {server} 的事件',
  },
  'a silent session expires': {
    title: '沉默的会话会过期',
    sentence: '故障结束后，客户端保持沉默的会话会及时结束，且其结束会被提交。',
    damage: '客户端一直沉默，领导者 {leader} 到 {deadlineUs} 却仍未结束它的会话',
  },
} satisfies Partial<PropertyTranslations>;

export const variants = {
  'ZOOKEEPER-1208': '正在关闭的会话仍能创建临时节点',
  'ZOOKEEPER-1367': '同步期间漏掉会话',
  'ZOOKEEPER-1412': '读请求的回复没有 zxid',
  'ZOOKEEPER-1496': '已过期的会话复活',
  'ZOOKEEPER-3125': '重放删除时跳过父节点',
  'ZOOKEEPER-3145': '会话结束的事务不列出临时节点',
  'replay-one-more': '快照的最后一个事务被重放',
  'learners-expire': '学习者使会话过期',
  'local-sync': 'sync 不询问领导者',
  'clock-of-each-server': '各服务器用自己的时钟写节点时间',
  'expiry-outlives-role': '前领导者仍让会话过期',
  'sessions-not-taken-over': '新领导者不使旧会话过期',
  'timeouts-not-restarted': '新领导者过早使会话过期',
  'ignore-zxid-seen': '接受见过更新状态的客户端',
  'answer-before-event': '回复先于监视事件',
  'watch-gap': '监视漏掉重新设置之前的变化',
  'multi-not-undone': '失败的 multi 没有撤销',
  'version-of-applied-znode': 'setData 忽略尚未应用的版本',
  'first-touch-only': '一次心跳只续期一个会话',
  'ephemerals-not-indexed': '加载的快照没有临时节点索引',
  'watch-fires-again': '一次性监视触发后仍然保留',
  'returned-session-writes': '客户端返回时，旧的写入生效',
  'moved-session-writes': '领导者接受会话原服务器转发的写入',
  'ended-session-resumes': '客户端可以恢复已结束的会话',
  'child-lost-in-replay': '重启后父节点可能缺少一个子节点',
} satisfies Partial<VariantTranslations>;
