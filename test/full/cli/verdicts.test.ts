import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { folderWith, repository } from '../../cli/terminal.ts';
import { zablab as command } from './withCode.ts';

const cfgOf = (host: (id: number) => string, more = ''): string =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n${more}${[1, 2, 3].map((id) => `server.${id}=${host(id)}:2888:3888\n`).join('')}`;
const storyOf = (steps: string, rest = ''): string =>
  `zablab: 3\nensemble: { servers: 3 }\nsteps: [{ at: 0s, start: all }, ${steps}]\n${rest}`;
const programOf = (body: string): string => `export default async (client) => { ${body} };`;
const CONNECT = 'const zk = await client.connect();';

const folder = folderWith({
  'sound.cfg': cfgOf((id) => `zk${id}`),
  'localhost.cfg': cfgOf(() => 'localhost'),
  'no-sync.cfg': cfgOf((id) => `zk${id}`, 'forceSync=no\n'),
  'sound.yaml': storyOf('{ at: 2s, kill: 1 }', 'expect: [{ leader: 3 }]'),
  'unmet.yaml': storyOf('{ at: 2s, kill: 1 }', 'expect: [{ leader: 2 }]'),
  'never.yaml': storyOf('{ after: 9th leaderEstablished, kill: 1 }'),
  'late.yaml': storyOf('{ at: 1m, kill: 1 }'),
  'one-port.cfg': cfgOf(() => 'zk'),
  'alone.cfg': 'tickTime=2000\ndataDir=/d\nclientPort=2181\n',
  'alone-no-sync.cfg': 'tickTime=2000\ndataDir=/d\nclientPort=2181\nforceSync=no\n',
  'one-machine.cfg': cfgOf(() => 'zk').replaceAll(/(\d)=zk:2888:3888/g, '$1=zk:288$1:388$1'),
  'one-wrong.cfg': cfgOf((id) => (id === 3 ? 'localhost' : `zk${id}`)),
  'idle.yaml': storyOf('{ at: 1s, kill: an observer }, { at: 5s, kill: 1 }'),
  'stopped.yaml': storyOf(
    '{ at: 1s, create: { path: /a } }, { at: 2s, kill: all }',
    'expect: [{ answered: all }]',
  ),
  'connecting.mjs': programOf(
    `${CONNECT} await zk.create('/a'); client.connect().then((other) => other.create('/no/a'));`,
  ),
  'slow.yaml': storyOf('', 'network: { latency: 30s }'),
  'sound.mjs': programOf(`${CONNECT} await zk.create('/a'); await zk.create('/a').catch(() => {});`),
  'idle.mjs': programOf('await client.sleep(10);'),
  'refused.mjs': programOf(`${CONNECT} await zk.create('/no/a').catch(() => {});`),
  'unawaited.mjs': programOf(`${CONNECT} await zk.create('/a'); zk.create('/no/a');`),
});
afterAll(() => folder.remove());

async function zablab(line: string, ...more: string[]) {
  const { code, out, err } = await command([...line.split(' '), ...more], {
    directory: folder.path,
  });
  return { code, text: (out + err).replaceAll(/\s+/g, ' ') };
}

const capsule = join(repository, 'test/search/capsules/half-is-a-quorum.zsim');

describe('a command that judges', () => {
  it.each([
    ['check sound.cfg --no-built-in', 0, '1 passed'],
    ['check localhost.cfg --no-built-in', 1, 'stays without a leader'],
    ['check no-sync.cfg --no-built-in', 1, 'LOST'],
    ['run sound.yaml --until 1s', 3, '{ at: 2s, kill: 1 } never happened'],
    ['run sound.yaml --until 3s', 0, '3 leads'],
    ['fuzz unmet.yaml --runs 1 --workers 1', 1, 'not met: 2 leads'],
    ['fuzz unmet.yaml --runs 1 --workers 1 --set tickTime=1000', 1, 'not met: 2 leads'],
    ['fuzz one-write --runs 1 --workers 1 --servers 5', 0, 'not checked: an option'],
    ['fuzz stopped.yaml --runs 2 --workers 1', 0, '✓ writes resume'],
    ['explore unmet.yaml --bound writes=0', 1, 'not met: 2 leads'],
    ['explore idle.yaml --until 3s --bound writes=0', 3, 'found nothing to act on'],
    ['explore one-write --bound writes=0', 3, 'no property had anything to check in any order'],
    ['check one-port.cfg --no-built-in', 1, 'both use'],
    ['measure one-port.cfg --runs 1 --strict', 1, 'both use'],
    [
      'check alone.cfg --no-built-in',
      0,
      /[1-9]\d* held, \d+ had nothing to check; 5 common faults were tried, and an answered write survives/,
    ],
    ['measure alone.cfg --runs 1 --strict', 0, 'no other can take over'],
    ['measure alone-no-sync.cfg --runs 1 --strict', 1, 'LOST'],
    ['diagnose alone.cfg --strict', 0, 'Run three servers'],
    ['diagnose one-machine.cfg --strict', 0, 'All servers are on one machine'],
    ['diagnose one-wrong.cfg --strict', 1, 'failed: the other servers cannot connect to server 3'],
    ['explain slow.yaml --lang zh-CN', 0, '1：角色 不提供服务，纪元 0'],
    ['run connecting.mjs', 3, 'under way (connect)'],
    ['explain slow.yaml --strict --lang zh-CN', 1, '这违反了“集群有领导者”：故障都已结束'],
    ['run sound.mjs', 0, 'finished'],
    ['run idle.mjs', 3, 'never connected'],
    ['run refused.mjs', 3, 'no request of the program succeeded (create /no/a: NONODE)'],
    ['run unawaited.mjs', 3, 'under way (create /no/a)'],
    ['run sound.mjs --story late.yaml', 3, 'kill: 1 } never happened: the program returned at 0.'],
  ])('%s exits %i', async (line, code, text) => {
    const found = await zablab(line);
    expect(found.text).toMatch(text);
    expect(found.code).toBe(code);
  });

  it('gets its 0 from an account, unless it compares, or does no more than it was asked to', () => {
    const commands = join(repository, 'cli/commands');
    const own = readdirSync(commands, { recursive: true, encoding: 'utf8' })
      .filter(
        (file) => file.endsWith('.ts') && readFileSync(join(commands, file), 'utf8').includes('EXIT.ok'),
      )
      .map((file) => file.split(/[\\/]/)[0] ?? '');
    const others = ['diff', 'list', 'worker', 'replay', 'report', 'serve', 'shell'];
    expect(own).toContain('list');
    expect(own.filter((command) => !others.includes(command))).toEqual([]);
  });
});

describe('a command that informs', () => {
  it.each([
    ['diagnose sound.cfg', 0, 0],
    ['diagnose no-sync.cfg', 0, 1],
    ['diagnose sound.yaml', 0, 0],
    ['diagnose never.yaml', 0, 3],
    ['diagnose paused-leader', 0, 1],
    ['measure sound.cfg --runs 1', 0, 0],
    ['measure localhost.cfg --runs 1', 0, 1],
    ['view sound.yaml --page https://example.org/', 0, 0],
    ['view never.yaml --page https://example.org/', 0, 3],
    ['view unmet.yaml --page https://example.org/', 0, 1],
    ['explain sound.yaml', 0, 0],
    ['explain never.yaml', 0, 3],
    ['shrink never.yaml', 2, 3],
  ])('%s exits %i, and %i with --strict', async (line, plain, strict) => {
    expect((await zablab(line)).code).toBe(plain);
    const { code, text } = await zablab(line, '--strict');
    expect([code, /--strict: |stays without a leader|cannot connect/.test(text)]).toEqual([
      strict,
      strict !== 0,
    ]);
  });

  it.each(['replay', 'explain'])('%s --strict exits 1 for a capsule that still fails', async (command) => {
    expect((await zablab(command, capsule)).code).toBe(0);
    expect((await zablab(command, capsule, '--strict')).code).toBe(1);
  });
});

describe('--do', () => {
  it('drops the title and the expectations of a built-in story, and says so', async () => {
    const { code, text } = await zablab('run fresh-five --do', '6s kill leader');
    expect([code, text]).toEqual([
      0,
      expect.stringContaining('expectations of the built-in story are not checked'),
    ]);
    expect(text).not.toMatch(/Five fresh servers|✗|expected/i);
    expect((await zablab('run all-at-once --servers 2 --until 30s --do', '5s kill 1')).code).toBe(0);
  });

  it('must happen itself', async () => {
    expect(await zablab('run fresh-five --do', '1s kill leader')).toEqual({
      code: 3,
      text: expect.stringContaining('found nothing to act on') as unknown,
    });
  });

  it('keeps the expectations of a file', async () => {
    expect(await zablab('run sound.yaml --do', '3s kill 3')).toEqual({
      code: 1,
      text: expect.stringContaining('✗ 3 leads') as unknown,
    });
  });
});

describe('the result of an election', () => {
  it('names each server that acts as leader', async () => {
    expect((await zablab('run fresh-five --do', '6s pause leader')).text).toMatch(
      /leader server \d \(epoch \d\), elected by .* \d also acts as leader/,
    );
  });

  it.each([
    ['1', 'despite its higher round 9'],
    ['2', 'the higher round does not make it vote for another server'],
  ])('says why a higher round does not win, with seed %s', async (seed, text) => {
    const posed = '--set round.1=9 --set zxid.1=8 --set zxid.2=9 --set zxid.3=8';
    expect((await zablab(`run all-at-once --servers 3 ${posed} --seed ${seed}`)).text).toContain(text);
  });
});
