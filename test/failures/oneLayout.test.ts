/** Each command prints one report of a failure: in one order, each row once, within 40 lines, and with at most three commands. */
import { afterAll, describe, expect, it } from 'vitest';
import { resolveScenario } from '../../api/runs.ts';
import { shrinkMessage } from '../../cli/commands/shrink/texts.ts';
import { inquiryPart } from '../../cli/output/report/inquiry.ts';
import type { FailureRecord } from '../../cli/output/report/record.ts';
import { failureLines } from '../../cli/output/report/text.ts';
import { recordMessage, type RowName } from '../../cli/output/report/texts.ts';
import { contextOf } from '../../cli/terminal/context.ts';
import { paintFor } from '../../cli/terminal/paint.ts';
import { widthOf } from '../../cli/terminal/width.ts';
import { originOf } from '../../model/bugs/affected.ts';
import { judgeStory } from '../../scenarios/run/judge.ts';
import type { Language } from '../../scenarios/text/language.ts';
import { inquire } from '../../search/damage/inquiry.ts';
import { failingBugs, pathOfFailure, storedFailure } from '../../tools/generate/pins/storedFailures.ts';
import { folderWith, zablab } from '../cli/terminal.ts';
import { oneIn } from '../support/amount.ts';

const COLUMNS = 100;
const ROWS = 'rule place harm why servers cause needs approximate faults heals remedy accept'.split(
  ' ',
) as RowName[];

const contextIn = (language: Language) => contextOf({ env: {} } as never, language);

const reportOf = (record: FailureRecord, language: Language = 'en'): string =>
  failureLines(
    { shown: 'a.yaml' },
    record,
    { columns: COLUMNS, paint: paintFor({}) },
    contextIn(language),
  ).join('\n');

/** @returns The rows of the report in a text, and its commands. */
function requireLayout(text: string, language: Language = 'en') {
  const lines = text
    .slice(text.search(/^✗ /m))
    .replace(/^ {2}zablab: 3\n(?: {2}.*\n)*/m, '')
    .trimEnd()
    .split('\n');
  const labels = ROWS.map((name) => contextIn(language).text(recordMessage(`record.${name}`)));
  const places = lines
    .map((line) => labels.findIndex((label) => line.startsWith(`${label}  `)))
    .filter((at) => at >= 0);
  const commands = lines.filter((line) => /^\S.{0,9}? {2,}zablab /.test(line));
  expect(places).toEqual([...new Set(places)].toSorted((a, b) => a - b));
  expect(commands.length).toBeLessThanOrEqual(3);
  expect(
    lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(widthOf(line) / COLUMNS)), 0),
  ).toBeLessThanOrEqual(40);
  return { rows: places.map((at) => ROWS[at]), commands };
}

const file = 'zablab-failures/zoo-1-24-history-is-synced-before-the-ACK-of-NEWLEADER.zsim';
const commands = Object.fromEntries(
  ['repeat', 'replay', 'shrink', 'explain', 'view'].map((way) => [way, `zablab ${way} ${file}`]),
);

it.each(oneIn(30, failingBugs))('the report of %s has the layout in both languages', (bug) => {
  const story = storedFailure(bug);
  const failure = story && judgeStory(resolveScenario(story)).failure;
  if (story === null || failure === null) throw new Error(`${bug} has no stored failure`);
  const inquiry = inquire(resolveScenario(story), failure, { isBrief: true });
  const bugs = inquiry.mistake?.known?.names ?? [];
  for (const language of ['en', 'zh-CN'] as const) {
    const part = inquiryPart(inquiry, { story, failure, isWhole: true }, { language });
    const named = { kind: 'property', name: failure.property, sentence: failure.property } as const;
    const text = reportOf({ ...named, ...part, commands, toAccept: { bugs, before: [] } }, language);
    const { rows } = requireLayout(text, language);
    expect(rows).toContain('why');
    expect(text).not.toMatch(/…$/m);
    expect(originOf(bug)?.kind === 'invented' && text.includes('zablab conform')).toBe(false);
  }
});

