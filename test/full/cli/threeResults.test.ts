/** Violated, held in some cases, not exercised; and what the output says about known bugs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ResultDocument } from '../../../api/index.ts';
import { byResult } from '../../../scenarios/run/propertyResults.ts';
import { folderWith, zablab } from '../../cli/terminal.ts';

const noQuorum = `zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: 1 }
  - { at: 1s, write: { path: /x, value: '1', through: 1 } }
expect: [{ unanswered: all }]
until: 5s
`;
const laterSteps = `zablab: 3
ensemble: { servers: 2, forceSync: false }
steps:
  - { at: 0s, start: all }
  - { at: 1s, write: { path: /x, value: '1' } }
  - { at: 1.5s, pause: 1, for: 1s }
  - { at: 3s, powerOff: all, unsynced: lost }
  - { at: 4s, start: all }
until: 6s
`;

function folderOf(files: Readonly<Record<string, string>>): string {
  const folder = folderWith(files);
  onTestFinished(() => folder.remove());
  return folder.path;
}

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');
const printed = async (argv: readonly string[], directory?: string): Promise<string> =>
  oneLine((await zablab(argv, directory === undefined ? {} : { directory })).out);
const documentOf = async <Document>(argv: readonly string[], directory: string): Promise<Document> =>
  JSON.parse((await zablab([...argv, '--json'], { directory })).out) as Document;

describe('run', () => {
  it('counts only what has held, and names the properties only in detail', async () => {
    const directory = folderOf({ 'alone.yaml': noQuorum });
    const { properties } = await documentOf<ResultDocument>(['run', 'alone.yaml'], directory);
    const { held, notExercised } = byResult(properties);
    const summary = await printed(['run', 'alone.yaml'], directory);
    expect(summary).toContain(` ${held.length} properties held`);
    expect(await printed(['run', 'alone.yaml', '--detail'], directory)).toContain(
      ` ${held.length} held, ${notExercised.length} had nothing to check`,
    );
    expect(summary).not.toContain('a leader is established');
    expect(await printed(['run', 'alone.yaml', '--detail'], directory)).toContain(
      '· a leader is established: nothing to check',
    );
    expect(await printed(['run', 'one-write', '--detail'])).toContain('✓ agreement: held in 4 cases');
    expect(await printed(['run', 'one-write', '--lang', 'zh-CN'])).toMatch(/\d+ 项性质成立/);
  });

  it.each(['run', 'diagnose'])('the heading of %s says when open bugs are fixed', async (command) => {
    expect(await printed([command, 'one-write'])).toContain("3.10.0 with zablab's fixes ·");
    expect(await printed([command, 'one-write', '--bugs', 'as-released'])).not.toContain("zablab's fixes");
    expect(await printed([command, 'one-write', '--set', 'variants=snap-keeps-log'])).toContain(
      "with zablab's fixes of the other bugs",
    );
  });
});

it('check has the three results in its lines and reports', async () => {
  const directory = folderOf({ 'alone.yaml': noQuorum });
  const lines = await printed(
    ['check', '.', '--no-built-in', '--junit', 'j.xml', '--summary', 's.md'],
    directory,
  );
  expect(lines).toMatch(/alone\.yaml \d+ events, 5\.000 s; \d+ held, \d+ had nothing to check/);
  expect(readFileSync(join(directory, 'j.xml'), 'utf8')).toContain(
    '\na request is answered: nothing to check',
  );
  expect(readFileSync(join(directory, 's.md'), 'utf8')).toMatch(
    /Not checked in any of these stories: .*a request is answered/,
  );
});

it('explore says what it left out', async () => {
  const directory = folderOf({ 'later.yaml': laterSteps });
  const argv = ['explore', 'later.yaml', '--until', '1.2s'];
  const text = await printed([...argv, '--detail'], directory);
  expect(text).toContain('left out 3 later steps of the story');
  expect(text).toMatch(/liveness properties are not checked: [^:]*a leader is established/);
  expect(text).toContain('· leadership uniqueness: nothing to check');
  expect(text).toMatch(/✓ agreement: held in [\d,]+ cases/);
  expect(await documentOf(argv, directory)).toMatchObject({
    complete: true,
    leftOut: {
      steps: 3,
      notChecked: expect.arrayContaining(['a request is answered']) as unknown,
      notExercised: expect.arrayContaining(['leader completeness']) as unknown,
      notTried: ['crashes', 'powerFailures', 'partitions'],
      writesOnly: '/explored',
    },
  });
  // The end of the pause is still to come.
  const paused = ['explore', 'later.yaml', '--until', '2s', '--states', '1'];
  expect(await documentOf(paused, directory)).toMatchObject({ leftOut: { steps: 3 } });
  expect(await printed(['explore', 'later.yaml', '--states', '1'], directory)).not.toContain('later step');
});

describe('a violation that comes from a known bug', () => {
  const knownBug = { names: ['ZOOKEEPER-4394'], fixedIn: '3.9.3', fixedInReleases: ['3.9.3'] };
  const text = 'ZOOKEEPER-4394, fixed in 3.9.3';

  it('is named by each command, in text and JSON', async () => {
    const directory = folderOf({});
    const explore = [
      'explore',
      'resync-diff',
      '--until',
      '2.33s',
      '--set',
      'release=3.8.5',
      '--out',
      'found',
      '--json',
    ];
    const explored = JSON.parse((await zablab(explore, { directory })).out) as {
      readonly capsule: string;
    };
    expect(explored).toMatchObject({ knownBug });
    expect(await printed(explore.slice(0, -1), directory)).toContain(text);
    const { capsule } = explored;
    for (const command of ['explain', 'replay', 'diagnose']) {
      expect(await printed([command, capsule], directory), command).toContain(text);
      expect(await documentOf([command, capsule], directory), command).toMatchObject({ knownBug });
    }
    expect(await printed(['run', capsule], directory)).toContain(text);
    const { properties } = await documentOf<ResultDocument>(['run', capsule], directory);
    expect(properties.find(({ name }) => name === 'no protocol violation')).toMatchObject({
      held: false,
      knownBug,
    });
    expect(await printed(['check', 'found', '--no-built-in'], directory)).toContain(text);
    expect(await documentOf(['check', 'found', '--no-built-in'], directory)).toMatchObject({
      capsules: [{ knownBug }],
    });
  });

  it('is named by shrink', async () => {
    const { out, err } = await zablab(['shrink', 'zookeeper-4685', '--json'], {
      directory: folderOf({}),
    });
    expect(oneLine(err)).toMatch(
      /bug ZOOKEEPER-4785, fixed in 3\.8\.5 and 3\.9\.2.*The bug in general: A follower does not wait/,
    );
    expect(JSON.parse(out)).toMatchObject({ knownBug: { names: ['ZOOKEEPER-4785', 'ZOOKEEPER-4712'] } });
  });

  it('is named if it is open, and by check for a story that fails', async () => {
    const exhibit = readFileSync(
      join(import.meta.dirname, '../../../scenarios/stories/openBugs/snap-keeps-log.yaml'),
      'utf8',
    );
    const story = exhibit
      .replace(', variants: [snap-keeps-log]', '')
      .replace('bugs: fixed\n', '')
      .replace(/breaks:[^]*(?=until:)/, '');
    const directory = folderOf({ 'open.yaml': story });
    expect(await printed(['check', '.', '--no-built-in'], directory)).toMatch(
      /bug snap-keeps-log \(ZOOKEEPER-2832\), known to Apache, not fixed up to 3.10.0/,
    );
    expect(await printed(['explain', 'ack-outlives-log'])).toContain(
      'ack-outlives-log, found by zablab (no Apache issue known), not fixed up to 3.10.0',
    );
  });

  it('is not named if a setting is the cause', async () => {
    const directory = folderOf({ 'later.yaml': laterSteps });
    const argv = ['explain', 'later.yaml', '--set', 'release=3.8.0', '--bugs', 'as-released'];
    expect(await documentOf(argv, directory)).toMatchObject({
      violated: expect.any(String) as unknown,
      knownBug: null,
    });
  });
});
