/** Texts that only `zablab explore` prints. */
import { count, grouped, list, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const english = {
  'explore.heading': (p: { story: string; limits: readonly string[] }) =>
    `Every order from the end of ${p.story}${p.limits.length === 0 ? '' : `, ${p.limits.join(', ')}`}`,
  'explore.size': (p: { states: number; steps: number; depth: number }) =>
    `${grouped(p.states)} states, ${grouped(p.steps)} steps between them, up to ${p.depth} deep`,
  'explore.progress': (p: { states: number; depth: number; waiting: number; expected: number | null }) =>
    p.expected === null
      ? `${grouped(p.states)} states, ${p.depth} deep, ${grouped(p.waiting)} queued, less than 1 % done`
      : `${grouped(p.states)} of about ${grouped(p.expected)} states, ${p.depth} deep`,
  'explore.symmetry': (p: { servers: readonly number[] }) =>
    `servers ${p.servers.join(', ')} are interchangeable: states that differ only by swapping them count once`,
  'explore.complete': () => 'complete for this bound: no property is violated',
  'explore.noCase': () => 'no property had a case in any order: raise --bound, or begin earlier with --until',
  'explore.noVerdict': (p: { why: string }) => `no verdict: ${p.why}`,
  'explore.incomplete': (p: { states: number; expected: number | null }) =>
    `not complete: by a rough estimate ${p.expected === null ? 'less than 1' : Math.min(99, Math.round((100 * p.states) / p.expected))} % is covered (--states sets the limit)`,
  'explore.found': (p: { property: string; steps: number; isShortest: boolean }) =>
    p.isShortest
      ? `"${p.property}" is violated after ${count(p.steps, 'step')} (the shortest path)`
      : `"${p.property}" is violated after ${count(p.steps, 'step')} (a shorter path may exist)`,
  'left.label': () => 'left out',
  'left.steps': (p: { steps: number }) =>
    `${count(p.steps, 'later step')} of the story ("zablab run" takes all steps)`,
  'left.expectations': () => 'the expectations of the story, in other orders than its own',
  'left.progress': (p: { names: string }) => `progress is not checked: ${p.names}`,
  'left.notExercised': (p: { count: number }) =>
    `${count(p.count, 'property', 'properties')} that no step exercised (--detail lists all)`,
  'left.faults': (p: { notTried: readonly string[] }) =>
    `${p.notTried.length === 0 ? '' : `${list(p.notTried, 'en')} (0 in --bound), and `}all other kinds of faults`,
  'left.requests': (p: { path: string | null }) =>
    p.path === null ? 'new requests of clients' : `new requests other than writes to ${p.path}`,
  'left.timeouts': () => 'timeouts that expire while a message or a disk operation can still complete',
  'left.time': (p: { within: string }) => `all that comes more than ${p.within} after the end of the story`,
  'explore.noCapsule': () => 'no capsule: latencies alone do not force this order in a normal run',
  'explore.bound': (p: { found: string; known: readonly string[]; most: number }) =>
    `--bound: expected NAME=NUMBER with ${p.known.join(', ')} and numbers up to ${p.most}, found "${p.found}"`,
  'explore.otherSearch': (p: { path: string }) =>
    `--save ${p.path}: the file holds no search with this story, bound and version of zablab`,
  'explore.otherBuild': (p: { path: string; builds: readonly (string | null)[] }) =>
    `warning: another build of the model (${p.builds.map((build) => build ?? 'not recorded').join(', ')}) has searched the states in ${p.path}, and they are not checked again; name a new file to search with this build alone`,
  'explore.states': (p: { found: string; most: number }) =>
    `--states ${p.found}: expected a number from 1 to ${grouped(p.most)}`,
};

const chinese: Translation<typeof english> = {
  'explore.heading': (p) =>
    `从 ${p.story} 的结尾开始的所有顺序${p.limits.length === 0 ? '' : `，${p.limits.join('，')}`}`,
  'explore.size': (p) => `${grouped(p.states)} 个状态，其间 ${grouped(p.steps)} 步，深度最多 ${p.depth}`,
  'explore.progress': (p) =>
    p.expected === null
      ? `${grouped(p.states)} 个状态，深度 ${p.depth}，还有 ${grouped(p.waiting)} 个待展开，完成不到 1%`
      : `${grouped(p.states)} 个状态，共约 ${grouped(p.expected)} 个，深度 ${p.depth}`,
  'explore.symmetry': (p) => `服务器 ${p.servers.join('、')} 可以互换：只是它们互换了位置的状态只计一次`,
  'explore.complete': () => '在此界限内完整：没有性质被违反',
  'explore.noCase': () => '在所有顺序中都没有性质得到检验：请提高 --bound，或用 --until 从更早的时刻开始',
  'explore.noVerdict': (p) => `没有结论：${p.why}`,
  'explore.incomplete': (p) =>
    `不完整：粗略估计已覆盖${p.expected === null ? '不到 1' : ` ${Math.min(99, Math.round((100 * p.states) / p.expected))}`}%（--states 设置上限）`,
  'explore.found': (p) =>
    p.isShortest
      ? `${p.steps} 步之后违反，没有更短的路径：${p.property}`
      : `${p.steps} 步之后违反，也许有更短的路径：${p.property}`,
  'left.label': () => '未涵盖',
  'left.steps': (p) => `故事中之后的 ${p.steps} 个步骤（“zablab run” 会执行全部步骤）`,
  'left.expectations': () => '故事自身的顺序以外的故事预期',
  'left.progress': (p) => `不检查活性：${p.names}`,
  'left.notExercised': (p) => `${p.count} 项性质未经任何一步检验（--detail 逐一列出）`,
  'left.faults': (p) =>
    `${p.notTried.length === 0 ? '' : `${p.notTried.join('、')}（在 --bound 中为 0），以及`}其他各类故障`,
  'left.requests': (p) => (p.path === null ? '客户端的新请求' : `写入 ${p.path} 以外的新请求`),
  'left.timeouts': () => '消息或磁盘操作仍可完成时就到期的超时',
  'left.time': (p) => `故事结束 ${p.within} 之后的一切`,
  'explore.noCapsule': () => '没有胶囊：在普通运行中，仅靠延迟不能强制这一顺序',
  'explore.bound': (p) =>
    `--bound：应为 名称=数字，名称为 ${p.known.join('、')}，数字最大 ${p.most}，实为 “${p.found}”`,
  'explore.otherSearch': (p) => `--save ${p.path}：文件中没有使用此故事、界限和 zablab 版本的搜索`,
  'explore.otherBuild': (p) =>
    `警告：${p.path} 中的状态由模型的另一个构建（${p.builds.map((build) => build ?? '未记录').join('、')}）搜索，不会再次检查；若只用当前构建搜索，请指定新文件`,
  'explore.states': (p) => `--states ${p.found}：应为 1 到 ${grouped(p.most)} 的数字`,
};

export const exploreMessage = messagesOf(english, chinese);
