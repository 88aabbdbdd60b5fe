/** How expectations and properties turned out: English. */
import { sayFrom } from '../catalogue.ts';
import { expectationsInEnglish } from '../expectations.ts';
import { list } from '../format.ts';
import type { Expected } from '../words.ts';
import { hasNoGate } from './noGate.ts';
import { NAMES_MAX } from './words.ts';

const said = (expected: Expected): string =>
  sayFrom({ language: 'en', sentences: expectationsInEnglish }, expected);

export const verdictsInEnglish = {
  'line.asExpected': (p: { text: Expected }) => `As expected: ${said(p.text)}`,
  'line.notAsExpected': (p: { text: Expected }) => `Expected, but not true: ${said(p.text)}`,
  'line.waited': (p: { text: Expected }) =>
    `${hasNoGate(p.text) ? 'The procedure goes on' : 'The wait is over'}: ${said(p.text)}`,
  'line.stopped': (p: { text: Expected }) =>
    `The procedure stops: its time is over, and it is not true that ${said(p.text)}`,
  'line.notJudged': (p: { text: Expected; why: Expected }) =>
    `Does not apply: ${said(p.text)} (${said(p.why)})`,
  'line.notBroken': (p: { name: string }) => `Not as expected: "${p.name}" was never violated`,
  'line.neverJudged': (p: { text: Expected }) =>
    `Not as expected: ${said(p.text)} (never checked: its event or its time did not come before the end)`,
  'line.propertiesHeld': (p: { names: readonly string[] }) =>
    p.names.length > NAMES_MAX
      ? `Held throughout: ${p.names.length} properties`
      : `Held throughout: ${list(p.names, 'en')}`,
};
