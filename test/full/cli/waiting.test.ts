/** Why servers do not serve, and which faults keep them from it. */
import { expect, it } from 'vitest';
import { folderWith, zablab } from '../../cli/terminal.ts';
import { oneIn } from '../../support/amount.ts';
import { lastingOutage } from '../../support/lastingOutages.ts';

const FIREWALL = '5s blockPort all election; 10s kill leader';
const NEW_POD = '5s kill 1; 6s newAddress 1; 7s start 1';

async function typed(words: string, steps: string): Promise<string> {
  const argv = [
    ...words.split(' '),
    ...steps.split('; ').flatMap((step) => (step === '' ? [] : ['--do', step])),
  ];
  return (await zablab(argv)).out.replaceAll(/\s+/g, ' ');
}

it.each([
  ['run', '0s start 1', '1 waits for a quorum of votes 2 and 3 are down'],
  [
    'run --servers 7',
    FIREWALL,
    '1 to 6 cannot reach each other on the election port: a firewall drops the packets 7 is down',
  ],
  ['run', '0s blockPort all quorum refuse', 'on the quorum port: a firewall rejects the connection'],
  ['run --servers 4', '5s partition 1,2|3,4', '1 and 2 cannot reach 3 and 4: the link is cut'],
  ['run', NEW_POD, '2 and 3 cannot reach 1: the address is old; Java caches names for 30 s'],
  ['run --release 3.4.5', NEW_POD, 'this release looks up names only at its start'],
  ['run', '5s loseName 3; 6s restart 1', '1 cannot reach 3: the name does not resolve'],
  ['run zookeeper-2164', '', '2 and 3 cannot reach 1 on the election port: the call back goes to 0.0.0.0'],
  ['run same-myid', '', '2 refuses to start: its myid is that of another server'],
  [
    'run --until 8s',
    '5s start 4 members 1,2,4',
    '1 and 2 would not count the votes of 4: the member lists differ',
  ],
  ['run --set epoch.1=9 --until 11s', '10s start 1', ' s, 1 refuses 3 as leader of epoch 1'],
  ['run', '0s ownAddress all loopback; 1s start all', '1 binds its election port on loopback'],
  ['run', '0s ownAddress 1 foreign; 1s start all', '1 cannot bind its election port'],
  [
    'run --release 3.4.14',
    '2s kill 1; 3s write 2 /a=1 count 600; 9s slowDisk 1 30s operations save; 10s start 1',
    ' s, 3 drops 1: it has read nothing from 1 for 20s (initLimit)',
  ],
])('%s with "%s" says "%s"', async (words, steps, reason) => {
  expect((await typed(words, steps)).split(' outages ').at(-1)).toContain(reason);
});

it.each([
  ['', '10s kill observer', /not checked the step .* found nothing to act on/],
  [
    ' --release 3.6.4',
    '0s ownAddress all unresolved for 20s',
    /correctly by now.* 1 exits .* Do "restart 1", "restart 2", "restart 3":/,
  ],
  [
    '',
    '5s blockPort 3 quorum; 6s restart all',
    /prevention Change .* "heal all", which opens the quorum port/,
  ],
  ['', '0s start 1', /repair Do "start 2":/],
  ['', '10s kill all; 20s start 1', /repair Do "start 2": tried at 35s, all but 3 /],
  [
    ' --until 60s',
    '5s ownAddress 2 foreign; 10s restart 2; 20s partition 1|2,3',
    /no writes from 10.000 s to the end.* this change, 1 can take no .* "heal all", "ownAddress 2 good"/,
  ],
  [' --release 3.4.5', '10s kill 3; 12s newAddress 3; 15s start 3; 30s kill 2', /repair Do "restart 1":/],
  [
    ' --set role.1=observer',
    '10s pause 2',
    /1 is an observer, and does not count .* no other voter as still/,
  ],
  [' --servers 6 --set groups=1,2,3|4,5,6', '10s kill 1,2', /no majority of group 1 \(1, 2 and 3\) cause/],
])('diagnose%s with "%s" says %s', async (options, steps, text) => {
  expect(await typed(`diagnose${options}`, steps)).toMatch(text);
});

const LATE_NAMES = 'explain election --release 3.8.0 --set electionPortBindRetry=0 --until 40s';
const OBSERVED = 'diagnose --servers 6 --set role.1=observer';

