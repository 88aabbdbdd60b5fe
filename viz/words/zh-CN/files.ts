/** Words of the menu Files: Chinese. */
import { grouped } from '../../../scenarios/text/format.ts';
import type { filesInEnglish } from '../files.ts';

export const filesInChinese: typeof filesInEnglish = {
  open: '打开文件',
  chooseFile: '故事、胶囊、录制文件、轨迹或服务器日志',
  openHelp: '也可以把文件拖到页面上，或直接粘贴故事。内容不会上传。',
  opened: ({ name }) => `已打开 ${name}。`,
  openedOtherRun: ({ name }) =>
    `已打开 ${name}。这份轨迹由另一个版本的 zablab 写出，本版本运行其中的故事会得到不同的结果。`,
  openedInMemory: ({ name }) => `已打开 ${name}。它太大，放不进链接，关闭页面后就会丢失。`,
  cases: ({ count, failed, open }) =>
    `这个故事有 ${count} 种情形${failed + open === 0 ? '，全部通过' : ''}${failed === 0 ? '' : `；${failed} 种失败`}${open === 0 ? '' : `；${open} 种没有结论`}。当前显示：`,
  storyCase: (label, verdict) =>
    `${label}（${{ passed: '通过', failed: '失败', noVerdict: '没有结论' }[verdict]}）`,
  unreadable: ({ name }) => `${name} 无法读取。`,
  fromLogs: '日志显示了什么',
  clock: ({ time }) => `日志中此刻是 ${time}。`,
  rolesOnly: '日志所示的角色。这里没有任何模拟：未找到运行结果与这些日志相符的故事。',
  logOf: ({ name }) => `服务器 ${name}`,
  noWrites: '无法写入',
  badLogsLink: '这个链接无效或不完整。请重新打开日志。',
  keep: '保存或分享这次运行',
  link: '指向这一时刻的链接',
  noLink: '这次运行太大，放不进链接。请保存为故事。',
  command: '在命令行中重现这次运行',
  saveFirst: ({ file }) => `请先把故事保存为 ${file}。`,
  copy: '复制',
  copied: '已复制。',
  selected: '已选中：请按 Ctrl+C。',
  savePicture: '保存图片（SVG）',
  savePng: '保存图片（PNG）',
  saveSteps: '保存所有步骤，用于幻灯片（ZIP）',
  embed: '嵌入这次运行的 HTML',
  savePage: '保存为单个 HTML 文件',
  saveStory: '保存为故事（YAML）',
  saveTrace: '保存轨迹（NDJSON）',
  working: '正在处理 …',
  failed: '没有可以保存的内容。',
  saved: ({ name }) => `已保存为 ${name}。`,
  passes: '这个故事通过了。',
  fails: '这个故事失败了。',
  otherRun: '它的运行与当前显示的不同；只有胶囊才能重现当前的运行。',
  savedRows: ({ rows }) => `已保存：${grouped(rows)} 个轨迹条目。`,
  savedFirstRows: ({ rows }) =>
    `已保存前 ${grouped(rows)} 个轨迹条目。完整的轨迹对浏览器来说太大：请用命令行加 --trace。`,
  languageName: '语言',
  help: '帮助',
  preset: '布局',
  presets: { explore: '探索', lab: '实验室', present: '演示' },
  theme: '主题',
  themes: { system: '跟随系统', light: '浅色', dark: '深色' },
};
