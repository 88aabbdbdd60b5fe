import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english, FaultParams } from '../execTexts.ts';
import { shownFault } from '../../../../search/exec/sweep.ts';

const seconds = (value: number): string => (value < 10 ? value.toFixed(1) : value.toFixed(0));
const listed = (parts: readonly (readonly [number, string])[], comma: string): string =>
  parts.flatMap(([runs, text]) => (runs > 0 ? `${runs} ${text}` : [])).join(comma);

function faultInChinese(fault: FaultParams): string {
  const { kind, nth, isSuccessful, operation, path, client, sequel, seconds: down } = fault;
  const who = client === null ? '客户端' : `客户端 ${client} `;
  const request = `${path === null ? '' : `对 ${path} 的`}第 ${nth} 次${isSuccessful ? '成功的' : ''} ${operation === 'children' ? 'getChildren' : operation} `;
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

export const chinese: Translation<typeof english> = {
  'exec.empty': () => '--exec 需要一条命令，例如 “pytest test_lock.py”',
  'exec.kind': (p) =>
    `--faults：未知的故障 “${p.word}”（可用：${p.known.join(', ')}）${p.suggestion === null ? '' : `：是不是想写 “${p.suggestion}”？`}`,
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
    `${p.runs} 次运行${p.faultKinds.length === 0 ? '' : `（${p.faultKinds.map(shownFault).join(', ')}）`}${p.reruns === null ? '' : `；重跑 ${p.reruns.of} 次，失败 ${p.reruns.failed} 次`}`,
  'exec.row': (p) => ({ test: '测试', runs: '出现于' })[p.row],
  'exec.acceptedErrors': () =>
    '以下连接错误传到了调用方。由于 --tolerate，或客户端当时无法连接任何服务器，它们被接受：',
  'exec.errorRuns': (p) => `${p.message}（${p.runs} 次运行：${p.faultKinds.map(shownFault).join(', ')}）`,
  'exec.acceptedError': (p) => `${p.runs} 次运行中出现可接受的连接错误：${p.message}`,
  'exec.isFlaky': (p) => `命令在没有故障时也会失败${p.message && `：${p.message}`}`,
  'exec.idleKind': (p) =>
    `故障 ${shownFault(p.kind)} 在所有运行中都没有发生：${p.isPossible ? '相应的请求没有再出现' : '它不适用于命令的任何请求'}`,
  'exec.needsServers': (p) => `故障 ${p.kind} 需要不止一台服务器`,
  'exec.idleOption': (p) => `${p.option} ${p.word} 不匹配命令的任何请求`,
  'exec.apart': () => '连接错误传到了调用方。--tolerate 可以接受这类失败。',
  'exec.flaky': () => '命令不稳定：没有故障时也会这样失败。',
  'exec.warnings': () => '根据服务器所见和命令的输出给出的警告，不影响退出码。',
  'exec.afterExpiry': () =>
    '会话过期之后，或所有服务器停机超过会话超时之后的失败。测试可以假定会话不会过期，所以只有配合 --strict 时才计入。',
  'exec.unfired': (p) => `有 ${p.count} 个触发器从未触发，因为相应的请求没有出现：`,
  'exec.missedWrites': (p) =>
    `在 ${p.count} 个故障下，写入的结果与没有故障时不同。如果客户端之间存在竞争，再搜索一次可能发现更多问题：`,
  'exec.missedWrite': (p) => `${p.fault}（该写入从未${p.outcome === 'refused' ? '被拒绝' : '成功'}）`,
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
