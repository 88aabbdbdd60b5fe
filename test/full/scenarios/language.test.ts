import { describe, expect, it } from 'vitest';
import { properties } from '../../../model/index.ts';
import { type Line, narrateAll, resolveScenario, runScenario, tell } from '../../../api/index.ts';
import { say } from '../../../api/message.ts';
import { narrateEnding } from '../../../scenarios/run/narration/ending.ts';
import { stories } from '../../../scenarios/story/builtIn/stories.ts';
import { sayFrom, sayIfHere } from '../../../scenarios/text/catalogue.ts';
import { duration, grouped, list, moment, ordinal } from '../../../scenarios/text/format.ts';
import { languageOf } from '../../../scenarios/text/language.ts';
import { loadFirstTelling, loadTelling } from '../../../scenarios/text/load.ts';
import { propertyName, propertySentence } from '../../../scenarios/text/property.ts';
import type { Telling } from '../../../scenarios/text/tellingTypes.ts';
import { chinese } from '../../../api/zh-CN/sentences.ts';
import { english } from '../../../api/sentences.ts';
import { firstInEnglish } from '../../../scenarios/text/first.ts';
import { Trace } from '../../../sim/index.ts';
import { everyFault } from '../../scenarios/everyFault.ts';

const narrated: readonly Line[] = [...stories, everyFault].flatMap((story) => {
  const scenario = resolveScenario(story);
  const trace = new Trace();
  const result = runScenario(scenario, { trace });
  return [...narrateAll(scenario, trace.rows()), ...narrateEnding(scenario, result)];
});

/** Most lines are repeated many times. */
const allLines = [
  ...new Map(narrated.map((line) => [JSON.stringify([line.id, line.params]), line])).values(),
];

/** Their sentences come later than those of the first run. */
const comesLater = ({ id }: Line): boolean => !Object.hasOwn(firstInEnglish, id);

describe('the catalogue of messages', () => {
  it('has the same ids in both languages', () => {
    expect(Object.keys(chinese).toSorted()).toEqual(Object.keys(english).toSorted());
  });

  it('has a Chinese sentence for every line of a narration', () => {
    const untranslated = allLines.filter((line) => !/[\u4e00-\u9fff]|[→←]/.test(tell(line, 'zh-CN')));
    expect(untranslated.map(({ id }) => id)).toEqual([]);
  });

  it('punctuates Chinese as Chinese: no half-width comma, colon, semicolon or bracket beside a Chinese character', () => {
    const sentences = new Set(allLines.map((line) => tell(line, 'zh-CN')));
    const wrong = [...sentences].filter((sentence) =>
      /[\u4e00-\u9fff][,:;?()]|[,:;?()][\u4e00-\u9fff]/.test(sentence),
    );
    expect(wrong).toEqual([]);
  });

  it('never translates the words of the protocol', () => {
    const lost = allLines.flatMap((line) => {
      const words = tell(line, 'en').match(/LOOKING|FOLLOWING|LEADING|OBSERVING|zxid|\b\d+\.\d+\b/g) ?? [];
      return words.filter((word) => !tell(line, 'zh-CN').includes(word)).map((word) => `${line.id}: ${word}`);
    });
    expect(lost).toEqual([]);
  });

  it('leaves no value untold: nothing reads undefined, NaN or [object Object]', () => {
    for (const line of allLines) {
      for (const language of ['en', 'zh-CN'] as const) {
        expect(tell(line, language)).not.toMatch(/undefined|NaN|null|\[object|Infinity/);
      }
    }
  });

  it('has a title and a sentence for every property, in both languages', () => {
    for (const { name } of properties) {
      expect(say(propertySentence(name), 'en'), name).toMatch(/^[A-Z].*[.)]$/u);
      expect(say(propertySentence(name), 'zh-CN'), name).toMatch(/[\u4e00-\u9fff]/);
      expect(say(propertyName(name), 'zh-CN'), name).toMatch(/^[\u4e00-\u9fffA-Za-z ]+$/);
    }
    for (const language of ['en', 'zh-CN'] as const)
      expect(new Set(properties.map(({ name }) => say(propertyName(name), language))).size).toBe(
        properties.length,
      );
  });

  it('shows the title of a property, not the name that files keep', () => {
    expect(say(propertyName('counted votes were cast'), 'en')).toBe('counted votes were cast');
    expect(say(propertyName('no protocol violation'), 'en')).toBe('no protocol violation');
    expect(say(propertyName('total order'), 'en')).toBe('total order');
    expect(say(propertyName('toString'), 'en')).toBe('toString');
  });

  it('of one language alone says the same', async () => {
    for (const language of ['en', 'zh-CN'] as const) {
      const telling = await loadTelling(language);
      for (const line of allLines) expect(sayFrom(telling, line)).toBe(tell(line, language));
      const first = await loadFirstTelling(language);
      for (const line of allLines)
        expect(sayIfHere<Telling['sentences']>(first, line)).toBe(
          comesLater(line) ? null : tell(line, language),
        );
    }
  });

  it('has a title and a question in both languages for every story', () => {
    for (const { name, title, asks } of stories) {
      for (const text of [title, asks]) {
        expect(text.en, name).not.toMatch(/[\u4e00-\u9fff]/);
        expect(text['zh-CN'], name).toMatch(/[\u4e00-\u9fff]/);
        expect(text['zh-CN'], name).not.toMatch(/[\u4e00-\u9fff][,:;?()]/);
      }
    }
  });
});

describe('numbers, times and lists', () => {
  it('are written without Intl, the same on every machine', () => {
    expect(list([1, 2, 3], 'en')).toBe('1, 2 and 3');
    expect(list([1, 2, 3], 'zh-CN')).toBe('1、2 和 3');
    expect(list(['甲', '乙（1.003 s）', '丙'], 'zh-CN')).toBe('甲、乙（1.003 s）和丙');
    expect(list([1], 'en')).toBe('1');
    expect(grouped(1234567)).toBe('1,234,567');
    expect(grouped(999)).toBe('999');
    expect([1, 2, 3, 4, 11, 12, 13, 21, 102, 111].map(ordinal).join(' ')).toBe(
      '1st 2nd 3rd 4th 11th 12th 13th 21st 102nd 111th',
    );
  });

  it('a stretch of time has the shortest text that is exact', () => {
    expect(
      [0, 1, 999, 1_000, 1_500, 12_000, 200_000, 1_000_000, 1_500_000, 90_000_000, 206_969, -3_000_000].map(
        duration,
      ),
    ).toEqual([
      '0s',
      '1us',
      '999us',
      '1ms',
      '1.5ms',
      '12ms',
      '200ms',
      '1s',
      '1.5s',
      '90s',
      '206.969ms',
      '-3s',
    ]);
  });

  it('a moment of the run has as many decimals as its neighbours', () => {
    expect([0, 999, 2_203_499, 12_000_000].map((us) => moment(us))).toEqual([
      '0.000 s',
      '0.001 s',
      '2.203 s',
      '12.000 s',
    ]);
    expect(moment(2_999_999)).toBe('3.000 s');
    expect(moment(1_500_000, 0)).toBe('2 s');
    expect(moment(1_234_567, 6)).toBe('1.234567 s');
  });

  it('the language of an environment is the one its tag names', () => {
    expect(['zh', 'zh_CN.UTF-8', 'zh-Hans', 'en_GB', 'C', '', 'zhuang'].map(languageOf)).toEqual([
      'zh-CN',
      'zh-CN',
      'zh-CN',
      'en',
      'en',
      'en',
      'en',
    ]);
  });
});
