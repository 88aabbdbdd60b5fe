/** The answer to "what happened?": who led when, why each election began, the outages, and what to do. */
import { count, list } from '../../text/format.ts';
import type { LogOutage, OutageCause } from './outages.ts';
import type { Reign } from './reigns.ts';
import { isId } from './roles.ts';
import { clockOf, seconds, serverName, type Statement, stated, text, type Texts } from './statement.ts';
import type { Timeline } from './timeline.ts';
import { knownBugsOf, troublesOf } from './troubles.ts';
import { lastedMs, LONG_WAIT_MS, type Wait, waitsOf } from './waits.ts';

export interface LogReport {
  readonly verdict: Texts;
  /** No outage, no server that waits, and no message that needs an action. */
  readonly isHealthy: boolean;
  readonly leaders: readonly Statement[];
  readonly elections: readonly Statement[];
  readonly outages: readonly Statement[];
  readonly troubles: readonly Statement[];
  readonly knownBugs: readonly Statement[];
  readonly notes: readonly Statement[];
  readonly advice: readonly Texts[];
  /** The servers whose logs are missing and would say more. */
  readonly fetch: readonly number[];
}

type Clock = (at: number) => string;

export function reportOf(timeline: Timeline): LogReport {
  const clock = clockOf(timeline);
  const { reigns, outages } = timeline;
  const waits = waitsOf(timeline);
  const own = waits.filter((wait) => isOwn(wait, timeline));
  const elections = [
    ...outages
      .filter(({ cause }) => cause !== 'firstElection')
      .map((outage) => ({ at: outage.from, said: electionOf(outage, clock) })),
    ...own.map((wait) => ({ at: wait.from, said: waitOf(wait, clock) })),
  ]
    .toSorted((a, b) => a.at - b.at)
    .map(({ said }) => said);
  const troubles = troublesOf(timeline, waits);
  const knownBugs = knownBugsOf(timeline);
  const isHealthy =
    outages.length === 0 &&
    own.length === 0 &&
    troubles.length === 0 &&
    reigns.filter(({ to }) => to !== null).length === 0;
  const given = timeline.servers.map(({ id }) => id);
  const needed = [...elections, ...troubles]
    .flatMap(({ needs = [] }) => needs)
    .filter((id) => !given.includes(id));
  const fetch = isHealthy
    ? []
    : [...new Set(needed.length > 0 ? needed : timeline.voters.filter((id) => !given.includes(id)))];
  const advice = [...troubles.toReversed(), ...elections.toReversed(), ...knownBugs].flatMap(
    (one) => one.advice ?? [],
  );
  return {
    verdict: verdictOf(timeline, own, troubles.length, isHealthy),
    isHealthy,
    leaders: reigns.map((reign) => leaderOf(reign, clock)),
    elections,
    outages: outages.map((outage) => outageOf(outage, timeline, clock)),
    troubles,
    knownBugs,
    notes: notesOf(timeline, clock),
    advice: [
      ...fetchAdvice(fetch, isHealthy, timeline),
      ...advice.filter(({ en }, index) => advice.findIndex((other) => other.en === en) === index),
    ],
    fetch,
  };
}

/** Whether a wait needs a statement of its own: no outage explains it, and it is more than a start. */
function isOwn(wait: Wait, { outages, tickTime, syncLimit }: Timeline): boolean {
  const { from, to, lost, stints } = wait;
  const slackMs = (syncLimit + 2) * tickTime;
  const isInOutage = outages.some(
    (one) =>
      from >= one.from - (one.before === null ? slackMs : 1_000) &&
      from <= Math.max(one.to ?? from, one.before?.to ?? 0) + 1_000,
  );
  if (isInOutage) return false;
  if (lost !== null) return lost.end?.reason !== 'bug4394' || lastedMs(wait) > LONG_WAIT_MS;
  return to === null && (stints.at(-1)?.end === null || lastedMs(wait) > LONG_WAIT_MS);
}

