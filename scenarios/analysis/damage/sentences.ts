/** For each property, the kind of harm and the damage in one sentence, in English and Chinese. */
import type { ProcessId } from '../../../sim/index.ts';
import type { Failure } from '../../run/failure.ts';
import { list } from '../../text/format.ts';
import type { LocalText } from '../../text/language.ts';

export const harms = ['lost', 'disagree', 'election', 'stuck', 'clients'] as const;
export type Harm = (typeof harms)[number];

export interface Facts {
  /** What the property reports. */
  readonly values: Readonly<Record<string, unknown>>;
  /** The server at fault, the one that it is compared with, and the leader. */
  readonly server: ProcessId;
  readonly other: ProcessId;
  readonly leader: ProcessId;
  /** The transaction: `1.4 (x=1)`. */
  readonly entry: string;
  readonly lagging: readonly ProcessId[];
}

type Sentence = (facts: Facts) => readonly [english: string, chinese: string];

const value = ({ values }: Facts, key: string): string => String(values[key]);

const lacksCommitted: Sentence = (p) => [
  `Server ${p.leader} leads without ${p.entry}, which was committed`,
  `服务器 ${p.leader} 成为 Leader，却没有已提交的 ${p.entry}`,
];
const appliesOther: Sentence = (p) => [
  `Servers ${p.server} and ${p.other} have applied different transactions${p.entry === '' ? '' : `: only one has ${p.entry} at this place`}`,
  `服务器 ${p.server} 和 ${p.other} 应用了不同的事务${p.entry === '' ? '' : `：只有一台在此处是 ${p.entry}`}`,
];
const outOfOrder: Sentence = (p) => [
  `Server ${p.server} applies ${p.entry} out of order`,
  `服务器 ${p.server} 应用 ${p.entry} 的顺序不对`,
];
const twoPayloads: Sentence = (p) => [
  `Two different transactions have the zxid ${p.entry}`,
  `两个不同的事务都用了 zxid ${p.entry}`,
];
const fixed =
  (english: string, chinese: string): Sentence =>
  () => [english, chinese];

