import type { english } from '../settingPage.ts';

export const chinese: typeof english = {
  headings: { effects: '它决定什么', stories: '展示它的故事' },
  tickTime: {
    title: '一个 tick 的毫秒数，是 ZooKeeper 各项超时的单位。故事默认用 2000，与示例 zoo.cfg 相同。',
    effects: [
      '领导者每个 tick 向跟随者发两次 ping，并检查一次自己是否还有法定人数。',
      'initLimit 和 syncLimit 都以 tick 计，所以这两项超时随 tickTime 一起变长。',
      '会话超时默认最短 2 个 tick，最长 20 个 tick。',
      '选举中等待更优选票的 200 毫秒与它无关。',
    ],
    stories: {
      'zablab run failover-time': '领导者断电：跟随者在沉默 5 个 tick，即 10 秒后放弃它',
      'zablab run failover-time --set tickTime=1800': 'tick 变短：9 秒后放弃',
    },
  },
  initLimit: {
    title: '跟随者连接新领导者并复制其数据可用的 tick 数。故事默认用 10，与示例 zoo.cfg 相同。',
    effects: [
      '跟随者未能按时同步，领导者就断开它，它重新寻找领导者。',
      '没有法定人数按时同步，当选的领导者就放弃，选举重新开始。',
      '太小：需要大快照的跟随者可能始终无法加入。',
      '太大：当选的领导者若在确立之前失去响应，下一次选举就来得很晚。',
    ],
    stories: {
      'zablab run slow-snapshot': '快照需要 3 秒，而 4 个 tick 只有 2 秒：领导者放弃',
      'zablab run slow-snapshot --set initLimit=8': '有 4 秒时，跟随者一次就加入成功',
    },
  },
  syncLimit: {
    title: '领导者与已同步的跟随者互相等待的 tick 数。故事默认用 5，与示例 zoo.cfg 相同。',
    effects: [
      '跟随者这么久没有收到领导者的消息，就发起选举。',
      '跟随者这么久没有响应或没有确认提案，领导者就断开它；失去法定人数后，领导者卸任。',
      '太小：一次垃圾回收停顿或缓慢的 fsync 就会引发选举。',
      '太大：领导者的机器宕机后，写入会停止差不多这么久。',
    ],
    stories: {
      'zablab run failover-time': '领导者断电：跟随者在沉默 5 个 tick，即 10 秒后放弃它',
      'zablab run failover-time --set syncLimit=6': '多一个 tick：12 秒后放弃',
      'zablab run slow-fsync': 'fsync 需要 4 秒，而 5 个 tick 只有 2.5 秒：领导者卸任',
    },
  },
};
