import type { Translation } from '../../../scenarios/text/catalogue.ts';
import type { english } from '../verdictTexts.ts';

export const chinese: Translation<typeof english> = {
  'verdict.violated': (p) => `✗ ${p.text}`,
  'verdict.failed': (p) => `失败：${p.text}`,
  'verdict.noVerdict': (p) => `没有结论：${p.text}`,
};