function fetchAdvice(fetch: readonly number[], isHealthy: boolean, { servers }: Timeline): readonly Texts[] {
  if (fetch.length > 0)
    return [
      text(
        `Fetch the log of server ${list(fetch, 'en')} for the same time, and pass all logs together`,
        `取得服务器 ${list(fetch, 'zh-CN')} 同一时段的日志，把所有日志一起传入`,
      ),
    ];
  return isHealthy || servers.length > 1
    ? []
    : [
        text(
          "Fetch the logs of the other servers for the same time, the leader's first, and pass all logs together",
          '取得其他服务器（首先是领导者）同一时段的日志，把所有日志一起传入',
        ),
      ];
}

function verdictOf(
  { outages, endAt, reigns, stints }: Timeline,
  waits: readonly Wait[],
  troubles: number,
  isHealthy: boolean,
): Texts {
  if (isHealthy)
    return reigns.length + stints.length === 0
      ? text('Healthy: these lines show no election and no fault', '健康：这些日志中没有选举，也没有故障')
      : text('Healthy: no outage, and no server lost its leader', '健康：没有中断，也没有服务器失去领导者');
  const lasted = seconds(outages.reduce((sum, { from, to }) => sum + (to ?? endAt) - from, 0));
  if (outages.at(-1)?.to === null)
    return text('There is no leader when the logs end', '日志结束时没有领导者');
  if (outages.length > 0)
    return text(
      `${count(outages.length, 'outage')}: no write could succeed for ${lasted}`,
      `${outages.length} 次中断：共 ${lasted} 无法写入`,
    );
  const open = waits.find(({ to }) => to === null);
  if (open !== undefined)
    return text(
      `When its log ends, ${serverName(open.server).en} does not serve`,
      `日志结束时，${serverName(open.server)['zh-CN']}没有提供服务`,
    );
  return troubles > 0
    ? text(
        'These logs show no outage, but something needs attention',
        '这些日志没有显示中断，但有问题需要处理',
      )
    : text(
        'These logs show an election, but no outage of all servers',
        '这些日志中有选举，但没有显示整个集群中断',
      );
}

function leaderOf({ id, epoch, from, knownAt, to, proof, endProof }: Reign, clock: Clock): Statement {
  const who =
    id === null
      ? text('a server that no line names', '一台未被提及的服务器')
      : text(`server ${id}`, `服务器 ${id} `);
  const en = `${who.en} led${epoch === null ? '' : ` epoch ${epoch}`} from ${from === null ? `before ${clock(knownAt)}` : clock(from)}${to === null ? ' on' : ` to ${clock(to)}`}`;
  const zh = `${who['zh-CN']}${epoch === null ? '担任领导者' : `领导纪元 ${epoch}`}，自 ${clock(from ?? knownAt)}${from === null ? ' 之前' : ' '}起${to === null ? '' : `，至 ${clock(to)}`}`;
  return stated(proof?.kind === 'established' ? 'shown' : 'inferred', [proof, endProof], text(en, zh));
}

const PAUSES = text(
  'Look for a long garbage collection, swapping or a frozen machine at the leader',
  '检查领导者是否有长时间的垃圾回收、内存交换或机器卡死',
);
const NETWORK = text(
  'Check the network between the leader and the others at that time',
  '检查当时领导者与其他服务器之间的网络',
);
const ENDED = text(
  'A process logs nothing when it is killed: look at the journal of its machine (OOM killer, liveness probe, deployment)',
  '进程被杀死时不写日志：请查看其机器的系统日志（OOM killer、存活探针、部署）',
);

/** What happened to the leader, how that is known, and what to do. */
const causes: Readonly<
  Record<Exclude<OutageCause, 'firstElection'>, readonly [string, string, Statement['basis'], Texts?]>
