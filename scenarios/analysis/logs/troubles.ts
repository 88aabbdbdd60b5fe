/** What single servers report that needs an explanation or an action, with the known bugs among it. */
import { list } from '../../text/format.ts';
import type { LogEvent } from './logReader.ts';
import { isId, type Stint } from './roles.ts';
import { clockOf, seconds, serverName, type Statement, stated, text, type Texts } from './statement.ts';
import type { Timeline } from './timeline.ts';
import { lastedMs, LONG_WAIT_MS, type Wait } from './waits.ts';

const both = (name: Texts, en: string, zh: string): Texts =>
  text(`${name.en} ${en}`, `${name['zh-CN']}${zh}`);

/** Messages that are a finding by themselves. Each is reported once for each server. */
const byMessage: readonly (readonly [
  (event: LogEvent) => boolean,
  (event: LogEvent) => readonly [string, string],
  Texts,
])[] = [
  [
    ({ kind }) => kind === 'cannotLoad',
    () => ['refuses to start: it cannot load its data directory', '拒绝启动：无法加载数据目录'],
    text(
      'Pass the data directories of all servers to "zablab diagnose" before you delete anything',
      '删除任何文件之前，先把所有服务器的数据目录传给 “zablab diagnose”',
    ),
  ],
  [
    ({ kind }) => kind === 'notListed',
    () => ['exits: its myid is not in its list of servers', '退出：它的 myid 不在服务器列表中'],
    text('Correct the file myid, or the list', '改正 myid 文件或服务器列表'),
  ],
  [
    ({ kind }) => kind === 'cannotBind',
    () => [
      'cannot bind its election address, so it takes no part in elections',
      '无法绑定选举地址，因此不能参加选举',
    ],
    text(
      'Check that myid is the id of this machine, that its own name resolves to it, and that the port is free',
      '检查 myid 是否为本机的编号、本机名是否解析到本机、端口是否空闲',
    ),
  ],
  [
    ({ kind }) => kind === 'ownId',
    () => [
      'is dialled with its own id: another server has the same myid, or it dials itself',
      '收到了带有自己编号的连接：另一台服务器的 myid 与它相同，或它连接了自己',
    ],
    text(
      'Compare the files myid, and look for 0.0.0.0 in the line of another server',
      '比较各 myid 文件，并检查其他服务器的那一行是否写了 0.0.0.0',
    ),
  ],
  [
    ({ reason }) => reason === 'epochTooLow',
    () => [
      'cannot join: it has accepted a later epoch than its leader has',
      '无法加入：它已接受的纪元比领导者的更新',
    ],
    text('Restart the leader: the next one takes a higher epoch', '重启领导者：下一个领导者会采用更高的纪元'),
  ],
  [
    ({ kind }) => kind === 'slowSync',
    ({ amount = 0 }) => [
      `has a slow disk: a sync of its log took ${seconds(amount)}`,
      `的磁盘很慢：日志的一次落盘耗时 ${seconds(amount)}`,
    ],
    text('Give the transaction log a disk of its own (dataLogDir)', '为事务日志使用单独的磁盘（dataLogDir）'),
  ],
  [
    ({ kind }) => kind === 'jvmPause',
    ({ amount = 0 }) => [`was paused for ${seconds(amount)}`, `暂停了 ${seconds(amount)}`],
    text('Look at its garbage collection, swapping and CPU limits', '检查它的垃圾回收、内存交换和 CPU 限额'),
  ],
  [
    ({ kind }) => kind === 'slowLearner',
    () => [
      'dropped a follower that did not acknowledge a proposal within syncLimit',
      '断开了一个未在 syncLimit 内确认提案的跟随者',
    ],
    text("Look for a slow disk or a pause in that follower's log", '在该跟随者的日志中查找慢盘或暂停'),
  ],
  [
    ({ kind, times }) => kind === 'clientAhead' && times > 3,
    () => [
      'refuses a client that has seen a later zxid: it lags, or data were lost',
      '拒绝了一个见过更新 zxid 的客户端：它落后了，或数据已丢失',
    ],
    text(
      'If all servers refuse it, their data were replaced: restart the client',
      '如果所有服务器都拒绝它，说明数据被替换过：请重启客户端',
    ),
  ],
];

