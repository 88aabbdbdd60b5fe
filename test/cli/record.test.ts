/** One record: each command gives the same verdict in each format. test/full/record.test.ts has the searches. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { accountOfAll, type Evidence, judged, runRemark } from '../../cli/output/report/record.ts';
import { recordText } from '../../cli/output/report/text.ts';
import { contextOf } from '../../cli/terminal/context.ts';
import { verdictOf } from '../../scenarios/run/account/account.ts';
import { folderForFormats } from './formats.ts';

const { path, fileOf, type, inEachFormat, expectUnfired } = folderForFormats();

it.each(['run unfired.yaml', 'check unfired.yaml --no-built-in'])(
  'a step that never happens has no verdict, and is named with its place: %s',
  (line) => expectUnfired(line),
);

it('what was missed beside a failure is marked as such', async () => {
  const { junit, sarif, markdown } = await inEachFormat('run both.yaml');
  for (const report of [junit, sarif, markdown]) expect(report).toContain('no verdict: the step');
  expect(sarif.match(/(?<="ruleId": ")\w+/g)).toEqual(['story', 'noVerdict']);
  expect(markdown).toContain('- ❌ `both.yaml`');
});

it('diagnose --strict prints what has failed and what was missed', async () => {
  const { out } = await type('diagnose both.yaml --strict');
  expect(out).toMatch(/\nfailed +not met: [^]*\nnot checked +the step/);
});

it('a sound story is green in each format', async () => {
  const { code, document, junit, sarif, markdown } = await inEachFormat('run sound.yaml');
  expect([code, document.ok, document.verdict]).toEqual([0, true, 'passed']);
  expect(junit).toContain('tests="1" failures="0" errors="0"');
  expect(sarif).toContain('"results": []');
  const { runs } = JSON.parse(sarif) as { runs: [{ tool: { driver: { rules: object[] } } }] };
  const sentence = { text: expect.stringMatching(/\w\)?\.$/) as unknown };
  for (const rule of runs[0].tool.driver.rules)
    expect(rule).toMatchObject({ fullDescription: sentence, help: sentence });
  expect(markdown).toContain('✅');
});

it('run gives no ✓ to an expectation that had nothing to check, and ends with what it has missed', async () => {
  const { code, out } = await type('run dead.yaml');
  expect(code).toBe(3);
  expect(out).toMatch(/\nchecks +\? /);
  expect(out).toMatch(/\nNo verdict: .*\n(?:[? ] .*\n)+$/);
});

it.each(['run sound.yaml', 'run throws.mjs', 'fuzz sound.yaml'])(
  'a wrong report is refused before the work: %s',
  async (line) => {
    const { code, out, err } = await type(`${line} --junit early.xml --sarif ${line.split(' ')[1]}`);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toContain('is an input of the command');
    expect(existsSync(join(path, 'early.xml'))).toBe(false);
  },
);

describe('a command that exits with 2', () => {
  writeFileSync(
    join(path, 'wrong.yaml'),
    'zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, strt: all }]\n',
  );

  it.each([
    ['run wrong.yaml', 'wrong.yaml:3:19'],
    ['fuzz wrong.yaml', 'wrong.yaml:3:19'],
    ['fuzz wrong.yaml --exec true', 'wrong.yaml:3:19'],
    ['check missing', 'missing'],
    ['report sound.yaml', 'expected results of a search'],
  ])('replaces the reports of an earlier run: %s', async (line, error) => {
    expect((await inEachFormat('run sound.yaml')).code).toBe(0);
    const { code, document, text, junit, sarif, markdown } = await inEachFormat(line);
    expect([code, document.ok, document.checked[0]?.verdict]).toEqual([2, false, 'invalid']);
    expect(text.trim().split('\n')).toHaveLength(1);
    for (const report of [text, junit, sarif, markdown]) expect(report).toContain(error);
    expect(junit).toContain('tests="1" failures="0" errors="1"');
  });

  it('creates a report, which has no password', async () => {
    await type('fuzz missing.yaml --queue redis://:hush@ --junit=new.xml');
    expect(fileOf('new.xml')).toContain('errors="1"');
    expect(fileOf('new.xml')).not.toContain('hush');
  });

  it('prints a JSON document for a refused command line', async () => {
    const { code, out } = await type('run sound.yaml --sed 2 --json');
    expect([code, JSON.parse(out)]).toMatchObject([2, { ok: false, checked: [{ verdict: 'invalid' }] }]);
  });
});

describe('the record', () => {
  const context = contextOf({ env: {} } as never, 'en');
  const held = { kind: 'property', name: 'built in', outcome: 'seen' } as const;
  const recordOf = (evidence: Pick<Evidence, 'account' | 'failures'>) =>
    judged(
      { subject: 'search', shown: 'a', folder: null },
      { ...evidence, summary: '', command: ['fuzz'] },
      context,
    );

  it('has failed if it has a failure, whatever its account said', () => {
    const { account } = recordOf({
      account: [held],
      failures: [{ kind: 'program', name: 'x', sentence: 'x' }],
    });
    expect(verdictOf(account)).toBe('failed');
  });

  it('prints a bad entry for which a search has no run, and no control character', () => {
    const bad = runRemark('bad', 'x', { en: 'it is \u001B[31mbad', 'zh-CN': '' });
    expect(recordText(recordOf({ account: [held, bad] }), context)).toBe(
      '✗ it is \\x1b[31mbad\n\nrepeat  zablab fuzz',
    );
  });

  it('is no evidence for another one in which nothing was judged', () => {
    expect(verdictOf(accountOfAll([recordOf({ account: [held] }), recordOf({ account: [] })]))).toBe(
      'noVerdict',
    );
  });
});

it('a violated property has its time and its sentence', async () => {
  const { document, junit, sarif } = await inEachFormat(
    'run sound.yaml --set variants=ack-before-sync --do 1s\tcreate\t/a',
  );
  const [failure] = document.checked[0]?.failures ?? [];
  expect(failure).toMatchObject({
    name: 'proposals are synced before their ACK',
    explanation: {
      at: '1.004 s',
      sentence: 'A server acknowledges a proposal only after it is synced to its disk.',
    },
  });
  const parts = ['before it is on its disk', 'The bug acts at 1.004 s', 'variants: [ ack-before-sync ]'];
  for (const report of [junit, sarif])
    expect(report).toMatch(new RegExp(parts.map((part) => part.replace('[', '\\[')).join('.*'), 's'));
});
