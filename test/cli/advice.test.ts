/** Each refusal ends in a command that works. `test/full/cli/advice.test.ts` has all generated mistakes. */
import { expect, it } from 'vitest';
import { adviceFor, commandsPrintedBy, expectToWork, mistakes } from './advice.ts';
import { zablab } from './terminal.ts';
import { oneIn } from '../support/amount.ts';

it.each([
  ['10s crash leader', '10s kill leader'],
  ['10s isolate leader', '10s partition leader'],
  ['10s cut 1–2', '10s cut 1-2'],
  ['20s write 1 /x = 5', '20s write 1 /x=5'],
  ['20s put 1 /x=master', '20s write 1 /x=master'],
  ['leader kill at 10s', '10s kill leader'],
  ['5s creat /a master', '5s create /a master'],
  ['kill master', '10s kill leader'],
  ['10秒 杀死领导者', '10s kill leader'],
  ['freeze server 2 at 3 seconds for 1s', '3s pause 2 for 1s'],
  ['split 1 | 2, 3 at 2s', '2s partition 1|2,3'],
  ['2s isolate server 2', '2s partition 2'],
  ['2s power on 1', '2s start 1'],
  ['2s disk full on the leader', '2s fillDisk leader'],
])('--do "%s" is "%s"', async (typed, meant) => {
  expect((await zablab(['run', '--do', typed])).err).toContain(`Try: zablab run --do "${meant}"\n`);
});

it.each([
  '10s kill 1-3',
  '20s kill 2 followers',
  '20s kill followers',
  '20s kill 2 servers',
  '20s kill all but 3',
  '1m30s kill leader',
  '10s kill',
])('--do "%s" gets no guess', async (typed) => {
  expect((await zablab(['run', '--do', typed])).err).toContain('Try: zablab help kill\n');
});

it.each([
  ['run zk-1208', 'run zookeeper-1208'],
  ['run 脑裂', 'run split-brain'],
  ['partition', 'list partition'],
  ['why is there no leader', 'list why is there no leader'],
  ['run --serers 3 --do 10s kil leader', 'run --servers 3 --do "10s kill leader"'],
  ['run xyzzy --lang zh-CN', 'list --lang zh-CN'],
])('zablab %s is zablab %s', async (typed, meant) => {
  expect((await zablab(typed.split(' '))).err).toContain(`zablab ${meant}\n`);
});

it('a JIRA id never leads to another bug', async () => {
  expect((await zablab(['run', 'zookeeper-1209'])).err).toBe(
    'zablab: ZOOKEEPER-1209 is not modelled, at least not by this number. Try: zablab list\n',
  );
  expect((await zablab(['run', 'zookeeper-4846'])).err).toMatch(
    /4846 is modelled.* 3\.8\.5.* replays a create/,
  );
});

it.each(oneIn(3, Object.entries(mistakes)))(
  '%s: the first refusal ends in a command that works',
  async (_kind, lines) => {
    let advice: string | null = null;
    for (const line of lines) advice ??= await adviceFor(line);
    expect(advice).not.toBeNull();
  },
);

it.each(oneIn(2, ['list lost write', 'help crash'], 1))(
  'the commands that "%s" prints work',
  async (line) => {
    const commands = await commandsPrintedBy(line.split(' '));
    expect(commands).not.toEqual([]);
    for (const command of commands) await expectToWork(command);
  },
);

it.each([
  ['run fresh-five', '5s cut 1-2', 0, 'Nothing used this link'],
  ['run', '0s start 1', 3, 'are not a quorum'],
  ['run', '5s resume 1', 3, 'the step "5s resume 1" found nothing'],
  ['diagnose --strict', '5s resume 1', 3, 'the step "5s resume 1" found nothing'],
  ['diagnose --strict', '5s cut 1-2', 3, 'the step "5s cut 1-2"'],
  ['diagnose', '5s kill leader', 0, 'outages'],
])('%s --do "%s" needs no file, and gets no advice about one', async (command, step, exit, text) => {
  const { code, out } = await zablab([...command.split(' '), '--do', step], { columns: 200 });
  expect([code, out]).toEqual([exit, expect.stringContaining(text)]);
  expect(out).not.toMatch(/expect:|optional:|asked for/);
});

it.each([
  ['unblockPort 1 election', 'help heal'],
  ['expire server 1', 'help expire'],
  ['kill reader', 'help kill'],
  ['restore 1', 'help restoreDisk'],
  ['block 3888', 'help blockPort'],
  ['fill 2', 'run --help'],
])('"%s" does not become another step that is spelt alike', async (typed, advice) => {
  const { err } = await zablab(['run', '--do', `5s ${typed}`]);
  expect(err).toContain(`Try: zablab ${advice}\n`);
  expect(err).not.toMatch(/did you mean "(?:blockPort|clock|kill|restart)"/);
});

it('--set needs no file either', async () => {
  const { out } = await zablab(['run', '--set', 'start.2=never', '--set', 'start.3=never'], { columns: 200 });
  expect(out).toContain('are not a quorum\n');
});

it.each([
  [['blockPort all election'], ['1, 2 and 3 to the election port of 1, 2 and 3']],
  [
    ['cut 1>2 port quorum', 'cut 2>3 port quorum'],
    ['1 to the quorum port of 2', '2 to the quorum port of 3'],
  ],
])('%j is told as %j', async (steps, lines) => {
  const { out } = await zablab(['run', ...steps.flatMap((step) => ['--do', `5s ${step}`])], { columns: 200 });
  expect(out.match(/(?<=5\.000 s +A firewall drops packets from ).*/g)).toEqual(lines);
});

it.each([
  [['run', '--do', '0s ownAddress 1 localhost'], 'expected one of good, unresolved, foreign, loopback'],
  [['run', '--do', '5s kill observer'], 'the step "5s kill observer" found nothing'],
  [['help', 'ownAddress'], '--do "11s restart 3"'],
])('%j says: %s', async (words, said) => {
  const { out, err } = await zablab(words);
  expect(out + err).toContain(said);
});