export function troublesOf(timeline: Timeline, waits: readonly Wait[]): readonly Statement[] {
  const clock = clockOf(timeline);
  const ofMessages = timeline.servers.flatMap((server) =>
    byMessage.flatMap(([fits, say, advice]) => {
      const event = server.events.filter(fits).toSorted((a, b) => (b.amount ?? 0) - (a.amount ?? 0) || 0)[0];
      if (event === undefined || (server.isDouble && event.kind === 'cannotBind')) return [];
      const [en, zh] = say(event);
      return stated(
        'shown',
        [event],
        both(serverName(server), `${en} (${clock(event.at)})`, `${zh}（${clock(event.at)}）`),
        { advice },
      );
    }),
  );
  const doubles = timeline.servers
    .filter(({ isDouble }) => isDouble)
    .map(({ id, name, events }) => {
      const other = timeline.servers.find((server) => server.id === id && !server.isDouble);
      const exits = events.find(({ kind }) => kind === 'cannotBind');
      const said = text(
        `${name} has the same myid, ${id}, as ${other?.name}${exits === undefined ? '' : ', and cannot bind that address'}`,
        `${name} 的 myid（${id}）与 ${other?.name} 相同${exits === undefined ? '' : '，无法绑定该地址'}`,
      );
      return stated(
        'inferred',
        [exits ?? events[0], other?.events.find((event) => event.kind === 'election')],
        said,
        {
          advice: text(
            `Correct the file myid of ${name}: until then the ensemble has one server less`,
            `改正 ${name} 的 myid 文件：在此之前集群少一台服务器`,
          ),
        },
      );
    });
  const hindrances = waits.flatMap((wait) => hindranceOf(wait, timeline) ?? []);
  // Servers that wait for the same reason get one statement.
  const distinct = hindrances.filter(
    ({ advice }, index) => hindrances.findLastIndex((other) => other.advice?.en === advice?.en) === index,
  );
  return [...doubles, ...ofMessages, ...distinct];
}

const peersOf = (events: readonly LogEvent[]): readonly number[] =>
  [...new Set(events.map(({ peer }) => peer).filter(isId))].sort((a, b) => a - b);

/** @returns Why a server had to wait long, or still waits. */
function hindranceOf(wait: Wait, timeline: Timeline): Statement | null {
  const { server, stints, to } = wait;
  const events = stints.flatMap((stint) => stint.events);
  const name = serverName(server);
  const dials = (reason: LogEvent['reason']): readonly LogEvent[] =>
    events.filter((event) => event.kind === 'cannotDial' && event.reason === reason);
  const about = (
    found: readonly LogEvent[],
    basis: Statement['basis'],
    say: (en: string, zh: string) => readonly [string, string, string, string],
  ): Statement => {
    const needs = peersOf(found);
    const [en, zh, adviceEn, adviceZh] = say(list(needs, 'en'), list(needs, 'zh-CN'));
    return stated(basis, [found[0]], both(name, en, zh), { advice: text(adviceEn, adviceZh), needs });
  };
  if (to !== null && lastedMs(wait) < LONG_WAIT_MS) return null;
  if (dials('unresolved').length > 0)
    return about(dials('unresolved'), 'shown', (en, zh) => [
      `cannot resolve the name of ${en}`,
      `无法解析 ${zh} 的主机名`,
      'Make the names of all servers resolve before they start; in Kubernetes, set publishNotReadyAddresses on the headless service',
      '让所有服务器的主机名在启动前就能解析；在 Kubernetes 中，为 headless service 设置 publishNotReadyAddresses',
    ]);
  const unreached = stints.findLast((stint) =>
    stint.events.some(
      ({ kind, reason, times }) => kind === 'cannotConnect' && (reason === 'noAnswer' || times > 2),
    ),
  );
  const gaveUp = events.findLast(({ kind }) => kind === 'gaveUp');
  const quorumPort = text(
    'Check the quorum port (2888) of the elected server: firewalls, and the address that it binds',
    '检查当选服务器的集群通信端口（2888）：防火墙，以及它绑定的地址',
  );
  const isUnanswered = unreached?.events.some(({ reason }) => reason === 'noAnswer') === true;
  if (unreached !== undefined && (isUnanswered || to === null)) {
    const leader = unreached.leader ?? '?';
    const said = both(
      name,
      `elects ${leader}, and cannot connect to its quorum port`,
      `选出了 ${leader}，却连不上它的集群通信端口`,
    );
    return stated('shown', [unreached.events.find(({ kind }) => kind === 'cannotConnect')], said, {
      advice: quorumPort,
      needs: [unreached.leader].filter(isId),
    });
  }
  if (dials('noAnswer').length > 0)
    return about(dials('noAnswer'), 'shown', (en, zh) => [
      `gets no answer from the election port of ${en}`,
      `连接 ${zh} 的选举端口时没有应答`,
      'Check those machines, the network, and firewalls on the election port (3888)',
      '检查这些机器、网络，以及选举端口（3888）上的防火墙',
    ]);
  return (
    quietHindrance(wait, timeline, events) ??
    (gaveUp === undefined
      ? null
      : stated(
          'shown',
          [gaveUp],
          both(
            name,
            'is elected, and never established: too few followers join it within initLimit',
            '当选却未能确立：在 initLimit 内加入的跟随者太少',
          ),
          { advice: quorumPort },
        ))
  );
}