> = {
  stopped: [
    'stopped: it closed its connections, and its process was gone',
    '停止了：连接被关闭，进程也不在了',
    'inferred',
    ENDED,
  ],
  closed: [
    'closed its connections: it stopped, or stepped down',
    '关闭了连接：它停止了，或已退位',
    'inferred',
  ],
  silent: [
    'fell silent: a pause, a partition or a dead machine',
    '不再发声：暂停、网络分区或机器宕机',
    'inferred',
  ],
  paused: [
    'was paused: its followers timed out, and it noticed only later',
    '被暂停：跟随者已超时，它后来才发现',
    'inferred',
    PAUSES,
  ],
  cutOff: [
    'was cut off by a partition: it kept running, and timed out on its followers',
    '被网络分区隔离：它仍在运行，但等待跟随者超时',
    'inferred',
    NETWORK,
  ],
  lostFollowers: [
    'lost its quorum: too few followers were left',
    '失去了法定人数：剩下的跟随者太少',
    'shown',
  ],
  rollover: [
    'had used up the zxids of its epoch, which is no fault',
    '用完了本纪元的 zxid，这不是故障',
    'shown',
  ],
  restarted: [
    'and its followers were stopped or restarted at about the same time',
    '和它的跟随者几乎同时被停止或重启',
    'inferred',
    ENDED,
  ],
  unknown: ['stopped leading, and its log does not say why', '不再领导，日志中没有说明原因', 'shown'],
};

function electionOf({ cause, before, from, proofs }: LogOutage, clock: Clock): Statement {
  const [en, zh, basis, advice] = causes[cause === 'firstElection' ? 'unknown' : cause];
  const id = before?.id ?? null;
  const said = text(
    `${clock(from)} ${id === null ? 'the leader' : `leader ${id}`} ${en}`,
    `${clock(from)} 领导者${id === null ? '' : ` ${id} `}${zh}`,
  );
  return stated(basis, proofs, said, { ...(advice && { advice }), needs: [id].filter(isId) });
}

function waitOf(wait: Wait, clock: Clock): Statement {
  const { server, lost, from, to, stints } = wait;
  const end = lost?.end ?? null;
  const name = serverName(server);
  const leader =
    lost?.leader === null || lost === null
      ? text('its leader', '领导者')
      : text(`leader ${lost.leader}`, `领导者 ${lost.leader}`);
  const how =
    end === null
      ? text('looks for a leader', '在寻找领导者')
      : lost?.role === 'leading'
        ? text(
            `stopped leading${end.kind === 'lostQuorum' ? ': too few followers were left' : ''}`,
            `不再领导${end.kind === 'lostQuorum' ? '：剩下的跟随者太少' : ''}`,
          )
        : end.reason === 'silence'
          ? text(
              `lost ${leader.en}: nothing arrived for syncLimit (a partition, a pause or a dead machine)`,
              `失去了${leader['zh-CN']}：syncLimit 内没有收到任何数据（网络分区、暂停或机器宕机）`,
            )
          : text(
              `lost ${leader.en}${end.reason === 'closed' ? ', which closed the connection: it stopped, stepped down, or dropped this server' : ''}`,
              `失去了${leader['zh-CN']}${end.reason === 'closed' ? '，对方关闭了连接：它停止、退位或断开了这台服务器' : ''}`,
            );
  const outcome =
    to === null
      ? text('it is not seen to serve again', '此后未见它恢复服务')
      : text(`it served again after ${seconds(to - from)}`, `${seconds(to - from)} 后恢复服务`);
  const said = text(
    `${clock(from)} ${name.en} ${how.en}; ${end === null ? 'it is not seen to serve' : outcome.en}`,
    `${clock(from)} ${name['zh-CN']}${how['zh-CN']}；${outcome['zh-CN']}`,
  );
  return stated('shown', [end ?? stints[0]?.events[0]], said, {
    needs: [lost?.leader ?? stints.at(-1)?.leader].filter(isId),
  });
}

