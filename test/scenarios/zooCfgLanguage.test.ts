import { describe, expect, it } from 'vitest';
import { readEnsemble } from '../../model/configuration/zooCfg/index.ts';
import { zooCfgInEnglish } from '../../scenarios/text/mistakes/zooCfg.ts';
import { zooCfgInChinese } from '../../scenarios/text/mistakes/zh-CN/zooCfg.ts';
import { ensembleExamples } from '../model/zooCfg/ensembleExamples.ts';
import { memberExamples } from '../model/zooCfg/memberExamples.ts';
import { settingsExamples } from '../model/zooCfg/settingsExamples.ts';
import { oneOfThree } from '../model/zooCfg/texts.ts';
import { warningExamples } from '../model/zooCfg/warningExamples.ts';

const problems = [...settingsExamples, ...memberExamples, ...ensembleExamples, ...warningExamples].flatMap(
  ({ files }) => {
    const { errors, warnings } = readEnsemble(files);
    return [...errors, ...warnings];
  },
);

function tellZooCfg(
  { id, params, file, line, column }: (typeof problems)[number],
  language: 'en' | 'zh-CN',
): string {
  const sentence = (language === 'en' ? zooCfgInEnglish : zooCfgInChinese)[id] as (values: unknown) => string;
  return `${file === 'zooCfg' ? 'zoo.cfg' : file}:${line}:${column}: ${sentence(params)}`;
}

/** @returns The messages for an additional line, line 9, of the first of three servers. */
function messagesFor(line: string, language: 'en' | 'zh-CN'): readonly string[] {
  const { errors, warnings } = readEnsemble([oneOfThree(line)]);
  return [...errors, ...warnings].map((problem) => tellZooCfg(problem, language));
}

describe('the sentences about zoo.cfg', () => {
  it('are the same in both languages', () => {
    expect(Object.keys(zooCfgInChinese)).toEqual(Object.keys(zooCfgInEnglish));
  });

  it('print every value', () => {
    for (const problem of problems) {
      for (const language of ['en', 'zh-CN'] as const) {
        expect(tellZooCfg(problem, language)).not.toMatch(/undefined|NaN|\[object|Infinity/);
      }
    }
  });

  it('are Chinese in Chinese, punctuation and all, and English in English', () => {
    for (const problem of problems) {
      expect(tellZooCfg(problem, 'zh-CN')).toMatch(/[\u4e00-\u9fff]/);
      expect(tellZooCfg(problem, 'zh-CN')).not.toMatch(/[\u4e00-\u9fff][,:;?()]|[,:;?()][\u4e00-\u9fff]/);
      expect(tellZooCfg(problem, 'en')).not.toMatch(/[\u4e00-\u9fff，。：；（）“”]/);
    }
  });

  it('begin with the place', () => {
    expect(messagesFor('syncLimt=5', 'en')).toContain(
      'zoo.cfg:9:1: unknown key "syncLimt": did you mean "syncLimit"?',
    );
    expect(messagesFor('syncLimt=5', 'zh-CN')).toContain(
      'zoo.cfg:9:1: 未知的键 “syncLimt”：是否想写 “syncLimit”？',
    );
    const [problem] = readEnsemble([{ ...oneOfThree(), myid: 'one' }]).errors;
    expect(problem && tellZooCfg(problem, 'en')).toBe(
      'myid:1:1: the first line of myid must be an integer without spaces, found "one"',
    );
  });

  it('know the prefix that does not belong in the file, and keys that resemble nothing', () => {
    expect(messagesFor('zookeeper.snapCount=5', 'en')).toContain(
      'zoo.cfg:9:1: unknown key "zookeeper.snapCount": did you mean "snapCount"?',
    );
    expect(messagesFor('qqqqqqqqqqqq=5', 'en')).toContain(
      'zoo.cfg:9:1: unknown key "qqqqqqqqqqqq": ZooKeeper ignores it',
    );
  });

  it('cut what is long, and show a terminal no escapes', () => {
    const long = 'x'.repeat(100);
    expect(messagesFor(`initLimit=${long}`, 'en')).toContain(
      `zoo.cfg:9:11: "initLimit" needs an integer, found "${'x'.repeat(59)}…"`,
    );
    expect(messagesFor('syncEnabled=x\\u001b[31m1', 'en')).toContain(
      'zoo.cfg:9:13: "syncEnabled" needs true or false, found "x\\u001b[31m1"',
    );
  });
});
