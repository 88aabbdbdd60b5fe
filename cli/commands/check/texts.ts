/** Texts that only `zablab check` prints. */
import { count, grouped, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

const runs = (amount: number): string => `${grouped(amount)} ${amount === 1 ? 'run' : 'runs'}`;

const english = {
  'wrong.nothingToCheck': (p: { folder: string }) =>
    `${p.folder}: this folder contains no story (*.yaml, *.yml, *.json), no capsule (*.zsim) and no client program (*.mjs, *.ts)`,
  'wrong.exclude': (p: { pattern: string }) =>
    `--exclude ${p.pattern}: no file or folder in the paths matches this pattern`,
  'wrong.noPaths': () => '--no-built-in leaves nothing to check: give a folder or a file',
  'wrong.workers': () => '--workers needs --fuzz: only searches use threads',
  'wrong.budgetOfShards': (p: { runs: number; shards: number }) =>
    `--fuzz: expected at least one run for each of the ${p.shards} shards, found ${p.runs}`,
  'wrong.export.story': (p: { path: string }) =>
    `${p.path} exports a story, which is checked only as YAML or JSON, or in an invariant: export { story, always }, or use --exclude`,
  'wrong.export.list': (p: { path: string }) =>
    `${p.path} exports several invariants or stories: give each a file of its own, or use --exclude`,
  'skip.excluded': (p: { pattern: string }) => `--exclude ${p.pattern}`,
  'skip.notFile': () => 'a link to a folder, a pipe or a device',
  'skip.ofTool': () => 'settings or types of another tool',
  'skip.unknown': () => 'not a file that zablab reads',
  'skip.otherKind': (p: { en: string; 'zh-CN': string; command: string }) => `${p.en}: use "${p.command}"`,
  'skip.imported': (p: { importer: string }) => `${p.importer} imports it`,
  'skip.test': () => 'a test of a test runner',
  'skip.noExport': () => 'a script without a default export',
  'skip.otherExport': () => 'its default export is neither a function nor an invariant',
  'skip.noParameter': () => 'its function has no parameter for the client',
  'check.skipped': (p: { why: string }) => `skipped: ${p.why}`,
  'check.nothing': () => 'none of your files was checked',
  'check.invariant': (p: { runs: number; faults: number; hasHeld: boolean }) =>
    `${p.hasHeld ? 'held in ' : ''}${runs(p.runs)}; ${count(p.faults, 'fault')} happened`,
  'wrong.budget': (p: { word: string }) =>
    `--fuzz: expected a number of runs such as 500 or a real time such as 60s, found "${p.word}"`,
  'check.properties': (p: { isOwn: boolean; results: string }) =>
    `Properties in ${p.isOwn ? 'your' : 'the built-in'} stories: ${p.results}`,
  'check.notExercised': (p: { names: string }) => `Not exercised by any of them: ${p.names}`,
  'check.capsule': (p: { property: string; at: string }) => `violated again at ${p.at}: ${p.property}`,
  'check.capsuleMatched': (p: { property: string; percent: number }) =>
    `violated again, ${p.percent} % as recorded: ${p.property}`,
  'check.breaksAnyway': () => 'not searched: the story violates a property on purpose',
  'check.isRecorded': () => 'not searched: it is a recorded run',
  'check.seed': (p: { seed: string; text: string }) => `seed ${p.seed}: ${p.text}`,
  'check.differs': (p: { digests: readonly string[] }) =>
    `two runs with the same seed differ: digests ${p.digests.join(' and ')}`,
  'check.programDiffers': (p: { seed: string; digests: readonly string[] }) =>
    `seed ${p.seed}: two runs differ (digests ${p.digests.join(' and ')}): the program uses an unseeded source of randomness, such as crypto`,
  'check.survives': (p: { run: string; faults: number }) =>
    `${p.run}; ${p.faults} common faults, and an answered write survives a power failure`,
  'check.more': (p: { first: string; more: number }) => `${p.first}, and ${p.more} more`,
  'check.wrong': () => 'invalid story',
  'check.wrongAt': (p: { line: number; column: number }) =>
    `invalid story: line ${p.line}, column ${p.column}`,
  'check.wrongFile': () => 'invalid file',
  'check.fault': () => 'internal error of zablab',
  'check.summary': (p: {
    stories: number;
    programs: number;
    invariants: number;
    capsules: number;
    isSearched: boolean;
    passed: number;
    failed: number;
    wrong: number;
    unchecked: number;
    skipped: number;
    ended: string;
  }) => {
    const what = [
      count(p.stories, 'story', 'stories'),
      ...(p.programs === 0 ? [] : [count(p.programs, 'program')]),
      ...(p.invariants === 0 ? [] : [count(p.invariants, 'invariant')]),
      ...(p.capsules === 0 ? [] : [count(p.capsules, 'capsule')]),
      ...(p.isSearched ? ['random runs'] : []),
    ].join(', ');
    return [
      `${what}: ${p.passed} passed`,
      ...(p.failed === 0 ? [] : [`${p.failed} failed`]),
      ...(p.wrong === 0 ? [] : [`${count(p.wrong, 'file')} invalid`]),
      ...(p.unchecked === 0 ? [] : [`${p.unchecked} without a verdict`]),
      ...(p.skipped === 0 ? [] : [`${p.skipped} skipped`]),
      `${p.ended} of virtual time`,
    ].join(', ');
  },
  'check.interrupted': (p: { done: number; all: number }) =>
    `Interrupted after ${p.done} of ${count(p.all, 'story', 'stories')}. Results so far:`,
  'check.programOutput': (p: { seeds: readonly string[]; digests: readonly string[] }) =>
    p.digests.map((digest, index) => `seed ${p.seeds[index] ?? ''}, digest ${digest}`).join('; '),
};

const chinese: Translation<typeof english> = {
  'wrong.nothingToCheck': (p) =>
    `${p.folder}：该目录中没有故事（*.yaml、*.yml、*.json）、胶囊（*.zsim）或客户端程序（*.mjs、*.ts）`,
  'wrong.exclude': (p) => `--exclude ${p.pattern}：给出的路径中没有与此模式匹配的文件或目录`,
  'wrong.noPaths': () => '使用 --no-built-in 后没有可检查的内容：请给出目录或文件',
  'wrong.workers': () => '--workers 需要 --fuzz：只有搜索使用线程',
  'wrong.budgetOfShards': (p) => `--fuzz：${p.shards} 个分片每个至少应有一次运行，实为 ${p.runs} 次`,
  'wrong.export.story': (p) =>
    `${p.path} 导出的是故事，而故事只能以 YAML、JSON 或不变式的形式检查：请导出 { story, always }，或使用 --exclude`,
  'wrong.export.list': (p) => `${p.path} 导出了多个不变式或故事：请把每个放进单独的文件，或使用 --exclude`,
  'skip.excluded': (p) => `--exclude ${p.pattern}`,
  'skip.notFile': () => '指向目录的链接、管道或设备',
  'skip.ofTool': () => '其他工具的配置或类型声明',
  'skip.unknown': () => '不是 zablab 读取的文件',
  'skip.otherKind': (p) => `${p['zh-CN']}：请使用 “${p.command}”`,
  'skip.imported': (p) => `被 ${p.importer} 导入`,
  'skip.test': () => '测试运行器的测试',
  'skip.noExport': () => '没有默认导出的脚本',
  'skip.otherExport': () => '默认导出既不是函数，也不是不变式',
  'skip.noParameter': () => '其函数没有用于客户端的参数',
  'check.skipped': (p) => `已跳过：${p.why}`,
  'check.nothing': () => '你的文件都没有被检查',
  'check.invariant': (p) =>
    `${p.hasHeld ? `在 ${grouped(p.runs)} 次运行中成立` : `${grouped(p.runs)} 次运行`}；发生了 ${p.faults} 个故障`,
  'wrong.budget': (p) => `--fuzz：应为运行次数（例如 500）或实际时间（例如 60s），实为 “${p.word}”`,
  'check.properties': (p) => `${p.isOwn ? '你的' : '自带的'}故事中的性质：${p.results}`,
  'check.notExercised': (p) => `这些故事都未检验：${p.names}`,
  'check.capsule': (p) => `在 ${p.at} 再次被破坏：${p.property}`,
  'check.capsuleMatched': (p) => `再次被破坏，与记录相符 ${p.percent} %：${p.property}`,
  'check.breaksAnyway': () => '未搜索：该故事有意破坏某条性质',
  'check.isRecorded': () => '未搜索：这是录制的运行',
  'check.seed': (p) => `种子 ${p.seed}：${p.text}`,
  'check.differs': (p) => `种子相同的两次运行不一致：摘要为 ${p.digests.join(' 和 ')}`,
  'check.programDiffers': (p) =>
    `种子 ${p.seed}：两次运行不一致（摘要为 ${p.digests.join(' 和 ')}）：程序使用了不由种子决定的内容，例如 crypto`,
  'check.survives': (p) => `${p.run}；${p.faults} 种常见故障，已应答的写入在断电后仍在`,
  'check.more': (p) => `${p.first}；另有 ${p.more} 项`,
  'check.wrong': () => '不是可以运行的故事',
  'check.wrongAt': (p) => `不是可以运行的故事：第 ${p.line} 行，第 ${p.column} 列`,
  'check.wrongFile': () => '文件有误',
  'check.fault': () => 'zablab 自身在此出错',
  'check.summary': (p) => {
    const what = [
      `${p.stories} 个故事`,
      ...(p.programs === 0 ? [] : [`${p.programs} 个程序`]),
      ...(p.invariants === 0 ? [] : [`${p.invariants} 个不变式`]),
      ...(p.capsules === 0 ? [] : [`${p.capsules} 个胶囊`]),
      ...(p.isSearched ? ['随机运行'] : []),
    ].join('、');
    return [
      `${what}：${p.passed} 个符合预期`,
      ...(p.failed === 0 ? [] : [`${p.failed} 个不符合`]),
      ...(p.wrong === 0 ? [] : [`${p.wrong} 个文件有误`]),
      ...(p.unchecked === 0 ? [] : [`${p.unchecked} 个没有结论`]),
      ...(p.skipped === 0 ? [] : [`${p.skipped} 个已跳过`]),
      `虚拟时间共 ${p.ended}`,
    ].join('，');
  },
  'check.interrupted': (p) => `完成 ${p.done} 个故事后被中断，共 ${p.all} 个。到此为止：`,
  'check.programOutput': (p) =>
    p.digests.map((digest, index) => `种子 ${p.seeds[index] ?? ''}，摘要 ${digest}`).join('；'),
};

export const checkMessage = messagesOf(english, chinese);