const table: Readonly<Record<Harm, Readonly<Record<string, Sentence>>>> = {
  lost: {
    'nothing answered is lost': (p) => [
      `The answered write ${p.entry} is lost`,
      `已应答的写入 ${p.entry} 丢失了`,
    ],
    'leader completeness': lacksCommitted,
    'primary integrity': lacksCommitted,
    'truncation durability': (p) => [
      `Server ${p.server} has to delete ${p.entry}, which was committed or applied`,
      `服务器 ${p.server} 被要求删除已提交或已应用的 ${p.entry}`,
    ],
    'restart equals memory': (p) => [
      `After a restart, server ${p.server} would not have what it has acknowledged`,
      `服务器 ${p.server} 重启后将不再拥有它确认过的内容`,
    ],
    'acknowledged is synced': (p) => [
      `Server ${p.server} acknowledges ${p.entry} before it is on its disk`,
      `服务器 ${p.server} 在 ${p.entry} 落盘之前就确认了它`,
    ],
    'committed is on a quorum of disks': (p) => [
      `Server ${p.server} commits ${p.entry}, which too few disks have`,
      `服务器 ${p.server} 提交了 ${p.entry}，但拥有它的磁盘不过半`,
    ],
    'history before NEWLEADER': (p) => {
      const [what, chinese] = p.entry === '' ? ['the new epoch', '新的 epoch '] : [p.entry, `${p.entry} `];
      return [
        `Server ${p.server} accepts leader ${p.leader} before ${what} is on its disk`,
        `${chinese}尚未落盘，服务器 ${p.server} 就接受了 Leader ${p.leader}`,
      ];
    },
  },
  disagree: {
    'history consistency': (p) => {
      const isLog = p.values['where'] === 'log';
      if (p.entry === '')
        return [
          `Server ${p.server} has another history than its leader, ${p.leader}`,
          `服务器 ${p.server} 的历史与其 Leader ${p.leader} 不同`,
        ];
      if (p.server === p.leader)
        return [
          `Leader ${p.server} has ${p.entry} in its log, but not in the history that it sends`,
          `Leader ${p.server} 的日志里有 ${p.entry}，它发出的历史里却没有`,
        ];
      return [
        `Server ${p.server} has ${p.entry} in its ${isLog ? 'log' : 'tree'}, where the history of its leader, ${p.leader}, does not have it`,
        `服务器 ${p.server} 的${isLog ? '日志' : '数据树'}里有 ${p.entry}，其 Leader ${p.leader} 的历史在此处却没有`,
      ];
    },
    agreement: appliesOther,
    'total order': appliesOther,
    'prefix consistency': appliesOther,
    'local primary order': outOfOrder,
    'global primary order': outOfOrder,
    'one payload a zxid': twoPayloads,
    'log matching': twoPayloads,
    integrity: (p) =>
      p.values['why'] === 'again'
        ? [`Server ${p.server} applies ${p.entry} twice`, `服务器 ${p.server} 两次应用了 ${p.entry}`]
        : [
            `Server ${p.server} applies ${p.entry}, which no leader of that epoch proposed`,
            `服务器 ${p.server} 应用了 ${p.entry}，而该 epoch 的 Leader 从未提议过它`,
          ],
    contiguity: (p) => [`Server ${p.server} has skipped a transaction`, `服务器 ${p.server} 漏掉了一个事务`],
    'one configuration per version': fixed(
      'Two different configurations have the same version',
      '两个不同的配置用了同一个版本',
    ),
    'configuration never goes back': (p) => [
      `Server ${p.server} goes back to an older configuration`,
      `服务器 ${p.server} 退回到了更旧的配置`,
    ],
    'configurations form a chain': (p) => [
      `Server ${p.server} activates a configuration that was not committed`,
      `服务器 ${p.server} 启用了一个未提交的配置`,
    ],
    'a learner follows its configuration': (p) => [
      `Server ${p.server} has another role than its configuration gives it`,
      `服务器 ${p.server} 的角色与其配置不符`,
    ],
    'one change at a time': fixed('Two reconfigurations are pending at once', '同时有两次重新配置尚未完成'),
    'equal trees': (p) => [
      `Servers ${p.server} and ${p.other} hold different data after the same transactions`,
      `服务器 ${p.server} 和 ${p.other} 应用了相同的事务，数据却不同`,
    ],
  },
  election: {
    'leadership uniqueness': (p) => [
      `Servers ${p.server} and ${p.other} both lead epoch ${value(p, 'epoch')}`,
      `服务器 ${p.server} 和 ${p.other} 同时是 epoch ${value(p, 'epoch')} 的 Leader`,
    ],
    'no leader under an older configuration': (p) => [
      `Server ${p.server} leads members that have been replaced`,
      `服务器 ${p.server} 领导着已被替换的成员`,
    ],
    'no commit after a hand-over': (p) => [
      `Server ${p.server} commits after it has handed over`,
      `服务器 ${p.server} 交出领导权之后仍在提交`,
    ],
    'one backed leader': (p) => [
      `Servers ${p.server} and ${p.other} are both elected in one round`,
      `服务器 ${p.server} 和 ${p.other} 在同一轮中都当选了`,
    ],
    'quorum behind a decision': (p) => [
      `Server ${p.leader} leads without the votes of a quorum in its round`,
      `服务器 ${p.leader} 在本轮没有得到过半的选票就成了 Leader`,
    ],
    'honest tally': (p) => [
      `A vote is counted that server ${value(p, 'voter')} did not cast`,
      `计入了一张服务器 ${value(p, 'voter')} 没有投过的选票`,
    ],
    'order of votes': fixed(
      'Two votes each beat the other, so the election cannot end',
      '两张选票互相胜过对方，选举无法结束',
    ),
    'new epoch is later': (p) => [
      `Server ${p.leader} proposes epoch ${value(p, 'epoch')}, which was already promised`,
      `服务器 ${p.leader} 提议的 epoch ${value(p, 'epoch')} 已经被承诺过`,
    ],
    'epochs never decrease': (p) => [
      `Server ${p.server} goes back from epoch ${value(p, 'before')} to ${value(p, 'after')}`,
      `服务器 ${p.server} 从 epoch ${value(p, 'before')} 退回到 ${value(p, 'after')}`,
    ],
  },
  stuck: {
    'a leader counts itself': (p) => [
      `Server ${p.server} has a quorum and still waits`,
      `服务器 ${p.server} 已有过半的支持，却仍在等待`,
    ],
    'no bad state': (p) => [
      `Server ${p.server} gets a message from ${p.other} that it cannot handle`,
      `服务器 ${p.server} 收到来自 ${p.other} 的消息，却无法处理`,
    ],
    'a leader is established': fixed(
      'The faults have ended, and there is still no leader',
      '故障已经结束，却仍然没有 Leader',
    ),
    'a change ends': fixed(
      'A leader neither commits a reconfiguration nor steps down',
      'Leader 既不提交重新配置，也不退位',
    ),
    'a write is answered': fixed(
      'The faults have ended, and a write still gets no reply',
      '故障已经结束，写入却仍然得不到应答',
    ),
    'a write reaches everybody': (p) =>
      p.lagging.length === 0
        ? ['A committed write does not reach each server', '已提交的写入没有到达每台服务器']
        : [
            `A committed write does not reach ${p.lagging.length === 1 ? 'server' : 'servers'} ${list(p.lagging, 'en')}`,
            `已提交的写入没有到达服务器 ${list(p.lagging, 'zh-CN')}`,
          ],
  },
  clients: {
    'history is applied before serving': (p) => [
      `Server ${p.server} serves clients without ${p.entry}`,
      `服务器 ${p.server} 还没有应用 ${p.entry} 就开始服务`,
    ],
    'no ephemeral outlives its session': (p) => [
      `Server ${p.server} keeps an ephemeral znode whose session has ended`,
      `会话已经结束，服务器 ${p.server} 却还保留着它的临时节点`,
    ],
    'a live session does not expire': fixed(
      'The session of a connected client expires',
      '客户端一直连接着，它的会话却过期了',
    ),
    'a session resumes if it is open': fixed(
      'A client that connects again gets a wrong answer about its session',
      '客户端重新连接时，得到的会话状态是错的',
    ),
    'only a leader expires sessions': (p) => [
      `Server ${p.server} ends a session although it does not lead`,
      `服务器 ${p.server} 不是 Leader，却结束了一个会话`,
    ],
    'a new leader restarts each session timeout': (p) => [
      `Leader ${p.server} does not give each session its whole timeout`,
      `Leader ${p.server} 没有给每个会话完整的超时时间`,
    ],
    'no client sees an older state': fixed(
      'A client sees older data than it has seen before',
      '客户端看到了比之前更旧的数据',
    ),
    'an event comes before the data': fixed(
      'A client sees a change before the event of its watch',
      '客户端在收到监视事件之前就看到了变化',
    ),
    'answers are current': fixed('A reply has an older zxid than its data', '应答的 zxid 比它的数据更旧'),
    'replies match the reference': fixed(
      'A client gets a reply that a single server would not give',
      '客户端得到了单台服务器不会给出的应答',
    ),
    'events match the reference': fixed(
      'A client gets wrong events for its watches',
      '客户端收到的监视事件不对',
    ),
    'writes keep their client order': fixed(
      'The writes of a client take effect in the wrong order',
      '客户端的写入生效的顺序不对',
    ),
    'a watch fires': fixed(
      'A watched znode changes, and its client gets no event',
      '被监视的 znode 变了，客户端却没有收到事件',
    ),
    'a silent session expires': fixed(
      'The session of a silent client never ends',
      '客户端一直沉默，它的会话却始终不结束',
    ),
  },
};

const entryOf = (property: string): readonly [Harm, Sentence] | undefined =>
  harms.flatMap((harm) =>
    Object.hasOwn(table[harm], property) ? [[harm, table[harm][property] as Sentence] as const] : [],
  )[0];

export const hasDamageSentence = (property: string): boolean => entryOf(property) !== undefined;

export const harmOf = (property: string): Harm => entryOf(property)?.[0] ?? 'stuck';

/** A user's own property, or an assertion of the model, has only its own message. */
export function sentenceOf({ property, message }: Failure, facts: Facts): Required<LocalText> {
  const own = message ?? property;
  const [en, chinese] = entryOf(property)?.[1](facts) ?? [own, own];
  return { en, 'zh-CN': chinese };
}