/** @returns A server that looked for a leader at the same time, and whose votes did not arrive for long; with the first that did. */
export function unheardIn(
  { server, stints, from, to }: Wait,
  timeline: Timeline,
): { readonly other: Stint; readonly heard: LogEvent | undefined } | null {
  const votes = stints.flatMap(({ events }) => events).filter(({ kind }) => kind === 'vote');
  const untilAt = to ?? server.endAt;
  for (const other of timeline.stints.filter(
    ({ role, server: { id } }) =>
      role === 'looking' && id !== server.id && timeline.voters.includes(id ?? -1),
  )) {
    const sinceAt = Math.max(from, other.events[0]?.at ?? 0);
    const heard = votes.find(({ peer, lastAt }) => peer === other.server.id && lastAt >= sinceAt);
    const endAt = Math.min(
      heard?.at ?? untilAt,
      other.end?.kind === 'start' ? other.end.lastAt : (other.end?.at ?? other.server.endAt),
    );
    if (endAt - sinceAt > LONG_WAIT_MS) return { other, heard };
  }
  return null;
}

/** Waits in which no dial has failed in an unusual way. */
function quietHindrance(wait: Wait, timeline: Timeline, events: readonly LogEvent[]): Statement | null {
  const { blocking, stints, outages } = timeline;
  const { server, to, lost, from } = wait;
  const name = serverName(server);
  const heard = peersOf(events.filter(({ kind, peer }) => kind === 'vote' && peer !== server.id));
  const refused = events.filter(
    ({ kind, reason, peer }) =>
      kind === 'cannotDial' && reason !== 'noAnswer' && (to !== null || !heard.includes(peer ?? -1)),
  );
  const down = peersOf(refused);
  const isOutage = outages.some(
    (outage) =>
      outage.cause !== 'firstElection' &&
      outage.from < (to ?? Number.POSITIVE_INFINITY) &&
      (outage.to ?? from) >= from,
  );
  if (down.length >= (to === null && heard.length === 0 ? 1 : blocking) && (to === null || isOutage)) {
    const said = both(
      name,
      `cannot connect to ${list(down, 'en')}: nothing listens at the election port`,
      `连不上 ${list(down, 'zh-CN')}：选举端口上没有进程在监听`,
    );
    return stated(refused[0]?.reason === 'refused' ? 'shown' : 'inferred', [refused[0]], said, {
      advice: text(
        'Find out why those servers were not running; a majority must run',
        '查明这些服务器为什么没有运行；必须有过半数在运行',
      ),
      needs: down,
    });
  }
  const dialled = events.filter(
    ({ kind, peer, times }) => kind === 'smallerId' && times > 1 && !heard.includes(peer ?? -1),
  );
  if (dialled.length > 0) {
    const needs = peersOf(dialled);
    const said = both(
      name,
      `reaches ${list(needs, 'en')}, which must dial back and does not`,
      `能连上 ${list(needs, 'zh-CN')}，对方应当回连却没有`,
    );
    return stated('inferred', [dialled[0]], said, {
      advice: text(
        'Check that the others reach its election port (3888) at the address in their zoo.cfg; 0.0.0.0 there does not work',
        '检查其他服务器能否按各自 zoo.cfg 中的地址连上它的选举端口（3888）；那里不能写 0.0.0.0',
      ),
      needs,
    });
  }
  const silence =
    events.findLast(({ kind, times }) => kind === 'voteTimeout' && times > 1) ??
    events.findLast(({ kind }) => kind === 'voteTimeout' && to === null);
  const wasCut =
    lost?.end?.reason === 'silence' ||
    lost?.end?.kind === 'lostQuorum' ||
    stints.some(({ end }) => end?.reason === 'silence' && end.at < from);
  const other = wasCut ? undefined : unheardIn(wait, timeline)?.other;
  if (other !== undefined) {
    const said = both(
      name,
      `gets no vote from ${other.server.id}, which looks for a leader at the same time`,
      `收不到 ${other.server.id} 的选票，而对方同时也在寻找领导者`,
    );
    return stated('inferred', [silence ?? events[0], other.events[0]], said, {
      advice: text(
        'Check firewalls on the election port (3888), in both directions: a blocked one shows only when a leader is lost',
        '检查选举端口（3888）两个方向上的防火墙：它被封住时，只有失去领导者才会暴露',
      ),
    });
  }
  if (silence === undefined || (to !== null && !wasCut) || (to === null && heard.length >= blocking))
    return null;
  const said = both(
    name,
    `looks for a leader, and too few votes arrive for ${seconds(lastedMs(wait))}${wasCut ? ': a partition, and after its repair TCP retransmits only at long intervals' : ''}`,
    `在寻找领导者，${seconds(lastedMs(wait))} 内收到的选票太少${wasCut ? '：网络分区；修复之后 TCP 也要隔很久才重传' : ''}`,
  );
  return stated('inferred', [silence], said, {
    advice: text(
      'Check the network between the servers. If a server still waits after the repair, restart it: new connections work at once',
      '检查服务器之间的网络。修复后若仍有服务器在等待，请重启它：新连接会立即生效',
    ),
  });
}

/** They cost a server one try to join, or the ensemble an epoch. */
export function knownBugsOf({ servers }: Timeline): readonly Statement[] {
  const events = servers.flatMap((server) => server.events);
  const known = [
    [
      'ZOOKEEPER-4394',
      '3.9.3',
      events.find(({ reason }) => reason === 'bug4394'),
      'a server failed to join while clients wrote, and had to try again',
      '客户端写入期间有服务器加入失败，只能重试',
    ],
    [
      'ZOOKEEPER-4685',
      '3.8.5',
      events.find(({ kind }) => kind === 'wrongAck'),
      'a new leader refused the acknowledgement of a follower, which can cost an election',
      '新领导者拒绝了跟随者的确认，可能因此多一次选举',
    ],
  ] as const;
  return known.flatMap(([name, fixedIn, event, en, zh]) =>
    event === undefined
      ? []
      : stated(
          'inferred',
          [event],
          text(`${name}, fixed in ${fixedIn}: ${en}`, `${name}，已在 ${fixedIn} 中修复：${zh}`),
          {
            advice: text(
              `Upgrade to ${fixedIn} or later for ${name}`,
              `升级到 ${fixedIn} 或更高版本以修复 ${name}`,
            ),
          },
        ),
  );
}
