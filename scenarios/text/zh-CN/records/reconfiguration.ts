/** The properties and variants of changes of membership: Chinese. */
import type { PropertyTranslations, VariantTranslations } from './translations.ts';

export const properties = {
  'one configuration per version': {
    title: '每个版本一份配置',
    sentence: '同一个版本在所有服务器上表示相同的成员。',
    damage: '服务器 {server} 上出现了第二个使用版本 {zxid} 的配置',
  },
  'configuration never goes back': {
    title: '配置不会倒退',
    sentence: '服务器当前配置的版本只增不减，重启后也是如此，除非重写它的 zoo.cfg。',
    damage: '服务器 {server} 把配置 {before:zxid} 换成了版本并不更高的 {zxid}',
  },
  'configurations form a chain': {
    title: '配置构成一条链',
    sentence:
      '一份配置首先由领导者启用，且它和此前最新的配置各有法定人数确认。关闭重配置时，服务器不会更改成员。',
    damage: (p) =>
      p.has('members')
        ? '服务器 {server} 未得到投票者 {members} 的法定人数确认，就启用了配置 {zxid}（ACK 来自：{voters}）'
        : '重新配置已关闭，服务器 {server} 却更改了成员',
  },
  'no leader under an older configuration': {
    title: '旧配置下不再有领导者',
    sentence: '一份配置在任何服务器上启用之后，同一纪元或之后的纪元不会在更旧的配置下确立领导者。',
    damage: '配置 {zxid} 已经启用，服务器 {leader} 却在配置 {found:zxid} 下担任领导者',
  },
  'a learner follows its configuration': {
    title: '学习者遵循其配置',
    sentence: '提供服务的学习者已启用领导者的配置以及同步期间提交的每次变更，其角色与配置一致。',
    damage: (p) =>
      ({
        role: '服务器 {server} 提供服务时的角色与其配置 {zxid} 不符',
        members: '服务器 {server} 提供服务时的成员与其领导者 {leader} 的不同',
      })[p.why] ?? '配置 {expected:zxid} 已经提交，服务器 {server} 却以配置 {zxid} 提供服务',
  },
  'one change at a time': {
    title: '一次只做一项变更',
    sentence: '只有没有待定配置时，领导者才提出新的配置。',
    damage: '领导者 {leader} 在另一个配置待定时提出了配置 {zxid}',
  },
  'no commit after a hand-over': {
    title: '交接之后不再提交',
    sentence: '领导者指定继任者之后不再提交任何事务。',
    damage: '服务器 {leader} 交出领导权之后仍提交了 {entry}',
  },
  'a change ends': {
    title: '变更终会结束',
    sentence: '故障结束后，有待定配置的领导者会及时启用它或退位。',
    damage: '到 {deadlineUs}，领导者 {leader} 仍带着待定配置在领导',
  },
} satisfies Partial<PropertyTranslations>;

export const variants = {
  'restart-forgets-pending': '再次重启会忘记待定配置',
  'pending-blocks-joining': '失败的重配置使服务器无法加入',
  'activated-before-commit': '学习者启用尚未提交的配置',
  'old-quorum-still-needed': '写入等待已被移除的服务器',
  'config-write-may-fail': '忽略配置文件写入失败',
  'observer-keeps-leader': '领导者等待正被提升的观察者',
  'stale-vote-for-joiner': '加入者带回投给已死服务器的票',
  'epoch-by-old-quorum': '新旧成员选出同一个纪元',
  'joiner-round-ignored': '轮次更高的加入者使选举停滞',
  'joiner-ahead-blocks': '日志更长的加入者使选举停滞',
  'vote-for-removed-server': '投给已移除服务器的选票阻塞选举',
  'late-voter-unanswered': '迟到的投票者始终收不到最好的选票',
  'observer-acks-without-log': '正被提升的观察者确认了尚未写入日志的事务',
  'proposal-replaces-config': '提议中的配置顶替了已提交的配置',
  'ZOOKEEPER-1699': '没有新的法定人数，领导者仍不退位',
  'ZOOKEEPER-1783': '第一份配置没有版本号',
  'ZOOKEEPER-1807': '选举只计算旧的法定人数',
  'ZOOKEEPER-2172': '同步中的学习者错过重配置',
  'ZOOKEEPER-2212': '投票改变学习者的配置',
  'ZOOKEEPER-2819': '修改过的服务器列表被旧列表替换',
  'commit-with-old-quorum': '重配置只需旧的法定人数',
  'commit-with-new-quorum': '重配置只需新的法定人数',
  'establish-with-old-quorum': '新领导者不等新的法定人数就完成变更',
  'commit-after-hand-over': '领导者交接后继续提交',
  'two-changes-at-once': '可以同时进行两次重配置',
  'version-counts-up': '配置的版本号只是计数器',
  'activate-older': '服务器启用更旧的配置',
  'pending-not-stored': '待定配置只保存在内存中',
} satisfies Partial<VariantTranslations>;
