import type { Translation } from '../../../scenarios/text/catalogue.ts';
import type { english } from '../releaseText.ts';

export const chinese: Translation<typeof english> = {
  'release.ofStory': (p) => `${p.name}：${p.history}`,
  'release.stillOn': (p) =>
    `--bugs fixed 不会关闭故事在 variants 中列出的缺陷。要运行修复后的情形，请加上 ${p.option}`,
  'release.quorumOfOne': (p) =>
    `服务器 ${p.server} 只列出了自己，这里按 standaloneEnabled=false 运行。默认情况下 ZooKeeper 会让它以单机模式运行，不产生新的纪元；要模拟这种情况，请在故事文件的步骤中给出不含服务器列表的 zooCfg。`,
  'release.several': (p) => p.bugs.join('；'),
  'release.label': () => '已知缺陷',
  'release.labelled': (p) => `已知缺陷：${p.bug}`,
};
