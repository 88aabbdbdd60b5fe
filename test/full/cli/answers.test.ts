/** What `zablab run` answers, and how long that is. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';

const PARTITION = `zablab: 3
ensemble: { servers: 3 }
steps:
  - { at: 0s, start: all }
  - { at: 5s, partition: [[3], [1, 2]] }
`;
const folder = folderWith({ 'cut.yaml': PARTITION });
afterAll(() => folder.remove());
const here = { directory: folder.path, columns: 100 };

const flat = (text: string): string => text.replaceAll(/\s+/g, ' ');
const typed = async (...argv: string[]): Promise<string> => flat((await zablab(argv, here)).out);
const asked = (servers: number, ...steps: string[]): Promise<string> =>
  typed('run', '--servers', String(servers), ...steps.flatMap((step) => ['--do', step]));
const documentOf = async (...argv: string[]) =>
  JSON.parse((await zablab([...argv, '--json'], here)).out) as Record<string, unknown>;

describe('who leads', () => {
  it('without a story, three servers elect a leader', async () => {
    expect(await typed('run')).toContain(
      'leader server 3 (epoch 1), elected by 1, 2 and 3: same zxid, largest id',
    );
  });

  it.each([
    ['recovery-by-zxid', 'larger zxid than 2 and 3 (3.9 > 3.8)'],
    ['epoch-over-log', 'larger epoch than 5 (2 > 1); same zxid as 1, and a larger id'],
  ])('%s gives the value that decided', async (name, why) => {
    expect((await typed('run', name)).split(' leader server ')[1]).toContain(why);
  });

  it.each([
    [5, ['5s kill 1,2,5'], 'only 3 and 4 can vote (3 of 5 needed)'],
    [4, ['5s partition 1,2|3,4'], 'enough servers run (3 of 4 needed), but no leader is established'],
    [3, ['5s kill all'], 'no server can vote'],
  ])('%i servers, %j: none, because %s', async (servers, steps, why) => {
    expect(await asked(servers, ...steps)).toContain(`leader none: ${why}`);
  });

  it('names servers that run with a damaged log', async () => {
    const text = await asked(3, '1s write 1 /a=1 count 5', '2s flipByte 1,2 record 1', '4s kill 3');
    expect(text).toMatch(
      /leader none: no server can vote .* 1 and 2 run, but cannot load their damaged data/,
    );
  });

  it('names a server that refuses to start', async () => {
    const text = await asked(
      3,
      '1s write 1 /a=1 count 5',
      '2s kill 1,2',
      '3s flipByte 1 record 1',
      '4s start 1',
    );
    expect(text).toMatch(/leader none: only 3 can vote .* 1 refuses to start: a record in its log/);
  });
});

describe('the story without a file', () => {
  it.each([
    [['0s start all apart 5s'], 'leader server 3 (epoch 1)'],
    [['0s start 1,2'], 'leader none: only 1 and 2 can vote'],
    [['9s start 4,5'], '9.000 s 4 and 5 start'],
    [['5s kill 4,5', '9s start 6 members 1,2,3,6'], 'leader server 3 (epoch 2)'],
    [['5s kill 1', '9s start all'], '0.000 s 1 to 5 start'],
    [['5s kill leader', '9s start 5'], '0.000 s 1 to 5 start'],
    [['1s create /e ephemeral by A', '2s isolate A for 30s'], 'a server expired the session of a'],
  ])('with %j says "%s"', async (steps, text) => {
    expect(await asked(5, ...steps)).toContain(text);
  });

  it('takes groups and weights', async () => {
    const groups = ['run', '--servers', '9', '--set', 'groups=1,2,3|4,5,6|7,8,9'];
    expect(await documentOf(...groups, '--do', '5s kill 1,2,3,4,7')).toMatchObject({ leader: 9 });
    expect(await documentOf(...groups, '--do', '5s kill 1,2,4,5')).toMatchObject({ leader: null });
    expect(await documentOf('run', '--set', 'weight.3=0')).toMatchObject({ leader: 2 });
  });

  it('says which bugs of a release are not simulated', async () => {
    expect((await zablab(['run', '--release', '~3.4.10'], here)).err).toMatch(
      /3\.4\.10 has ZOOKEEPER-1861, .* which zablab does not simulate/,
    );
  });
});

describe('what became of the writes', () => {
  it.each([
    ['split-brain', '2 answered, none lost; 1 got no reply (server 4 lacks /old)'],
    ['leader-crash-after-quorum', '1 answered, none lost; 1 got no reply (server 1 has /second)'],
    ['why-a-quorum', '1 answered, none lost; 1 got no reply (server 4 lacks /colour = red)'],
    ['restored-backup', '2 answered, 1 of them lost (/lock)'],
    ['failed-write', '1 answered, none lost; 1 refused with an error'],
  ])('%s: %s', async (name, writes) => {
    expect(await typed('run', name)).toContain(` writes ${writes} `);
  });

  it('counts each lost write, also if the epochs have begun again', async () => {
    const steps = [
      '1s restart leader',
      '3s write 1 /a=1 count 5',
      '5s kill all',
      '6s loseDisk all',
      '7s start all',
    ];
    expect(await asked(3, ...steps)).toContain('writes 5 answered, 5 of them lost (/a0 and 4 more)');
  });

  it('does not say that none is lost while no leader shows it', async () => {
    const argv = ['run', '--do', '1s write 1 /a=1', '--do', '2s kill 1,2', '--do', '9s write 3 /b=1'];
    expect((await documentOf(...argv))['writes']).toEqual({
      answered: 1,
      lost: null,
      refused: 0,
      noReply: 0,
      notSent: 1,
    });
    expect(await typed(...argv)).toContain('writes 1 answered; 1 not sent');
  });
});

describe('who was not served', () => {
  it('names a single server, although writes never stopped', async () => {
    expect(await asked(3, '5s cut 1-3 for 30s', '5s cut 1-2 for 30s')).toMatch(
      /outages server 1 could take no writes for \d\d\.\d+ s, from 5\.000 s/,
    );
  });

  it('names a leader of 3.4.5 that turns its own clients away until its next tick', async () => {
    expect(await typed('run', '--release', '3.4.5')).toMatch(
      /outages server 3 led, but took no clients before its next tick, for 1\.9\d+ s/,
    );
  });

  it('does not blame missing servers for an outage that goes on after their return', async () => {
    const text = await asked(3, '1s slowDisk all 30s', '2s kill 2,3', '5s start 2,3');
    expect(text).toMatch(/to the end: .*; for 3\.0 s too few servers/);
  });

  it('a story without until shows the whole outage, and no tuning', async () => {
    const text = await typed('run', 'cut.yaml');
    expect(text).toMatch(
      /leader server 2 .* outages 9\.534 s .* server 3 could take no writes from 5\.000 s to the end/,
    );
    expect(text).not.toMatch(/remedy|--set/);
  });

  it('an outage that until cuts short has no length and no remedy, and the command that is named shows its end', async () => {
    const text = await typed('run', 'cut.yaml', '--until', '10s');
    expect(text).toMatch(
      /no write can succeed outages from 5\.000 s to the end: .* zablab run cut.yaml --until 16s /,
    );
    expect((await documentOf('run', 'cut.yaml', '--until', '10s'))['remedy']).toBeNull();
    expect(await typed('diagnose', 'cut.yaml', '--until', '10s')).toMatch(
      /remedy No remedy was looked for.* --until 16s/,
    );
    expect(await typed('diagnose', 'cut.yaml', '--until', '16s')).toContain('3.5s instead of 9.5s');
  });
});

describe('the end of a story without until', () => {
  it('is the same for each command, and is written into a trace', async () => {
    const { digest } = await documentOf('run', 'cut.yaml', '--trace', 'cut.ndjson');
    const [header = ''] = readFileSync(join(folder.path, 'cut.ndjson'), 'utf8').split('\n');
    expect(JSON.parse(header)).toMatchObject({ digest, scenario: { expectAt: '10s', until: '16s' } });
    expect(await typed('diff', 'cut.yaml', 'cut.ndjson')).toContain('the same digest');
    expect(await typed('check', 'cut.yaml', '--no-built-in')).toContain('16.000 s');
  });

  it('is 5 s after the last step in a trace that has none', async () => {
    const { digest } = await documentOf('run', 'cut.yaml', '--until', '10s', '--trace', 'old.ndjson');
    const path = join(folder.path, 'old.ndjson');
    const [whole, old] = [readFileSync(path, 'utf8'), /,"until":"10s"/];
    expect(whole).toMatch(old);
    writeFileSync(path, whole.replace(old, ''));
    expect(await typed('diff', 'old.ndjson', 'cut.yaml')).toMatch(
      new RegExp(`old.ndjson\\) ${String(digest)} 217 events`),
    );
  });
});

describe('the narration', () => {
  it('keeps what the story expects, and a proposal that is never committed', async () => {
    expect(await typed('run', 'recovery-by-clock')).toContain('hears of round 6');
    const text = await typed('run', 'split-brain');
    expect(text).toMatch(/5 proposes 1\.5: \/old = 1 .* 4 sends 5 a snapshot/);
    expect(text).not.toContain('As expected');
  });

  it('joins the lines of several servers, but not across another line about one of them', async () => {
    expect(await asked(5, '5s kill 1,2')).toContain('1 is killed; the same for 2');
    expect(await typed('run')).toMatch(/2 now votes for 3[^;]* 1 now votes for 2[^;]* 1 now votes for 3/);
  });

  it('gives two leaders that are elected 200 ms apart their own times', async () => {
    const text = await asked(3, '0s start 1,2', '0.201s start 3', '0s cut 2-3', '0.1s hold 1>2');
    expect(text).toMatch(/0\.206 s 2 is LEADING[^;]* 0\.405 s 3 is LEADING/);
  });
});

describe('a server that lists only itself', () => {
  const steps = ['10s kill 1', '12s start 1 members 1', '16s write 2 /c=1'];

  it('is said to run as a quorum of one, unless the story asks for that', async () => {
    expect(await asked(3, ...steps)).toContain('Server 1 lists only itself');
    expect(await typed('run', 'alone-by-mistake')).not.toContain('lists only itself');
  });

  it('does not make a write "gone" that the other leader has', async () => {
    expect(await asked(3, ...steps)).toContain('; leader 3 has it, but leader 1 of epoch 2 has no /c');
  });
});