describe('a record', () => {
  const bare = { kind: 'property', name: 'integrity', sentence: 'integrity is violated' } as const;
  const inquiry = {
    harms: [],
    damage: { en: 'damage', 'zh-CN': '损坏' },
    mistake: null,
    needs: [],
    story: null,
  };
  const precaution = { text: 'none found', helps: false, command: null };
  const replays = { blame: [], faults: [], heals: [], precaution };
  const real = { obstacles: [], approximations: [] };
  const toAccept = { bugs: ['ZOOKEEPER-4643'], before: ['ZOOKEEPER-4882'] };

  it('of any size is cut to 40 lines, and keeps the beginning of each row', () => {
    const long = 'word '.repeat(2_000);
    const values = Array.from({ length: 300 }, (_, at) => `value ${at}`);
    const text = reportOf({
      ...bare,
      sentence: long,
      condition: long,
      values,
      faults: ['1 crashes'],
      commands,
    });
    expect(requireLayout(text).rows).toEqual(['servers', 'cause', 'faults']);
    expect(text).toMatch(/^servers +value 0$/m);
  });

  it.each([
    [
      'a tested change',
      { inquiry: { ...inquiry, remedy: { en: 'Use one list.', 'zh-CN': '' } } },
      'Use one list.',
    ],
    ['a release with the fix', { toAccept }, 'Upgrade'],
    [
      'a diagnosis',
      { advice: { remedies: ['Wait longer'], price: [], repairs: [], command: null } },
      'Wait longer',
    ],
  ])('whose remedy is %s does not say that none was found', (_, fields, remedy) => {
    expect(reportOf({ ...bare, replays })).toMatch(/^remedy +none found$/m);
    const text = reportOf({ ...bare, replays, ...fields });
    expect([text.includes(remedy), text.includes('none found')]).toEqual([true, false]);
  });

  it('names the whole option that accepts its bug', () => {
    expect(reportOf({ ...bare, toAccept })).toMatch(/^accept .* --accept ZOOKEEPER-4882,ZOOKEEPER-4643$/m);
  });

  it('without a harm does not read as safe', () => {
    expect(reportOf({ ...bare, inquiry })).toMatch(/^harm +unknown: .* may\s+harm\s+them/ms);
  });

  it.each([
    ['a fault that ZooKeeper does not survive', { faults: ['loseDisk'] }, true],
    ['an injected bug', { mistake: { known: null, switchedOn: ['ack-before-sync'] } }, false],
    ['nothing known, as with a changed rule', {}, false],
    [
      'fixes that no release has',
      { faults: ['loseDisk'], real: { ...real, approximations: ['fixes'] } },
      false,
    ],
  ] as const)('whose cause is %s offers conform only if real servers can have it', (_, fields, isOffered) => {
    const record = {
      ...bare,
      inquiry: { ...inquiry, real, ...fields },
      commands: { view: 'zablab view a.yaml' },
    };
    expect(reportOf(record).includes('zablab conform')).toBe(isOffered);
  });
});

it('a story that has grown is not said to be shrunk from fewer steps', () => {
  const sizes = { before: 3, after: 8, attempts: 40, eventsBefore: 100, eventsAfter: 300, hasHarm: true };
  const text = contextIn('en').text(shrinkMessage('shrink.done', sizes));
  expect(text).toMatch(/^to 8 steps .* only 3 steps, but this one goes on until it does harm$/);
});

describe('the commands', () => {
  const folder = folderWith({});
  afterAll(() => folder.remove());
  const typed = async (line: string) =>
    (await zablab(line.split(' '), { directory: folder.path, columns: COLUMNS })).out;
  const story = pathOfFailure('ack-before-sync');
  const hasTimeline = (text: string): boolean => /^ +[\d.]+ s {2}This violates/m.test(text);

  it('print the same rows', async () => {
    const lines = [
      `shrink ${story} --out a.zsim`,
      'replay a.zsim',
      `run ${story}`,
      `check ${story} --no-built-in`,
    ];
    for (const line of lines) {
      const out = await typed(line);
      expect(requireLayout(out).rows, line).toEqual(expect.arrayContaining(['rule', 'why', 'cause']));
      expect(hasTimeline(out.slice(out.search(/^✗ /m)))).toBe(false);
    }
  });

  it.each([`explain ${story}`, `check ${story} --no-built-in --detail`])(
    'add the timeline: %s',
    async (line) => {
      expect(hasTimeline(await typed(line))).toBe(true);
    },
  );
});
