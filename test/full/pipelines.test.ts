/** The commands of the ready pipelines, with less time: each is green for sound files and red for a violation. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { binary, folderWith, repository } from '../cli/host.ts';
import { oneIn } from '../support/amount.ts';

const textOf = (name: string): string => readFileSync(join(repository, 'docs/examples/ci', name), 'utf8');

/** @returns The texts in a file that call zablab. */
function commandsIn(value: unknown, pattern = /zablab (?:check|fuzz)/): readonly string[] {
  if (typeof value === 'string') return pattern.test(value) ? [value] : [];
  return typeof value === 'object' && value !== null
    ? Object.values(value).flatMap((part) => commandsIn(part, pattern))
    : [];
}

const sound = 'zablab: 3\nensemble: { servers: 4 }\nsteps: [{ at: 0s, start: all }]\nuntil: 5s\n';
/** It passes as it is written: only a search finds the bug. */
const buggy = sound.replace('servers: 4', 'servers: 4, variants: [ack-before-sync]');

function place(story: string) {
  const folder = folderWith({ 'story.yaml': story });
  onTestFinished(() => folder.remove());
  mkdirSync(join(folder.path, 'stories'));
  writeFileSync(join(folder.path, 'stories/story.yaml'), story);
  const run = (command: string, part: number): number | null => {
    const line = command
      .replace('${{ matrix.part }}', String(part))
      .replace('${{ github.run_id }}', '7')
      .replace('--fuzz 5m', '--fuzz 40')
      .replace('--runs 1000000', '--runs 40')
      .replace('/20', '/4');
    const stubs = `zablab() { "${process.execPath}" "${binary}" "$@"; }; npx() { shift; "$@"; }; npm() { :; };`;
    const env = {
      PATH: process.env['PATH'],
      CI_NODE_INDEX: `${part}`,
      CI_NODE_TOTAL: '4',
      CI_PIPELINE_ID: '7',
      JOB_COMPLETION_INDEX: `${part - 1}`,
    };
    return spawnSync('sh', ['-c', `${stubs} ${line}`], { cwd: folder.path, env }).status;
  };
  return { path: folder.path, run };
}

describe.each(
  oneIn(3, [
    ['github.yml', 'zablab.sarif'],
    ['gitlab.yml', 'zablab.xml'],
    ['kubernetes.yml', 'part-0.ndjson'],
  ]),
)('%s', (name, report) => {
  const [command = '', ...others] = commandsIn(parse(textOf(name)));

  it.each([
    ['green', sound, 0],
    ['red', buggy, 1],
  ])('is %s', (_colour, story, worst) => {
    const { path, run } = place(story);
    expect(others).toEqual([]);
    expect(Math.max(...[1, 2, 3, 4].map((part) => run(command, part) ?? 99))).toBe(worst);
    expect(existsSync(join(path, report))).toBe(true);
  });
});

it('the report after the Job is red for a violation, and for a pod that is missing', () => {
  const [command = ''] = commandsIn(parse(textOf('kubernetes.yml')));
  const report = /Afterwards: (.*)/.exec(textOf('kubernetes.yml'))?.[1]?.replace('/results/', '') ?? '';
  const [good, bad] = [place(sound), place(buggy)];
  for (const part of [1, 2, 3]) good.run(command, part);
  expect(good.run(report, 1)).toBe(3);
  good.run(command, 4);
  expect(good.run(report, 1)).toBe(0);
  for (const part of [1, 2, 3, 4]) bad.run(command, part);
  expect(bad.run(report, 1)).toBe(1);
});

it.each(['github.yml', 'gitlab.yml'])('%s is red for a zoo.cfg that loses answered writes', (name) => {
  const [command = ''] = commandsIn(parse(textOf(name)), /zablab diagnose/);
  const { path, run } = place(sound);
  const servers = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`);
  const codeWith = (...more: readonly string[]): number | null => {
    const lines = ['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'dataDir=/d', 'clientPort=2181'];
    writeFileSync(join(path, 'zoo.cfg'), [...lines, ...servers, ...more].join('\n'));
    return run(`${command} --runs 2`, 1);
  };
  expect([codeWith(), codeWith('forceSync=no')]).toEqual([0, 1]);
});