function outageOf(
  { from, to, cause, proofs, after }: LogOutage,
  { endAt }: Timeline,
  clock: Clock,
): Statement {
  const lasted = seconds((to ?? endAt) - from);
  const first =
    cause === 'firstElection' ? text(', before the first leader', '，在首个领导者产生之前') : text('', '');
  const en = `${to === null ? `at least ${lasted}, from ${clock(from)} on` : `${cause === 'restarted' ? 'about ' : ''}${lasted}, ${clock(from)} to ${clock(to)}`}${first.en}`;
  const zh = `${to === null ? `至少 ${lasted}，自 ${clock(from)} 起` : `${cause === 'restarted' ? '约 ' : ''}${lasted}，${clock(from)} 至 ${clock(to)}`}${first['zh-CN']}`;
  return stated('inferred', [proofs[0], after?.proof], text(en, zh));
}

function notesOf({ servers, outages, isLimitAssumed, logs }: Timeline, clock: Clock): readonly Statement[] {
  const ofServers = servers.flatMap((server) => {
    const name = serverName(server);
    const { events, aheadMs } = server;
    const of = (kind: string) => events.filter((event) => event.kind === kind);
    const [restart, expired, truncated] = [
      of('start')
        .slice(events[0]?.kind === 'start' ? 1 : 0)
        .filter(({ lastAt, at }) => lastAt < at)
        .at(-1),
      of('expired'),
      of('truncated').at(-1),
    ];
    const sessions = expired.reduce((sum, { times }) => sum + times, 0);
    const [standalone] = of('standalone');
    const by =
      Math.abs(aheadMs) % 900_000 === 0 ? `${Math.abs(aheadMs) / 3_600_000} h` : seconds(Math.abs(aheadMs));
    return [
      aheadMs !== 0 &&
        stated(
          'inferred',
          [of('election')[0] ?? events[0]],
          text(
            `the clock of ${name.en} is ${by} ${aheadMs > 0 ? 'ahead' : 'behind'}; its times were corrected`,
            `${name['zh-CN']}的时钟${aheadMs > 0 ? '快' : '慢'} ${by}；其时间已校正`,
          ),
        ),
      restart !== undefined &&
        stated(
          'shown',
          [restart],
          text(
            `${name.en} was restarted at ${clock(restart.at)}`,
            `${name['zh-CN']}于 ${clock(restart.at)} 重启`,
          ),
        ),
      standalone !== undefined &&
        stated(
          'shown',
          [standalone],
          text(
            `${name.en} runs standalone: it has no elections, and no substitute`,
            `${name['zh-CN']}以单机模式运行：没有选举，也没有替补`,
          ),
        ),
      truncated !== undefined &&
        stated(
          'shown',
          [truncated],
          text(
            `${name.en} discarded transactions that its leader lacks (TRUNC)`,
            `${name['zh-CN']}丢弃了领导者没有的事务（TRUNC）`,
          ),
        ),
      sessions > 0 &&
        stated(
          'shown',
          [expired[0]],
          text(
            `${count(sessions, 'session')} expired, from ${clock(expired[0]?.at ?? 0)}: a client was silent for its timeout of ${seconds(expired[0]?.amount ?? 0)}`,
            `自 ${clock(expired[0]?.at ?? 0)} 起有 ${sessions} 个会话过期：客户端在 ${seconds(expired[0]?.amount ?? 0)} 的超时内没有发声`,
          ),
        ),
    ];
  });
  const silence = outages.flatMap(({ proofs }) => proofs).find(({ reason }) => reason === 'silence');
  const cut = logs
    .find(({ isCut }) => isCut)
    ?.streams[0]?.events.find(({ kind }) => kind !== 'setting' && kind !== 'release');
  return [
    ...ofServers,
    isLimitAssumed &&
      silence !== undefined &&
      stated(
        'inferred',
        [silence],
        text(
          'no line gives syncLimit, so 5 was assumed for the beginning of an outage: pass zoo.cfg, too',
          '日志中没有 syncLimit，推算中断起点时按 5 计：请把 zoo.cfg 一并传入',
        ),
      ),
    cut !== undefined &&
      stated(
        'shown',
        [cut],
        text(
          'this log has too many events: those before this line were left out',
          '该日志的事件太多：这一行之前的已略去',
        ),
      ),
  ].filter((note) => note !== false);
}
