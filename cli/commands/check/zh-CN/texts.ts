import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import { grouped } from '../../../../scenarios/text/format.ts';
import { fileKindsInChinese } from '../../../../scenarios/text/mistakes/zh-CN/files.ts';
import type { Answer, english } from '../texts.ts';

const answerText = ({ leader, rung }: Answer): string =>
  `${leader} 凭${{ peerEpoch: '纪元', zxid: ' zxid ', sid: '编号' }[rung]}当选`;

export const chinese: Translation<typeof english> = {
  'wrong.nothingToCheck': (p) =>
    `${p.folder}：该目录中没有故事（*.yaml、*.yml、*.json）、胶囊（*.zsim）或客户端程序（*.mjs、*.ts）`,
  'wrong.allExcluded': (p) => `${p.folder}：使用 --exclude 后没有可检查的内容`,
  'wrong.exclude': (p) => `--exclude ${p.pattern}：给出的路径中没有与此模式匹配的文件或目录`,
  'wrong.noPaths': () => '使用 --no-built-in 后没有可检查的内容：请给出目录或文件',
  'wrong.budgetOfShards': (p) => `--fuzz：${p.shards} 个分片每个至少应有一次运行，实为 ${p.runs} 次`,
  'wrong.export.story': (p) =>
    `${p.path} 导出的是故事，而故事只能以 YAML、JSON 或不变式的形式检查：请写 export default { story, claim }，或使用 --exclude`,
  'wrong.export.list': (p) =>
    `${p.path} 导出了多个不变式或故事：请写 export default { story, claims }，把每个放进单独的文件，或使用 --exclude`,
  'skip.excluded': (p) => `--exclude ${p.pattern}`,
  'skip.notFile': () => '指向目录的链接、管道或设备',
  'skip.ofTool': () => '其他工具的配置或类型声明',
  'skip.unknown': () => '不是 zablab 读取的文件',
  'skip.otherKind': (p) => `${fileKindsInChinese[p.kind]}：请使用 “${p.command}”`,
  'skip.beside': () => '它随旁边的 zoo.cfg 一起读取',
  'skip.readWith': (p) => `它与 ${p.file} 一起检查`,
  'skip.imported': (p) => `被 ${p.importer} 导入`,
  'skip.test': () => '测试运行器的测试',
  'skip.noExport': () => '没有默认导出的脚本',
  'skip.otherExport': () => '默认导出既不是函数，也不是不变式',
  'skip.noParameter': () => '其函数没有用于客户端的参数',
  'check.skipped': (p) => `已跳过：${p.why}`,
  'check.nothing': () => '你的文件都没有被检查',
  'check.idleShard': () => '你的文件都由其他分片检查',
  'check.invariant': (p) =>
    `${p.hasHeld ? `在 ${grouped(p.runs)} 次运行中成立` : `${grouped(p.runs)} 次运行`}；发生了 ${p.faults} 个故障`,
  'wrong.allOfStories': () => '--fuzz all 在你的故事中逐一尝试每个单一故障，但没有故事：请给出故事或 zoo.cfg',
  'wrong.budget': (p) => `--fuzz：应为运行次数（例如 500）、实际时间（例如 60s）或 all，实为 “${p.word}”`,
  'check.properties': (p) => `${p.isOwn ? '你的' : '自带的'}故事中的性质：${p.results}`,
  'check.notExercised': (p) => `这些故事都未检查：${p.names}`,
  'check.capsule': (p) => `在 ${p.at} 再次被违反：${p.property}`,
  'check.capsuleMatched': (p) => `再次被违反，与记录相符 ${p.percent} %：${p.property}`,
  'check.answer': (p) =>
    `作业 ${p.homework}：${answerText(p.answer)}${p.right === null ? '' : `；正确答案是 ${answerText(p.right)}`}`,
  'check.marked': (p) => `作业和练习基于 ${p.simulated}。`,
  'check.noAnswer': () => '这个链接没有答案，或者不完整',
  'check.noLink': () => '缺少答案链接',
  'skip.noLink': (p) => `“${p.label}”中没有答案链接`,
  'check.otherLink': () => '这是一次运行的链接，不含答案；请学生提交页面给出的作业链接',
  'check.copied': (p) => `与 ${p.place} 中 ${p.student} 的链接重复`,
  'check.otherStudent': (p) => `这个链接属于另一位学生：${p.student}`,
  'check.otherHomework': (p) => `这个链接回答的是作业 ${p.homework}，而不是作业 ${p.assigned.join(' 或 ')}`,
  'check.exerciseInstead': (p) => `这是练习的链接，而不是作业 ${p.homework} 的`,
  'check.whichHomework': (p) =>
    `回答作业 ${p.assigned.join('、')} 的学生一样多；请用 --homework 指明你布置的作业`,
  'check.similarName': (p) => `无法判断链接中的“${p.student}”是不是这位学生`,
  'check.sameName': (p) => `无法区分这位学生与 ${p.places.join('、')}：名字“${p.student}”与他们都相符`,
  'check.unsure': (p) => `${p.why}（链接中的答案${p.isRight ? '正确' : '错误'}）`,
  'wrong.noHomework': () => '--homework 需要一个含有作业链接的文件',
  'check.exercise': (p) =>
    `“${p.title}”：${p.unmet.length === 0 ? '已完成' : `未满足：${p.unmet.join('；')}`}${p.sameAs === null ? '' : `（改动与 ${p.sameAs} 相同）`}`,
  'check.otherStory': (p) => `“${p.title}”：这个链接不是本练习的故事`,
  'check.tooManyChanges': (p) => `“${p.title}”：有 ${p.changes} 处改动，但本练习只允许 ${p.changesMax} 处`,
  'check.damagedLink': (p) => `“${p.title}”：链接已损坏：${p.why}`,
  'check.secondAnswer': (p) => `作业 ${p.homework}：同名的第二份答案；以第一份为准`,
  'check.breaksAnyway': () => '未搜索：该故事有意违反某条性质',
  'check.redAnyway': () => '未搜索：即使不添加故障，该故事也不能通过',
  'check.repaired': (p) => `各次运行从一开始就使用 ${p.settings.join('、')}，因为旧文件没有它就无法通过`,
  'check.isRecorded': () => '未搜索：这是录制的运行',
  'check.seed': (p) => `种子 ${p.seed}：${p.text}`,
  'check.differs': (p) => `种子相同的两次运行不一致：摘要为 ${p.digests.join(' 和 ')}`,
  'check.programDiffers': (p) =>
    `种子 ${p.seed}：两次运行不一致（摘要为 ${p.digests.join(' 和 ')}）：程序使用了不由种子决定的内容，例如 crypto`,
  'check.survives': (p) => `${p.run}；${p.faults} 种常见故障，只要磁盘保留，已应答的写入在断电后仍在`,
  'check.more': (p) => `${p.first}；另有 ${p.more} 项`,
  'check.wrong': () => '不是可以运行的故事',
  'check.wrongAt': (p) => `不是可以运行的故事：第 ${p.line} 行，第 ${p.column} 列`,
  'check.wrongFile': () => '文件有误',
  'check.fault': () => 'zablab 自身在此出错',
  'check.summary': (p) => {
    const what = [
      ...(p.stories === 0 && p.answers > 0 ? [] : [`${p.stories} 个故事`]),
      ...(p.answers === 0 ? [] : [`${p.answers} 份答案`]),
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
      ...(p.isTimed ? [`虚拟时间共 ${p.ended}`] : []),
    ].join('，');
  },
  'check.interrupted': (p) => `完成 ${p.done} 个故事后被中断，共 ${p.all} 个。到此为止：`,
  'check.programOutput': (p) =>
    p.digests.map((digest, index) => `种子 ${p.seeds[index] ?? ''}，摘要 ${digest}`).join('；'),
};
