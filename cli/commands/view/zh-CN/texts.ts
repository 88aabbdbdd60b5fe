import type { Translation } from '../../../../scenarios/text/catalogue.ts';
import type { english } from '../texts.ts';

export const chinese: Translation<typeof english> = {
  'wrong.noPage': (p) => `${p.folder}：此处没有网页：请在 zablab 的目录中用 “npm run build” 构建`,
  'wrong.port': (p) =>
    p.code === 'EADDRINUSE'
      ? `--port ${p.port}：该端口已被占用：请换一个，或不写而取任一空闲端口`
      : `--port ${p.port}：无法在该端口提供网页（${p.code}）：请换一个，或不写而取任一空闲端口`,
  'wrong.notLogs': (p) => `${p.one} 和 ${p.other} 不能一起查看：请传入一个故事、胶囊或链接，或同一集群的日志`,
  'wrong.optionWithLogs': (p) =>
    `${p.option} 用于修改故事：请先用 “zablab diagnose LOG… --out story.yaml” 由日志写出故事，再查看它`,
  'wrong.article': () => '--article 不显示运行：请去掉故事及其选项，或使用 “zablab view”',
  'view.serving': () => '请在浏览器中打开此地址。按 Ctrl-C 停止。',
  'view.exported': (p) => `${p.file}（${p.kilobytes} kB）可在任何浏览器中打开，不需要服务器或网络。`,
  'view.notOpened': () => '无法打开浏览器：请自行打开上面的地址',
};
