/** Texts of `zablab fuzz --exec`. */
import { count, type Translation } from '../../../scenarios/index.ts';
import type { FaultKind } from '../../../scenarios/search/exec/sweep.ts';
import { ordinal } from '../../../scenarios/text/format.ts';
import { messagesOf } from '../../terminal/language/message.ts';

export type FindingKind =
  | 'wrongResult'
  | 'hang'
  | 'connectionError'
  | 'twice'
  | 'orphan'
  | 'strayError'
  | 'violation';

/** Why a search says nothing about the command. */
export type Unchecked = 'noConnection' | 'noRequest' | 'allSpared' | 'noneFired' | 'nonePassed';

/** What a client did about a write without a reply: it was applied again, or its repetition failed. */
export type Sequel = 'created' | 'wrote' | { readonly error: string } | null;

interface FaultParams {
  readonly kind: FaultKind;
  readonly nth: number;
  readonly operation: string;
  readonly path: string | null;
  /** Null: the command has one client. */
  readonly client: number | null;
  readonly sequel: Sequel;
  /** How long it lasted. */
  readonly seconds: number;
}

function faultInEnglish({ kind, nth, operation, path, client, sequel, seconds: down }: FaultParams): string {
  const who = client === null ? 'the client' : `client ${client}`;
  const request = `the ${ordinal(nth)} ${operation === 'children' ? 'getChildren' : operation}${path === null ? '' : ` of ${path}`}`;
  const whose = client === null ? request : `${request} (${who})`;
  const happened = {
    loseReply: `the reply to ${whose} was lost`,
    loseRequest: `${whose} was lost`,
    commitLate: `${whose} was committed late, after the client had moved to another server`,
    staleRead: `the servers of the other clients lagged behind ${whose}`,
    disconnect: `${who} lost its connection after ${request}`,
    isolate: `${who} was cut off after ${request}`,
    expire: `${who} was cut off after ${request}, and its session expired`,
    lostLeader: `the leader crashed at ${whose}`,
    outage: `all servers were down for ${down} s after ${whose}`,
  }[kind];
  if (sequel === null) return happened;
  return `${happened}; the client ${typeof sequel === 'string' ? `${sequel} it again` : `sent it again and got ${sequel.error}`}`;
}

function faultInChinese({ kind, nth, operation, path, client, sequel, seconds: down }: FaultParams): string {
  const who = client === null ? '客户端' : `客户端 ${client} `;
  const request = `${path === null ? '' : `对 ${path} 的`}第 ${nth} 次 ${operation === 'children' ? 'getChildren' : operation} `;
  const happened = {
    loseReply: `${who}${request}的应答丢失`,
    loseRequest: `${who}${request}请求丢失`,
    commitLate: `${who}${request}在它转到另一台服务器之后才提交`,
    staleRead: `其他客户端的服务器落后于${who}${request}`.trimEnd(),
    disconnect: `${who}在${request}之后连接断开`,
    isolate: `${who}在${request}之后被隔离`,
    expire: `${who}在${request}之后被隔离，会话过期`,
    lostLeader: `leader 在${who}${request}时崩溃`,
    outage: `所有服务器在${who}${request}之后停机 ${down} 秒`,
  }[kind];
  if (sequel === null) return happened;
  const again =
    sequel === 'created' ? '又创建了一次' : sequel === 'wrote' ? '又写了一次' : `重发后得到 ${sequel.error}`;
  return `${happened}；客户端${again}`;
}

const seconds = (value: number): string => (value < 10 ? value.toFixed(1) : value.toFixed(0));
const listed = (parts: readonly (readonly [number, string])[], comma: string): string =>
  parts.flatMap(([runs, text]) => (runs > 0 ? `${runs} ${text}` : [])).join(comma);

