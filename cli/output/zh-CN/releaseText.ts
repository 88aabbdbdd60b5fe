import { list, type Translation } from '../../../scenarios/index.ts';
import type { english } from '../releaseText.ts';

const isIssue = (name: string): boolean => name.startsWith('ZOOKEEPER-');

export const chinese: Translation<typeof english> = {
  'release.fixed': () => '遗留缺陷已在模型中修复',
  'release.othersFixed': () => '其余遗留缺陷已在模型中修复',
  'release.knownBug': ({ names, fixedIn }) => {
    const named = names.map((name) =>
      isIssue(name) || fixedIn === null ? name : `docs/releases.md 中的规则 ${name}`,
    );
    return `${list(named, 'zh-CN')}，${fixedIn === null ? '所有版本均未修复' : `已在 ${fixedIn} 中修复`}`;
  },
  'release.label': () => '已知缺陷',
  'release.labelled': (p) => `已知缺陷：${p.bug}`,
};
