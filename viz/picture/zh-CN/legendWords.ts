/** Words of the legend: Chinese. */
import type { legendInEnglish } from '../legendWords.ts';

export const legendInChinese: typeof legendInEnglish = {
  servers: '服务器',
  messages: '消息',
  others: '其他符号',

  elected: 'LEADING，空心王冠：已当选，地位尚未确立',
  established: 'LEADING，王冠：地位已确立，为客户端服务',
  deserted: '虚线王冠：已失去法定人数（quorum）',
  hollow: '空心：还不为客户端服务',
  disk: '它的磁盘变慢、已满或出错',

  vote: '选票：数字是提议的领导者',
  discovery: '发现（discovery）：商定纪元',
  sync: '同步（synchronisation）：DIFF、TRUNC 或 SNAP',
  newLeader: 'NEWLEADER、UPTODATE',
  broadcast: 'PROPOSAL、ACK、COMMIT',
  client: '客户端的请求或答复；转发的请求',
  quiet: 'ping、握手',
  filled: '实心：来自领导者；空心：发给领导者',
  held: '被扣留在网络中',
  stuck: '被切断的链路挡住',
  lost: '丢失',

  epochAndZxid: '当前纪元（epoch），以及内存中最后的 zxid（纪元.计数）',
  texture: '每个纪元有自己的纹理',
  promised: '虚线：它承诺跟随的纪元',
  ownVote: '选举时它投给谁',
  heard: '它收到的选票；实心表示意见相同',
  quorum: '圆环合拢：达到法定人数（quorum）',
  waits: '还要等多久：等选票、等法定人数、等领导者或跟随者的消息',
  finalizes: '最后一次等待更好的选票；满了就作决定',
  follows: '跟随领导者；虚线表示还没有同步好',
  slow: '慢链路',
  cut: '链路切断',
  oneWay: '单向切断：箭头方向不通',
  wall: '网络分区，数字是被挡住的消息',
  here: '这一行发生在这里；箭头是它收到的消息',
  selected: '选中',
  clientMark: '客户端：等待、已答复、没有答复',
};
