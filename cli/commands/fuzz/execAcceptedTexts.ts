/** Texts about the file of `--accept`. */
import { count, type Translation } from '../../../scenarios/index.ts';
import { messagesOf } from '../../terminal/language/message.ts';

export type AcceptedMistake =
  | { readonly is: 'noVersion' | 'notList' | 'notEntry' | 'hangMessage' }
  | { readonly is: 'notYaml'; readonly reason: string }
  | { readonly is: 'missing' | 'notText'; readonly key: string }
  | { readonly is: 'faults'; readonly max: number }
  | {
      readonly is: 'unknown';
      readonly what: 'key' | 'result' | 'fault' | 'operation';
      readonly word: string;
      readonly suggestion: string | null;
      readonly known: readonly string[];
    };

function mistakeInEnglish(p: AcceptedMistake): string {
  switch (p.is) {
    case 'noVersion':
      return 'a list of accepted failures begins with "accepted: 1"';
    case 'notList':
      return 'failures: expected a list';
    case 'notEntry':
      return 'expected an entry with result, message and faults';
    case 'hangMessage':
      return 'a hang has no message';
    case 'notYaml':
      return `not valid YAML: ${p.reason}`;
    case 'missing':
      return `the entry needs "${p.key}"`;
    case 'notText':
      return `${p.key}: expected a text in quotes`;
    case 'faults':
      return `faults: expected 1 to ${p.max} texts, such as "loseReply at create /a"`;
    case 'unknown':
      return `unknown ${p.what} "${p.word}"${p.suggestion === null ? ` (known: ${p.known.join(', ')})` : `: did you mean "${p.suggestion}"?`}`;
  }
}

function mistakeInChinese(p: AcceptedMistake): string {
  switch (p.is) {
    case 'noVersion':
      return '已接受失败的列表应以 “accepted: 1” 开头';
    case 'notList':
      return 'failures：应为列表';
    case 'notEntry':
      return '应为含 result、message 和 faults 的条目';
    case 'hangMessage':
      return '挂起没有 message';
    case 'notYaml':
      return `不是有效的 YAML：${p.reason}`;
    case 'missing':
      return `条目缺少 “${p.key}”`;
    case 'notText':
      return `${p.key}：应为带引号的文本`;
    case 'faults':
      return `faults：应为 1 到 ${p.max} 段文本，例如 “loseReply at create /a”`;
    case 'unknown':
      return `未知的${{ key: '键', result: '结果', fault: '故障', operation: '操作' }[p.what]} “${p.word}”${p.suggestion === null ? `（可用：${p.known.join(', ')}）` : `：是不是想写 “${p.suggestion}”？`}`;
  }
}

interface EntryParams {
  readonly title: string;
  readonly faults: readonly string[];
  readonly reason: string | null;
  readonly runs: number;
}

const english = {
  'accepted.mistake': (p: { path: string; line: number; mistake: AcceptedMistake }) =>
    `${p.path}:${p.line}: ${mistakeInEnglish(p.mistake)}`,
  'accepted.known': (p: { path: string }) => `Known failures, which ${p.path} accepts:`,
  'accepted.gone': (p: { path: string }) =>
    `Entries of ${p.path} that did not occur in this search. Remove those whose bug is fixed:`,
  'accepted.entry': (p: EntryParams) =>
    `${p.title} (${p.faults.join(', ')}${p.runs === 0 ? '' : `; ${count(p.runs, 'run')}`})${p.reason === null ? '' : `: ${p.reason}`}`,
  'accepted.didNotOccur': (p: { entry: string }) => `an accepted failure did not occur: ${p.entry}`,
  'accepted.toPaste': (p: { path: string | null }) =>
    p.path === null
      ? 'To accept these failures, save the following lines in a file, and pass it with --accept FILE:'
      : `To accept these failures, add the following lines to ${p.path}:`,
};

const chinese: Translation<typeof english> = {
  'accepted.mistake': (p) => `${p.path}:${p.line}：${mistakeInChinese(p.mistake)}`,
  'accepted.known': (p) => `${p.path} 已接受的已知失败：`,
  'accepted.gone': (p) => `${p.path} 中的以下条目在本次搜索中没有出现。缺陷已修复的条目可以删除：`,
  'accepted.entry': (p) =>
    `${p.title}（${p.faults.join(', ')}${p.runs === 0 ? '' : `；${p.runs} 次运行`}）${p.reason === null ? '' : `：${p.reason}`}`,
  'accepted.didNotOccur': (p) => `已接受的失败没有出现：${p.entry}`,
  'accepted.toPaste': (p) =>
    p.path === null
      ? '要接受这些失败，请把以下各行存为文件，并用 --accept 文件 传入：'
      : `要接受这些失败，请把以下各行加入 ${p.path}：`,
};

export const acceptedMessage = messagesOf(english, chinese);