it.each([
  [
    LATE_NAMES,
    '0s loseName all for 20s',
    /Repair: .* dial it; the same for 2 and 3 .* cannot bind its quorum port/,
  ],
  [
    LATE_NAMES.replace('explain', 'diagnose'),
    '0s loseName all for 20s',
    /remedy No setting .* repair Do "restart 2"/,
  ],
  ['run --detail', FIREWALL, /3 is down repair "zablab diagnose" searches/],
  ['run --detail --lang zh-CN', FIREWALL, /zablab diagnose” 会寻找/],
  ['diagnose', '0s loseName all', /cause The name of 1 [^(]*; similar for 2 and 3 \(0.000 s\) remedy/],
  ['diagnose', '5s kill anObserver', /"5s kill observer" found nothing/],
  [OBSERVED, '6s pause 3,4,5', /only voter 2 as still answering/],
  [`${OBSERVED} --lang zh-CN`, '6s pause 3,4,5', /只有投票者 2 还应答/],
])('%s with "%s" matches %s', async (words, steps, text) => {
  expect(await typed(words, steps)).toMatch(text);
});

it.each(['run --detail', 'explain', 'diagnose'])(
  '%s with --do ignores what a built-in story expects',
  async (words) => {
    expect(await typed(`${words} failover-time`, '')).toContain('what the story expects');
    expect(await typed(`${words} failover-time`, '0s delay 1-2 1ms')).toMatch(
      /(?:remedy|prevention) Change /,
    );
  },
);

it.each([
  ['bridge', false],
  ['host', true],
])('containers in the network "%s" compete for a port: %s', async (mode, isWarned) => {
  const ids = [1, 2, 3];
  const list = ids.map((id) => `server.${id}=192.0.2.10:288${id}:388${id};2181`).join(' ');
  const service = (id: number) => `  zk${id}:
    image: zookeeper:3.9
    network_mode: ${mode}
    environment: { ZOO_MY_ID: ${id}, ZOO_SERVERS: "${list}" }
`;
  const folder = folderWith({ 'compose.yaml': `services:\n${ids.map(service).join('')}` });
  const { err } = await zablab(['diagnose', 'compose.yaml'], { directory: folder.path });
  folder.remove();
  expect(err.includes('both use 192.0.2.10:2181')).toBe(isWarned);
});

it.each([1174, 1728, 1759])('the outage of seed %i remains with the named faults', (seed) => {
  expect(lastingOutage(seed)?.remains).toBe(true);
});

it('a harmless fault beside a bug is no cause', async () => {
  expect(JSON.parse(await typed('diagnose zookeeper-2164 --json', '1s delay 1-2 1ms'))).toMatchObject({
    causes: [],
  });
});

it('an ordinary failover has no waits', async () => {
  expect(JSON.parse(await typed('run --json', '5s kill leader'))).toMatchObject({ waiting: [] });
});

it('run and diagnose agree, and a firewall before a dead server is no cause', async () => {
  const reasons = [
    { kind: 'dropped', server: 2, peer: 1, port: 'election' },
    { kind: 'down', server: 3 },
  ];
  const waiting = [1, 2].map((server) => ({ server, waitsFor: 'votes', reasons }));
  expect(JSON.parse(await typed('run --json', FIREWALL))).toMatchObject({ waiting });
  expect(JSON.parse(await typed('diagnose election --json', FIREWALL))).toMatchObject({
    waiting,
    causes: [
      expect.stringContaining('from 2 to the election port of 1'),
      expect.stringContaining('3 is killed'),
    ],
  });
});

it('the rules before one port share a line', async () => {
  expect(await typed('diagnose election --servers 5', FIREWALL)).toContain(
    'from 2, 3 and 4 to the election port of 1',
  );
});

it('a refused reconfig has its counts', async () => {
  expect(
    await typed(
      'run --servers 5 --set spare=6 --set reconfigEnabled=true',
      '10s kill 4,5; 20s reconfig add 6',
    ),
  ).toContain('too few of the new voters are connected to the leader (3 of 6; 4 needed)');
});

it.each(oneIn(8, [0, 80, 160, 240, 320, 400, 480, 560]))(
  'an outage remains with only the named faults, from seed %i',
  (first) => {
    const outages = Array.from({ length: 80 }, (_, index) => lastingOutage(first + index) ?? []).flat();
    expect(outages.filter(({ remains }) => !remains)).toEqual([]);
    expect(outages.flatMap(({ waiting }) => waiting).filter(({ reasons }) => reasons.length === 0)).toEqual(
      [],
    );
    // Naming every fault would pass, too.
    expect(outages.filter(({ all, named }) => named.length < all.length).length).toBeGreaterThan(15);
  },
);