const english = {
  'exec.empty': () => `--exec needs a command, such as "pytest test_lock.py"`,
  'exec.timeout': (p: { word: string }) => `--timeout ${p.word}: expected a time such as 30s or 5m`,
  'exec.kind': (p: { word: string; suggestion: string | null; known: readonly string[] }) =>
    `--faults: unknown fault "${p.word}"${p.suggestion === null ? ` (known: ${p.known.join(', ')})` : `: did you mean "${p.suggestion}"?`}`,
  'exec.under': (p: { word: string }) => `--under ${p.word}: expected the path of a znode, such as /locks`,
  'exec.cleanFails': (p: {
    number: number;
    exit: number | string | null;
    message: string;
    seconds: number;
    hasConnected: boolean;
  }) =>
    [
      p.number === 1
        ? 'the command must pass without faults'
        : 'the command is flaky: it passed once without faults',
      p.exit === null
        ? `, but it still ran after ${p.seconds} s (--timeout allows more)`
        : `, but ${p.number === 1 ? 'it' : 'then'} ended with ${typeof p.exit === 'number' ? 'exit code ' : ''}${p.exit}${p.message && `: ${p.message}`}`,
      p.hasConnected ? '' : '; it did not connect to the servers in the variable ZOOKEEPER',
    ].join(''),
  'exec.heading': (p: { command: string; servers: number; release: string; seed: string; workers: number }) =>
    `${p.command} · ${count(p.servers, 'server')} · ZooKeeper ${p.release} · seed ${p.seed}${p.workers > 1 ? ` · ${p.workers} runs at a time` : ''}`,
  'exec.cleanRun': (p: { number: number }) => `run ${p.number} of 2 without faults`,
  'exec.sweep': (p: {
    requests: number;
    clients: number;
    seconds: number;
    singles: number | null;
    limit: number;
  }) =>
    `It passes without faults: ${count(p.requests, 'request')} of ${count(p.clients, 'client')} in ${seconds(p.seconds)} s. Trying ${p.singles === null ? 'the given faults' : count(p.singles, 'single fault')}, with a limit of ${p.limit} s for each run.`,
  'exec.combinations': () => 'Trying random combinations of faults.',
  'exec.progress': (p: { runs: number; of: number | null; broken: number; left: string | null }) =>
    `${p.runs}${p.of === null ? '' : ` of ${p.of}`} runs · ${count(p.broken, 'failure')}${p.left === null ? '' : ` · ${p.left} left`}`,
  'exec.confirming': (p: { number: number; of: number }) =>
    `shrinking and repeating failure ${p.number} of ${p.of}`,
  'exec.found': (p: { title: string }) => `found: ${p.title}`,
  'exec.title': (p: { kind: FindingKind; message: string }) =>
    p.kind === 'violation'
      ? p.message
      : `${{ wrongResult: 'Wrong result', hang: 'Hang', connectionError: 'Connection error', twice: 'Applied twice', orphan: 'Orphan', strayError: 'Error with exit code 0' }[p.kind]}${p.message && `: ${p.message}`}`,
  'exec.hung': (p: { seconds: number }) => `the command still ran after ${p.seconds} s`,
  'exec.exit': (p: { exit: number | string }) =>
    typeof p.exit === 'number' ? `exit code ${p.exit}` : p.exit,
  'exec.twice': (p: { operation: string; path: string }) => `${p.operation} ${p.path}`,
  'exec.orphan': (p: { operation: string; path: string }) =>
    `the owner of the ephemeral znode ${p.path} never learnt its name`,
  'exec.fault': faultInEnglish,
  'exec.verb': (p: { verb: string }) => `the fault "${p.verb}" happened`,
  'exec.sentences': ({ sentences }: { sentences: readonly string[] }) =>
    sentences.length === 0
      ? 'No fault happened.'
      : sentences
          .map((one, index) => `${index === 0 ? one.charAt(0).toUpperCase() + one.slice(1) : `Then ${one}`}.`)
          .join(' '),
  'exec.counts': (p: {
    runs: number;
    faultKinds: readonly string[];
    reruns: { failed: number; of: number } | null;
  }) =>
    `in ${count(p.runs, 'run')}${p.faultKinds.length === 0 ? '' : ` (${p.faultKinds.join(', ')})`}${p.reruns === null ? '' : `; ${p.reruns.failed} of ${p.reruns.of} reruns failed`}`,
  'exec.row': (p: { row: 'test' | 'runs' }): string => ({ test: 'test', runs: 'seen' })[p.row],
  'exec.acceptedErrors': () =>
    'These connection errors reached the caller. They are accepted, because of --tolerate or because the client could reach no server:',
  'exec.errorRuns': (p: { message: string; runs: number; faultKinds: readonly string[] }) =>
    `${p.message} (${count(p.runs, 'run')}: ${p.faultKinds.join(', ')})`,
  'exec.acceptedError': (p: { message: string; runs: number }) =>
    `accepted connection error in ${count(p.runs, 'run')}: ${p.message}`,
  'exec.isFlaky': (p: { message: string }) =>
    `the command also fails without faults${p.message && `: ${p.message}`}`,
  'exec.idleKind': (p: { kind: FaultKind; isPossible: boolean }) =>
    `the fault ${p.kind} happened in no run: ${p.isPossible ? 'its requests did not come again' : 'it is not possible at any request of the command'}`,
  'exec.needsServers': (p: { kind: FaultKind }) => `the fault ${p.kind} needs more than one server`,
  'exec.idleOption': (p: { option: string; word: string }) =>
    `${p.option} ${p.word} matches no request of the command`,
  'exec.apart': () => 'A connection error reached the caller. --tolerate accepts that.',
  'exec.flaky': () => 'The command is flaky: it also fails like this without faults.',
  'exec.warnings': () =>
    'Warnings, from what the servers saw and the command printed. They do not change the exit code.',
  'exec.afterExpiry': () =>
    'Failures after an expiry, or an outage longer than a session. A test may assume that its session lives, so they count only with --strict.',
  'exec.unfired': (p: { count: number }) =>
    `${count(p.count, 'trigger')} never fired, because the request did not come:`,
  'exec.summary': (p: {
    runs: number;
    passed: number;
    failure: number;
    known: number;
    flaky: number;
    accepted: number;
    afterExpiry: number;
    seconds: number;
  }) =>
    `${count(p.runs, 'run')} in ${seconds(p.seconds)} s: ${listed(
      [
        [p.passed, 'passed'],
        [p.failure, 'failed'],
        [p.known, 'failed in a known way'],
        [p.flaky, 'failed as without faults'],
        [p.afterExpiry, 'failed after an expiry'],
        [p.accepted, 'ended with an accepted connection error'],
      ],
      ', ',
    )}.`,
  'exec.unchecked': (p: { why: Unchecked }): string =>
    ({
      noConnection: 'the command did not connect to the servers in the variable ZOOKEEPER',
      noRequest: 'the command connected, but made no request',
      allSpared: '--under, --client and --faults leave no fault for any of its requests',
      noneFired: 'no fault happened',
      nonePassed: 'no run with a fault passed',
    })[p.why],
  'exec.interrupted': () => 'Interrupted: the search is not complete.',
};

