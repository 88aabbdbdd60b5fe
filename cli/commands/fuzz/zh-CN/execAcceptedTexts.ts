import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { AcceptedMistake, english } from '../execAcceptedTexts.ts';

function mistakeInChinese(p: AcceptedMistake): string {
  switch (p.is) {
    case 'noVersion':
      return '已接受失败的列表应以 “accepted: 1” 开头';
    case 'hangMessage':
      return '挂起没有 message';
    case 'notYaml':
      return `不是有效的 YAML：${p.reason}`;
    case 'tooManyValues':
      return `值太多：最多读取 ${p.max} 个，别名按其展开后的内容计数`;
    case 'unknown':
      return `未知的${{ fault: '故障', operation: '操作', cause: '起因' }[p.what]} “${p.word}”${p.suggestion === null ? `（可用：${p.known.join(', ')}）` : `：是不是想写 “${p.suggestion}”？`}`;
  }
}

export const chinese: Translation<typeof english> = {
  'accepted.mistake': (p) => `${p.path}:${p.line}：${mistakeInChinese(p.mistake)}`,
  'accepted.known': (p) => `${p.path} 已接受的已知失败：`,
  'accepted.gone': (p) => `${p.path} 中的以下条目在本次搜索中没有出现。缺陷已修复的条目可以删除：`,
  'accepted.entry': (p) => {
    const facts = [p.after && `${p.after} 之后`, p.faults.join(', '), p.runs > 0 && `${p.runs} 次运行`]
      .filter(Boolean)
      .join('；');
    return `${p.title}${facts && `（${facts}）`}${p.reason === null ? '' : `：${p.reason}`}`;
  },
  'accepted.didNotOccur': (p) => `已接受的失败没有出现：${p.entry}`,
  'accepted.toPaste': (p) =>
    p.path === null
      ? '要接受这些失败，请把以下各行存为文件，并用 --accept 文件 传入：'
      : `要接受这些失败，请把以下各行加入 ${p.path}：`,
};
