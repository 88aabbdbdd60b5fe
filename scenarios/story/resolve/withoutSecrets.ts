/**
 * The text of a `zoo.cfg` becomes part of stories, recordings, capsules, links and reports, which are passed on. So only the values that
 * the parser or the model uses are kept, each in its line and column.
 */
import { type Property, readProperties } from '../../../model/configuration/zooCfg/properties.ts';
import { readerOf } from '../../../model/configuration/zooCfg/propertyNames.ts';
import { isMembershipKey } from '../../../model/configuration/zooCfg/members.ts';
import { isSettingKey, settingRows } from '../../../model/configuration/zooCfg/settings.ts';
import type { Scenario } from '../authored/scenario.ts';
import { isPublicValue, kindOfKey } from './keyValues.ts';
import { originOf, withOrigin } from '../origin.ts';

/** Of the keys whose value is any text. */
const USED =
  /^(?:version|extendedTypesEnabled|ssl\.authProvider|dynamicConfigFile|oraclePath|4lw\.commands\.whitelist|\w+PortAddress)$/;

const isUsed = (key: string): boolean =>
  isMembershipKey(key) ||
  readerOf(key) === 'model' ||
  (USED.test(key) && (isSettingKey(key) || !key.endsWith('Address'))) ||
  (isSettingKey(key) && settingRows[key].type !== 'text');

/** What was meant as a comment at the end of a line is part of the value. Its mark stays, so the value stays as wrong. */
const COMMENT = /(?<=.)(#|\s\/\/).*/;
const isContinued = (line: string): boolean => /(?<!\\)(?:\\\\)*\\$/.test(line);

/** @param otherKeys - `named`: they stay for the warnings about them, with a value only if that cannot be a secret. */
export function withoutSecrets(text: string, otherKeys: 'named' | 'dropped'): string {
  const written = text.split(/\r\n?|\n/);
  const lines = written.map(() => '');
  const { list, overridden, malformed } = readProperties(text);
  for (const property of [...list, ...overridden]) {
    const { key, keyAt } = property;
    const value = property.value.trim();
    const first = keyAt.line - 1;
    if (isUsed(key.trim()))
      keptLines(written, property).forEach((line, index) => (lines[first + index] = line));
    else if (otherKeys === 'named' && isName(property, written[first] ?? ''))
      lines[first] = `${' '.repeat(keyAt.column - 1)}${key}=${isPublicValue(key, value) ? value : ''}`;
    // The parser asks whether the provider of TLS clients is named.
    else if (/^authProvider\.\w+$/.test(key) && list.some((one) => one.key === 'ssl.authProvider'))
      lines[first] = `${key}=`;
  }
  for (const { line, column } of malformed) lines[line - 1] = `${' '.repeat(column - 1)}\\u`;
  return lines.join('\n');
}

/** A line that is only a word, or a sentence, may be a password that has lost its key or its `#`. */
const isName = ({ key, value, keyAt }: Property, line: string): boolean =>
  /^[\w.-]+$/.test(key) &&
  (isSettingKey(key) ||
    readerOf(key) !== 'none' ||
    (kindOfKey(key) ?? 'text') !== 'text' ||
    (/[^=]/.test(value) && /^\s*[=:]/.test(line.slice(keyAt.column - 1 + key.length))));

function keptLines(written: readonly string[], { key, keyAt, valueAt }: Property): readonly string[] {
  const kept = written.slice(keyAt.line - 1, valueAt.line - 1);
  for (let index = valueAt.line - 1, from = valueAt.column - 1; ; index++, from = 0) {
    const line = written[index] ?? '';
    const cut = line.slice(0, from) + line.slice(from).replace(COMMENT, '$1');
    if (cut !== line || !isContinued(line)) return [...kept, cut];
    // A path of Windows that ends in a backslash swallows the next line, whatever that is.
    if (!isMembershipKey(key) && /[=#]/.test(written[index + 1] ?? ''))
      return [...kept, `${line.slice(0, -1)}#`];
    kept.push(line);
  }
}

/** The same for each `zoo.cfg` in a story. Its digest does not change. */
export function storyWithoutSecrets(story: Scenario): Scenario {
  const { ensemble, steps } = story;
  const cleaned = (text: string): string => withoutSecrets(text, 'named');
  const inStep = <Step extends object>(step: Step): Step =>
    'zooCfg' in step && typeof step.zooCfg === 'string' ? { ...step, zooCfg: cleaned(step.zooCfg) } : step;
  return {
    ...story,
    ensemble:
      ensemble.zooCfg === undefined
        ? ensemble
        : {
            ...ensemble,
            zooCfg:
              typeof ensemble.zooCfg === 'string' ? cleaned(ensemble.zooCfg) : ensemble.zooCfg.map(cleaned),
          },
    steps: steps.map((step) => {
      const origin = originOf(step);
      return withOrigin(inStep(step), origin && { ...origin, part: inStep(origin.part) });
    }),
  };
}