const chinese: Translation<typeof english> = {
  'exec.empty': () => '--exec 需要一条命令，例如 “pytest test_lock.py”',
  'exec.timeout': (p) => `--timeout ${p.word}：应为时间，例如 30s 或 5m`,
  'exec.kind': (p) =>
    `--faults：未知的故障 “${p.word}”${p.suggestion === null ? `（可用：${p.known.join(', ')}）` : `：是不是想写 “${p.suggestion}”？`}`,
  'exec.under': (p) => `--under ${p.word}：应为 znode 的路径，例如 /locks`,
  'exec.cleanFails': (p) =>
    [
      p.number === 1 ? '命令必须在没有故障时通过' : '命令不稳定：它在没有故障时通过了一次',
      p.exit === null
        ? `，但 ${p.seconds} 秒后仍在运行（可用 --timeout 放宽）`
        : `，但它以${typeof p.exit === 'number' ? '退出码' : ''} ${p.exit} 结束${p.message && `：${p.message}`}`,
      p.hasConnected ? '' : '；它没有连接环境变量 ZOOKEEPER 中的服务器',
    ].join(''),
  'exec.heading': (p) =>
    `${p.command} · ${p.servers} 台服务器 · ZooKeeper ${p.release} · 种子 ${p.seed}${p.workers > 1 ? ` · 同时运行 ${p.workers} 次` : ''}`,
  'exec.cleanRun': (p) => `无故障运行：第 ${p.number} 次，共 2 次`,
  'exec.sweep': (p) =>
    `无故障时通过：${p.clients} 个客户端，${p.requests} 个请求，用时 ${seconds(p.seconds)} 秒。现在尝试${p.singles === null ? '给定的故障' : ` ${p.singles} 个单一故障`}，每次运行限时 ${p.limit} 秒。`,
  'exec.combinations': () => '现在尝试故障的随机组合。',
  'exec.progress': (p) =>
    `已运行 ${p.runs}${p.of === null ? '' : ` / ${p.of}`} 次 · ${p.broken} 种失败${p.left === null ? '' : ` · 还需 ${p.left}`}`,
  'exec.confirming': (p) => `正在缩短并重复第 ${p.number} 种失败，共 ${p.of} 种`,
  'exec.found': (p) => `发现：${p.title}`,
  'exec.title': (p) =>
    p.kind === 'violation'
      ? p.message
      : `${{ wrongResult: '结果错误', hang: '挂起', connectionError: '连接错误', twice: '重复执行', orphan: '孤儿节点', strayError: '退出码为 0，但出现了错误' }[p.kind]}${p.message && `：${p.message}`}`,
  'exec.hung': (p) => `命令在 ${p.seconds} 秒后仍在运行`,
  'exec.exit': (p) => (typeof p.exit === 'number' ? `退出码 ${p.exit}` : p.exit),
  'exec.twice': (p) => `${p.operation} ${p.path}`,
  'exec.orphan': (p) => `临时节点 ${p.path} 的所有者从未得知它的名字`,
  'exec.fault': faultInChinese,
  'exec.verb': (p) => `发生了故障 “${p.verb}”`,
  'exec.sentences': ({ sentences }) =>
    sentences.length === 0 ? '没有发生故障。' : `${sentences.join('。随后，')}。`,
  'exec.counts': (p) =>
    `${p.runs} 次运行${p.faultKinds.length === 0 ? '' : `（${p.faultKinds.join(', ')}）`}${p.reruns === null ? '' : `；重跑 ${p.reruns.of} 次，失败 ${p.reruns.failed} 次`}`,
  'exec.row': (p) => ({ test: '测试', runs: '出现于' })[p.row],
  'exec.acceptedErrors': () =>
    '以下连接错误传到了调用方。由于 --tolerate，或客户端当时无法连接任何服务器，它们被接受：',
  'exec.errorRuns': (p) => `${p.message}（${p.runs} 次运行：${p.faultKinds.join(', ')}）`,
  'exec.acceptedError': (p) => `${p.runs} 次运行中出现可接受的连接错误：${p.message}`,
  'exec.isFlaky': (p) => `命令在没有故障时也会失败${p.message && `：${p.message}`}`,
  'exec.idleKind': (p) =>
    `故障 ${p.kind} 在所有运行中都没有发生：${p.isPossible ? '相应的请求没有再出现' : '它不适用于命令的任何请求'}`,
  'exec.needsServers': (p) => `故障 ${p.kind} 需要不止一台服务器`,
  'exec.idleOption': (p) => `${p.option} ${p.word} 不匹配命令的任何请求`,
  'exec.apart': () => '连接错误传到了调用方。--tolerate 可以接受这类失败。',
  'exec.flaky': () => '命令不稳定：没有故障时也会这样失败。',
  'exec.warnings': () => '根据服务器所见和命令的输出给出的警告，不影响退出码。',
  'exec.afterExpiry': () =>
    '会话过期或停机时间超过会话之后的失败。测试可以假定会话不会过期，所以只有配合 --strict 时才计入。',
  'exec.unfired': (p) => `有 ${p.count} 个触发器从未触发，因为相应的请求没有出现：`,
  'exec.summary': (p) =>
    `${p.runs} 次运行，用时 ${seconds(p.seconds)} 秒：${listed(
      [
        [p.passed, '次通过'],
        [p.failure, '次失败'],
        [p.known, '次以已知方式失败'],
        [p.flaky, '次与无故障时一样失败'],
        [p.afterExpiry, '次在会话过期后失败'],
        [p.accepted, '次以可接受的连接错误结束'],
      ],
      '，',
    )}。`,
  'exec.unchecked': (p) =>
    ({
      noConnection: '命令没有连接环境变量 ZOOKEEPER 中的服务器',
      noRequest: '命令已连接，但没有发出请求',
      allSpared: '--under、--client 和 --faults 排除了所有请求的故障',
      noneFired: '没有发生任何故障',
      nonePassed: '没有一次带故障的运行通过',
    })[p.why],
  'exec.interrupted': () => '已中断：搜索没有完成。',
};

export const execMessage = messagesOf(english, chinese);
